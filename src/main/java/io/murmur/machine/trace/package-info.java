/// Latency tracing: divides an operation's time into network, processing and waiting on each hop, and finds the
/// critical path.
///
/// A coordinator keeps an [io.murmur.machine.trace.OperationTrace] for each operation, using only its own clock. It
/// records when it sends requests and when replies arrive. Each reply reports how long the request was queued and
/// processed. The rest of the round trip is network time. Clocks therefore need not agree, and the parts always add
/// up to the total.
///
/// The histograms are in `metrics`, and the commands that show traces are in `server.redis.trace`.
@NullMarked
package io.murmur.machine.trace;

import org.jspecify.annotations.NullMarked;
