/// Replaces the nodes of a cluster of a released version by this build, one after the other and under load, and checks
/// that nothing acknowledged is lost, that nodes agree while versions are mixed, and what they refuse meanwhile.
/// Then the cluster grows, gets a `raft` namespace, and is restored from backups.
///
/// Entry: [UpgradeTest] (`load-tests/upgrade`). [UpgradeDrill] has the sequence, [Release] builds the released version.
@NullMarked
package io.murmur.load.upgrade;

import org.jspecify.annotations.NullMarked;
