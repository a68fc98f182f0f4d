/// The load generator. It drives many connections from a few threads, with one or more requests in flight on each
/// connection, and records latencies in a histogram.
///
/// It uses plain NIO and hand-written codecs, because it shares the cores with the servers. Its CPU use must be low,
/// and equal for all stores. To avoid coordinated omission, as described by Gil Tene, an open loop measures latency
/// from the time a request was due. Start reading at [Generator].
@NullMarked
package io.murmur.load.generator;

import org.jspecify.annotations.NullMarked;
