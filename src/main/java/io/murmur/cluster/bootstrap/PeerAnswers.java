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

/// The replies of other nodes in the current and the previous bootstrap round. Immutable, and empty after a start.
///
/// @param round the random number of the current round, which replies echo; 0 before the first round
/// @param endsNanos the monotonic time at which the round ends
/// @param nextMillis the length of the next round
/// @param heard the replies, by the node name to which the request was addressed
/// @param rivals by node name, a data directory that claims the name although another one replies under it
public record PeerAnswers(
        long round, long endsNanos, long nextMillis, SortedMap<String, Heard> heard, SortedMap<String, Rival> rivals) {

    /// One reply, with the round in which it arrived.
    public record Heard(long round, Introduction peer, ClusterTerms terms, BootstrapPhase phase) {}

    /// A second data directory that claims a node name.
    public record Rival(long round, NodeId node) {}

    public PeerAnswers {
        heard = Collections.unmodifiableSortedMap(new TreeMap<>(heard));
        rivals = Collections.unmodifiableSortedMap(new TreeMap<>(rivals));
    }

    static PeerAnswers empty() {
        return new PeerAnswers(0, 0, 0, Collections.emptySortedMap(), Collections.emptySortedMap());
    }

    /// Returns the reply of `name` in the current round, or null if there is none.
    @Nullable
    Heard inCurrentRound(String name) {
        Heard last = heard.get(name);
        return last != null && last.round() == round ? last : null;
    }

    /// Returns whether a member of `cluster` has replied in the current round.
    boolean hasHeardOf(ClusterId cluster) {
        return heard.values().stream()
                .anyMatch(one -> one.round() == round
                        && one.phase() instanceof BootstrapPhase.Member(var formed)
                        && formed.cluster().equals(cluster));
    }

    PeerAnswers begin(BootstrapEvent.RoundBegun begun) {
        // Keep the replies of the round that ends now, and drop older ones.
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
