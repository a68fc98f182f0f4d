/// Checks whether the replicas of a group hold the same rows, while clients keep writing.
///
/// [ReplicaComparison] compares all rows of a group, and [KeyInquiry] examines one key. Both send the same requests
/// to the leader and to the followers. They neither change nor lock anything. [ComparisonSchedule] says when a node
/// compares a Raft group by itself.
///
/// Replicas apply the same entries at different times, so two healthy replicas can differ. [Observations] decides
/// when a difference is an error. For example, if entry 5 wrote a row that still exists at entry 9, then every
/// replica must have that row at entries 5 to 9.
@NullMarked
package io.murmur.consensus.audit;

import org.jspecify.annotations.NullMarked;
