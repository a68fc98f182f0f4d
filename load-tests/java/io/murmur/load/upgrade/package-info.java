/// Upgrades a cluster from a released version to this build, one node at a time and under load (`load-tests/run
/// upgrade`). The drill checks that no acknowledged write is lost. While the versions are mixed, it also checks that
/// the nodes agree and that they reject unsupported features. Afterwards the cluster grows, gets a `raft` namespace,
/// and is restored from backups.
///
/// Start reading at [UpgradeTest]. [UpgradeDrill] runs the steps, and [Release] builds the released version.
///
/// Nodes are stopped with SIGTERM, and their clients fail over. Besides the clients' history, the drill checks:
///
/// - After each step, all nodes are ready, and `murmur verify` succeeds on the first and the last node.
/// - Leaderless counters and collections keep their values and expiry times ([ExpiringKeys]).
/// - A copy of the first upgraded node acknowledges nothing. Only the old nodes can distinguish it from the original.
/// - A user created through the upgraded node can log in everywhere, with only the granted permissions.
/// - While a node of 0.2 remains, `SELECT 1`, `murmur databases --on` and `murmur plan commit` are rejected.
///   The error of `plan commit` asks for an upgrade. Afterwards all nodes share database 1.
/// - The new namespace executes a transaction through each node.
/// - This build restores the cluster from backups of all four nodes, and from backups that the old release made.
@NullMarked
package io.murmur.load.upgrade;

import org.jspecify.annotations.NullMarked;
