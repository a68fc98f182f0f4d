/// The base of all protocols: common value types, and the interfaces of state machines.
///
/// A protocol is a deterministic state machine that depends only on the JDK. It takes an input and the time ([Now]),
/// and produces outputs. It has no clock, thread, socket, file or random source of its own, so the actors and the
/// simulator run the same code. A protocol without persistent state is a [Machine], and one with persistent state is
/// a [Decider]. [Safeguard] lists the safety rules of all protocols.
///
/// The subpackages are building blocks: `dialogue` for requests, quorums and retries, `trace` for latency tracing,
/// and `transfer` for large messages.
@NullMarked
package io.murmur.machine;

import org.jspecify.annotations.NullMarked;
