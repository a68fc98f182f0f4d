package io.murmur.leaderless.handoff;

import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Tracks which events of one of this node's writers the replicas have, during one [HandoffRound]. Mutable.
final class WriterAccount {
    private final ActorId writer;
    /// The counter of the last event that the writer created before the round.
    private final long ceiling;
    /// The value of `gapFreeCounter` according to this process's own history, or null if only the replicas can
    /// provide it.
    private final @Nullable Long previouslyConfirmed;
    /// For each replica, the counter up to which it has all of the writer's events. At most `ceiling`.
    private final TreeMap<NodeId, Long> gapFreeByReplica = new TreeMap<>();
    /// The counter up to which no gaps are filled. Either the replicas have no gap there, or filling is unsafe because
    /// rows were already released.
    private long gapFreeCounter;

    WriterAccount(ActorId writer, long ceiling, @Nullable Long previouslyConfirmed) {
        this.writer = writer;
        this.ceiling = ceiling;
        this.previouslyConfirmed = previouslyConfirmed;
    }

    /// Returns the last event of each writer of this node's incarnation.
    ///
    /// @param self any writer of that incarnation
    static VersionVector ceilingsOf(ActorId self, PartitionClock localClock) {
        VersionVector ceilings = VersionVector.EMPTY;
        for (ActorId writer : localClock.byActor().keySet()) {
            if (writer.hasSameIncarnationAs(self)) {
                ceilings =
                        ceilings.raisedTo(writer, localClock.appliedOf(writer).contiguousTo());
            }
        }
        return ceilings;
    }

    void onClock(NodeId replica, PartitionClock clock) {
        gapFreeByReplica.put(replica, Math.min(ceiling, clock.appliedOf(writer).contiguousTo()));
    }

    /// Decides from which counter gaps must be filled, once at least `quorum` replicas have sent their clocks.
    ///
    /// @param mayWait whether the round may wait until anti-entropy has spread events that only some replicas have
    /// @return whether the round must wait for anti-entropy
    boolean settle(int quorum, boolean mayWait) {
        List<Long> sortedCounters = gapFreeByReplica.values().stream().sorted().toList();
        // The highest counter that at least a quorum of replicas has reached.
        long quorumCounter = sortedCounters.get(sortedCounters.size() - quorum);

        // A counter that fewer than a quorum of replicas have reached is not safe, because they may leave or lose a
        // disk. But those replicas may be the only ones that know which events were already released.
        boolean waitsForQuorum = previouslyConfirmed == null && mayWait && quorumCounter < sortedCounters.getLast();
        if (quorumCounter == ceiling || waitsForQuorum) {
            gapFreeCounter = quorumCounter;
        } else {
            gapFreeCounter = Objects.requireNonNullElse(previouslyConfirmed, sortedCounters.getLast());
        }
        return waitsForQuorum;
    }

    /// Returns whether the replicas may lack events of the writer from before the round.
    boolean hasGaps() {
        return gapFreeCounter < ceiling;
    }

    ReplicaRequest fillRequest(Routing routing) {
        return new ReplicaRequest.FillVoid(routing, writer, gapFreeCounter + 1, ceiling);
    }

    void markFilled() {
        gapFreeCounter = ceiling;
    }

    /// Returns `events`, with the writer's counter raised to the one up to which no gaps are left to fill.
    VersionVector addAccountedTo(VersionVector events) {
        return events.raisedTo(writer, gapFreeCounter);
    }
}
