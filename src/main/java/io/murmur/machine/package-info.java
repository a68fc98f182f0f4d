/// The base of all protocols: common values, and the form of a state machine.
///
/// A protocol is a deterministic state machine that depends on the JDK only. An input and the time ([Now]) go in,
/// outputs come out. It has no clock, thread, socket, file or random source of its own. So the actors and the
/// simulator run the same code. Protocols without persistent state are [Machine]s, those with persistent state are
/// [Decider]s.
///
/// The packages below are building blocks: `dialogue` for requests, quorums and retries, `trace` for where time went,
/// and `transfer` for large messages.
@NullMarked
package io.murmur.machine;

import org.jspecify.annotations.NullMarked;
