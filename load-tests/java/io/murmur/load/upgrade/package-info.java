/// Replaces the nodes of a cluster of a released version by this build, one after the other and under load, and checks
/// that nothing acknowledged is lost, that nodes agree while versions are mixed, and what they refuse meanwhile.
/// Then the cluster grows, gets a `raft` namespace, and is restored from backups.
///
/// Entry: [UpgradeTest] (`load-tests/run upgrade`). [UpgradeDrill] has the sequence, [Release] builds the released
/// version.
///
/// Nodes are stopped with SIGTERM, and their clients fail over. Besides the history of the clients, the drill checks:
///
/// - After each step, all nodes are ready, and `murmur verify` succeeds at the first and the last node.
/// - A copy of the first upgraded node acknowledges nothing. Only the old nodes can tell it from the original.
/// - A user created through the upgraded node can log in everywhere, with only the granted permissions.
/// - While a node of `47c6e03a` remains, `SELECT 1`, `murmur databases --on` and `murmur plan commit` are refused. The
///   last one asks for an upgrade. Afterwards all nodes share database 1.
/// - The new namespace executes a transaction through each node.
/// - This build restores the cluster from backups of all four nodes, and from backups that the old release made.
@NullMarked
package io.murmur.load.upgrade;

import org.jspecify.annotations.NullMarked;
