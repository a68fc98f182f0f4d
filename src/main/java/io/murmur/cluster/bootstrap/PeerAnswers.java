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
        long round,
        long endsNanos,
        long nextMillis,
        SortedMap<String, PeerReply> heard,
        SortedMap<String, Rival> rivals) {

    /// One reply, with the round in which it arrived.
    public record PeerReply(long round, Introduction peer, ClusterTerms terms, BootstrapPhase phase) {}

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
    PeerReply inCurrentRound(String name) {
        PeerReply last = heard.get(name);
        return last != null && last.round() == round ? last : null;
    }

    /// Returns whether a member of `cluster` has replied in the current round.
    boolean hasHeardOf(ClusterId cluster) {
        return heard.values().stream()
                .anyMatch(reply -> reply.round() == round
                        && reply.phase() instanceof BootstrapPhase.Member(var formed)
                        && formed.cluster().equals(cluster));
    }

    PeerAnswers beginRound(BootstrapEvent.RoundBegun begun) {
        // Keep the replies of the round that ends now, and drop older ones.
        TreeMap<String, PeerReply> recent = new TreeMap<>(heard);
        recent.values().removeIf(entry -> entry.round() != round);
        TreeMap<String, Rival> recentRivals = new TreeMap<>(rivals);
        recentRivals.values().removeIf(entry -> entry.round() != round);
        return new PeerAnswers(begun.round(), begun.endsNanos(), begun.nextMillis(), recent, recentRivals);
    }

    PeerAnswers withReply(String name, PeerReply answer) {
        TreeMap<String, PeerReply> updated = new TreeMap<>(heard);
        updated.put(name, answer);
        return new PeerAnswers(round, endsNanos, nextMillis, updated, rivals);
    }

    PeerAnswers withRival(String name, NodeId node) {
        TreeMap<String, Rival> updated = new TreeMap<>(rivals);
        updated.put(name, new Rival(round, node));
        return new PeerAnswers(round, endsNanos, nextMillis, heard, updated);
    }
}
