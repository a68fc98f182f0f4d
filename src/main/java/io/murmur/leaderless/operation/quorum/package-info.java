/// The quorum logic of the coordinator. [Targets] selects the replicas of a request, and [Level] says how many of
/// them must reply. [ReadRound] and [RepairRound] track the replies to a read. The other classes decide when to
/// resend, which replica to ask first, and when to forward an operation.
@NullMarked
package io.murmur.leaderless.operation.quorum;

import org.jspecify.annotations.NullMarked;
