/// Disaster recovery: continuing with the remaining data directories after more were lost than replication can
/// compensate.
///
/// An operator names the remaining nodes. The [Recovery] records them, and declares all other data directories
/// permanently lost. Every remaining node stores the recovery and sends it with each heartbeat. If a lost disk turns
/// up later, all nodes therefore reject it, even after restarts, and its node stops when it receives the recovery. If
/// that node is started with `--accept-loss`, like any backup, the other nodes fill it instead.
///
/// Start with [RecoveryLedger]. The remaining nodes exchange their data in `leaderless.antientropy`.
@NullMarked
package io.murmur.cluster.bootstrap.recovery;

import org.jspecify.annotations.NullMarked;
