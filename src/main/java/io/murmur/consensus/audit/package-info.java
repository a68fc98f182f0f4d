/// Whether the replicas of a group hold the same rows, while clients write.
///
/// Entry classes: [ReplicaComparison] compares all rows of a group, [KeyInquiry] asks for one key. Neither asks
/// the leader for anything that a follower could not tell, and nothing is changed or locked.
///
/// Replicas apply the same entries at different times, so two of them may differ without fault. [Observations] says
/// when they may not: a row that is still there as of entry 9, and was put there by entry 5, was there as of 5, 6,
/// 7, 8 and 9 at every replica.
@NullMarked
package io.murmur.consensus.audit;

import org.jspecify.annotations.NullMarked;
