package io.murmur.cluster.bootstrap;

import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.NodeId;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The answers of other nodes in the current and the previous round. Immutable; empty after a start.
///
/// @param round number of the current round, repeated in its answers; 0 before the first round
/// @param endsNanos when the round ends, in monotonic time
/// @param nextMillis length of the next round
/// @param heard answers by the name that was asked for
/// @param rivals by name, a data directory that claims the name although another one answers for it
public record PeerAnswers(
        long round, long endsNanos, long nextMillis, SortedMap<String, Heard> heard, SortedMap<String, Rival> rivals) {

    /// One answer.
    public record Heard(long round, Introduction peer, ClusterTerms terms, BootstrapPhase phase) {}

    /// A claim to a name.
    public record Rival(long round, NodeId node) {}

    public PeerAnswers {
        heard = Collections.unmodifiableSortedMap(new TreeMap<>(heard));
        rivals = Collections.unmodifiableSortedMap(new TreeMap<>(rivals));
    }

    static PeerAnswers empty() {
        return new PeerAnswers(0, 0, 0, Collections.emptySortedMap(), Collections.emptySortedMap());
    }

    /// The answer for `name` in the current round; null if there is none.
    @Nullable
    Heard now(String name) {
        Heard last = heard.get(name);
        return last != null && last.round() == round ? last : null;
    }

    /// Whether a member of `cluster` has answered in the current round.
    boolean hasHeardOf(ClusterId cluster) {
        return heard.values().stream()
                .anyMatch(one -> one.round() == round
                        && one.phase() instanceof BootstrapPhase.Member(var formed)
                        && formed.cluster().equals(cluster));
    }

    PeerAnswers begin(BootstrapEvent.RoundBegun begun) {
        TreeMap<String, Heard> recent = new TreeMap<>(heard);
        recent.values().removeIf(entry -> entry.round() != round);
        TreeMap<String, Rival> recentRivals = new TreeMap<>(rivals);
        recentRivals.values().removeIf(entry -> entry.round() != round);
        return new PeerAnswers(begun.round(), begun.endsNanos(), begun.nextMillis(), recent, recentRivals);
    }

    PeerAnswers with(String name, Heard answer) {
        TreeMap<String, Heard> more = new TreeMap<>(heard);
        more.put(name, answer);
        return new PeerAnswers(round, endsNanos, nextMillis, more, rivals);
    }

    PeerAnswers withRival(String name, NodeId node) {
        TreeMap<String, Rival> more = new TreeMap<>(rivals);
        more.put(name, new Rival(round, node));
        return new PeerAnswers(round, endsNanos, nextMillis, heard, more);
    }
}
