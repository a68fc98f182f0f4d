/// Measures how much background work slows clients: an open loop of reads and writes at three nodes, by turns
/// with and without exchanges, scrub, and a node that catches up with many missed writes.
///
/// Entry: [BackgroundTest] (`load-tests/run background-work`).
///
/// The load is measured 3 s after the missed keys were written.
@NullMarked
package io.murmur.load.background;

import org.jspecify.annotations.NullMarked;
