package io.murmur.consensus.audit;

import io.murmur.consensus.audit.ComparedReplicas.DifferingKey;
import io.murmur.consensus.group.message.GroupMessage.HeldRow;
import io.murmur.consensus.group.message.GroupMessage.LogEnd;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/// The result of a [SurvivorComparison]. It decides which replicas a recovery discards without asking the operator.
///
/// @param earlierEnds the end of each log before the rows were compared
/// @param laterEnds the end of each log afterwards; empty if no rows differ
public record ComparedSurvivors(
        ComparedReplicas rows, SortedMap<NodeId, LogEnd> earlierEnds, SortedMap<NodeId, LogEnd> laterEnds) {

    public ComparedSurvivors {
        earlierEnds = Collections.unmodifiableSortedMap(new TreeMap<>(earlierEnds));
        laterEnds = Collections.unmodifiableSortedMap(new TreeMap<>(laterEnds));
    }

    /// Returns the replicas that have shown their rows of a differing key.
    public List<NodeId> replicas() {
        return rows.differing().stream()
                .flatMap(key -> key.held().keySet().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /// Returns the replicas that have a row which contradicts the row of `replica`.
    public List<NodeId> rivalsOf(NodeId replica) {
        return rows.differing().stream()
                .flatMap(key -> rivalsOf(replica, key).stream())
                .distinct()
                .sorted()
                .toList();
    }

    private static List<NodeId> rivalsOf(NodeId replica, DifferingKey key) {
        return key.rivals().getOrDefault(replica, List.of());
    }

    /// Returns the replicas that have a row against which a majority of the replicas agrees.
    public List<NodeId> outvoted() {
        return replicas().stream()
                .filter(replica -> rows.differing().stream().anyMatch(key -> isOutvoted(replica, key)))
                .toList();
    }

    private boolean isOutvoted(NodeId replica, DifferingKey key) {
        List<HeldRow> votes = rivalsOf(replica, key).stream()
                .map(rival -> Objects.requireNonNull(key.held().get(rival)))
                .toList();
        return votes.stream()
                .anyMatch(row -> isMajority(votes.stream().filter(row::isSame).count()));
    }

    private boolean isMajority(long count) {
        return 2 * count > replicas().size();
    }

    /// Returns whether the [#outvoted] replicas can be discarded without a choice of the operator. The others must
    /// be a majority, must agree with each other, and must have every write.
    public boolean isDecided(Safeguards safeguards) {
        List<NodeId> outvoted = outvoted();
        List<NodeId> kept = without(outvoted);
        return !outvoted.isEmpty()
                && isMajority(kept.size())
                && kept.stream().allMatch(replica -> outvoted.containsAll(rivalsOf(replica)))
                && !(safeguards.has(Safeguard.OUTVOTE_NEEDS_NEWEST_LOG) && mayLoseWrites(outvoted));
    }

    /// Returns whether one of the `discarded` replicas may have log entries that all other replicas lack.
    public boolean mayLoseWrites(List<NodeId> discarded) {
        List<NodeId> kept = without(discarded);
        return discarded.stream().anyMatch(lost -> kept.stream().noneMatch(replica -> hasLogOf(replica, lost)));
    }

    private boolean hasLogOf(NodeId replica, NodeId other) {
        LogEnd end = laterEnds.get(replica);
        return end != null && !endOf(other).isNewerThan(end);
    }

    /// Returns the generation by which [ReplicaDiscard] names one of the [#replicas].
    public long generationOf(NodeId replica) {
        return endOf(replica).generation();
    }

    private LogEnd endOf(NodeId replica) {
        return Objects.requireNonNull(earlierEnds.get(replica));
    }

    private List<NodeId> without(List<NodeId> discarded) {
        return replicas().stream()
                .filter(replica -> !discarded.contains(replica))
                .toList();
    }
}
