/// `murmur backup follow`, which keeps the present of a cluster restorable (`src/docs/internals/backup.md`).
///
/// [FollowLoop] runs the rounds of a [FeedFollower]. It reaches the cluster and the time only through
/// [FollowedCluster], so a test can run it in virtual time.
@NullMarked
package io.murmur.backup.follow;

import org.jspecify.annotations.NullMarked;
