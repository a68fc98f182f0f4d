/// The load generator: many connections on a few threads, one or several requests under way on each connection,
/// and latencies in a histogram.
///
/// It uses plain NIO and hand-written codecs, because it shares the cores with the servers. Its CPU time
/// reduces theirs, so it must be low, and equal for all stores. Coordinated omission is avoided as Gil Tene
/// describes it: in an open loop, latency counts from the moment a request was due. Entry: [Generator].
@NullMarked
package io.murmur.load.generator;

import org.jspecify.annotations.NullMarked;
