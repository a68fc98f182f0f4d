/// Measures how much background work slows down clients (`load-tests/run background-work`).
///
/// An open loop of reads and writes runs on three nodes, alternately with and without background work: anti-entropy,
/// scrub, and a node that catches up on many missed writes. The measurement starts 3 s after the missed keys were
/// written.
///
/// Start reading at [BackgroundTest].
@NullMarked
package io.murmur.load.background;

import org.jspecify.annotations.NullMarked;
