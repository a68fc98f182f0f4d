/// Checks the guarantees for clients while real nodes fail (`load-tests/run faults`).
///
/// The [Runner] injects a [io.murmur.load.scene.NodeFault] while [Workload]s run. Each workload records what its
/// clients saw, and passes that to its checker:
///
/// | workload | checker |
/// |---|---|
/// | [Registers] | [io.murmur.load.history.Checker]: no lost, stale or invented value |
/// | [Counters] | [io.murmur.load.sides.Increments]: each increment counts once |
/// | [DivergingWrites] | [io.murmur.load.sides.Divergence]: the writes of all sides survive |
/// | [TwinWorkload] | [io.murmur.load.twin.TwinClient]: replies, contents and expiry times are those of Redis |
/// | [LinearizableKeys] | [io.murmur.lab.linear.LinearizabilityChecker] and [Marks] |
/// | [WriteSchedule], beside a [LightLoad] | [KeyCheck]: every key has its last value |
///
/// A [Scenario] combines workloads and faults. Start reading at [Leaderless]. [Faults] is the command.
@NullMarked
package io.murmur.load.faults;

import org.jspecify.annotations.NullMarked;
