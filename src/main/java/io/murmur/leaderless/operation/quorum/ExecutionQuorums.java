package io.murmur.leaderless.operation.quorum;

import io.murmur.cluster.namespace.ReadRepair;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.dialogue.Quorums;
import org.jspecify.annotations.Nullable;

/// The replicas that a program reads before it is executed, and those that get its effects.
///
/// @param read null if the local replica is enough
/// @param write null if the other replicas fetch the effects later
public record ExecutionQuorums(
        @Nullable Quorum read, @Nullable Quorum write) {

    /// Selects the quorums. The read asks R replicas, or more if that is needed to find all writes that a plain `SET`
    /// would supersede.
    ///
    /// @param hasSession whether the local replica must first catch up with events that the client has seen
    public static ExecutionQuorums of(Key key, Target target, Level level, boolean hasSession, Targets targets) {
        int writeQuorum = level.writeQuorum();
        int readQuorum = Math.max(
                level.readQuorum(), Math.min(writeQuorum, intersectingEarlierWrites(key, target, level, targets)));
        boolean reads = (readQuorum > 1 || target.isLeaving() || hasSession)
                && targets.safeguards().has(Safeguard.READ_BEFORE_EXECUTING);
        // With a sloppy quorum, a read may need more fallback nodes than a write.
        Target readTarget = readQuorum > writeQuorum ? targets.of(new ClientOperation.Get(key, readQuorum), 0) : target;
        return new ExecutionQuorums(
                reads ? new Quorum(readTarget, readQuorum) : null,
                level.pushes() ? new Quorum(target, writeQuorum) : null);
    }

    /// Selects the quorums for removing expired values. The read quorum overlaps every write quorum, even in a
    /// `passive` namespace.
    public static ExecutionQuorums ofCleanup(Key key, Target target, Level level, Targets targets) {
        int readQuorum = targets.safeguards().has(Safeguard.READ_RENEWALS_BEFORE_CLEANUP)
                ? intersectingEarlierWrites(key, target, level, targets)
                : 1;
        return new ExecutionQuorums(
                new Quorum(target, readQuorum), level.pushes() ? new Quorum(target, level.writeQuorum()) : null);
    }

    /// Returns how many replicas together hold all acknowledged writes of the key. A request or a running plan may
    /// raise W, but earlier writes have not reached that many replicas.
    private static int intersectingEarlierWrites(Key key, Target target, Level level, Targets targets) {
        int holders =
                Math.min(level.writeQuorum(), targets.namespaces().current().holdersOf(key));
        return Quorums.intersecting(target.voters().size(), holders);
    }

    /// Selects the quorums of a read of large collections. Its write quorum is that of a blocking read repair.
    public static ExecutionQuorums ofQuery(Target target, Level level, boolean hasSession, ReadRepair repair) {
        boolean asksOthers = level.readQuorum() > 1 || target.isLeaving();
        boolean repairs = asksOthers
                && repair == ReadRepair.BLOCKING
                && target.fallbacks().isEmpty();
        return new ExecutionQuorums(
                asksOthers || hasSession ? new Quorum(target, level.readQuorum()) : null,
                repairs
                        ? new Quorum(
                                target,
                                Math.min(
                                        level.readQuorum(),
                                        level.requiredHolders(target.voters().size())))
                        : null);
    }

    /// Returns whether enough replicas are reachable for both quorums.
    public boolean areReachable(Targets targets) {
        return (read == null || targets.canReach(read.size(), read.target()))
                && (write == null || targets.canReach(write.size(), write.target()));
    }
}
