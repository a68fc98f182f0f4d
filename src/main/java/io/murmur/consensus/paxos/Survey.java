package io.murmur.consensus.paxos;

import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.util.Collection;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Reads the same page of registers from all replicas, and collects the replies so that they can be compared.
/// Mutable.
final class Survey {

    private final ReplicaContext context;
    private final PaxosMessage.AskPage request;
    private final Collection<NodeId> withValues;
    private final Map<NodeId, PaxosMessage.Page> pages = new TreeMap<>();
    private int sends;
    private long resendNanos;

    /// Sends the request to all reachable replicas, including this one.
    ///
    /// @param withValues the replicas that should send the values too, and not only the ballots
    Survey(ReplicaContext context, PaxosMessage.Terms terms, WantedRows rows, Collection<NodeId> withValues) {
        this.context = context;
        // This is a template. `send` decides for each replica whether to request values.
        this.request = new PaxosMessage.AskPage(context.nextRequestId(), context.epoch(), terms, rows, false);
        this.withValues = withValues;
        send();
    }

    /// Sends the request to the replicas that have not replied as voters. Another replica that has replied as a
    /// non-voter is asked again, because it may have been filled in the meantime.
    private void send() {
        resendNanos = context.resendNanos(sends++);
        for (NodeId node : context.all()) {
            if (context.isReachable(node) && !(isVoter(node) || (node.equals(context.self) && has(node)))) {
                context.step.send(
                        node,
                        new PaxosMessage.AskPage(
                                request.requestId(),
                                request.epoch(),
                                request.terms(),
                                request.rows(),
                                withValues.contains(node)));
            }
        }
    }

    void tick() {
        if (context.step.now().hasReached(resendNanos)) {
            send();
        }
    }

    void take(NodeId from, PaxosMessage.Page page) {
        if (page.requestId() == request.requestId() && context.all().contains(from) && !isVoter(from)) {
            pages.put(from, page);
        }
    }

    /// Returns whether the request had to be sent again.
    boolean isLate() {
        return sends > 1;
    }

    boolean has(NodeId node) {
        return pages.containsKey(node);
    }

    /// Returns whether a replica has replied as a voter.
    boolean isVoter(NodeId node) {
        PaxosMessage.Page page = pages.get(node);
        return page != null && page.isVoter();
    }

    boolean hasMajority() {
        return context.replicas().isMajority(this::isVoter);
    }

    Collection<PaxosMessage.Page> pages() {
        return pages.values();
    }

    /// Returns the last key that all received pages cover, or null if no replica has further keys.
    @Nullable
    Key upTo() {
        return pages.values().stream()
                .filter(page -> !page.registers().isEmpty())
                .map(page -> page.registers().getLast().key())
                .min(Key::compareTo)
                .orElse(null);
    }

    /// Returns every register up to [#upTo] that at least one replica has.
    NavigableMap<Key, Copies> registers() {
        NavigableMap<Key, Copies> all = new TreeMap<>();
        pages.forEach((node, page) -> page.registers()
                .forEach(one ->
                        all.computeIfAbsent(one.key(), _ -> new Copies()).held.put(node, one.proposal())));
        Key last = upTo();
        return last == null ? all : all.headMap(last, true);
    }

    /// The copies of one register at the replicas that have replied.
    final class Copies {

        private final Map<NodeId, Proposal> held = new TreeMap<>();

        Proposal at(NodeId node) {
            return held.getOrDefault(node, Proposal.NONE);
        }

        /// Returns the latest proposal among the given replicas. It includes the value if any replica has sent that
        /// value.
        Proposal latestAt(Predicate<NodeId> nodes) {
            Ballot latest = Ballot.NONE;
            for (NodeId node : held.keySet()) {
                latest = nodes.test(node) ? latest.max(at(node).ballot()) : latest;
            }
            return withBallot(latest);
        }

        /// Returns the proposal that a majority of the given voters holds, or null if there is none.
        @Nullable
        Proposal agreedBy(Replicas voters) {
            for (NodeId node : pages.keySet()) {
                Ballot ballot = at(node).ballot();
                if (voters.isMajority(
                        other -> isVoter(other) && at(other).ballot().equals(ballot))) {
                    return withBallot(ballot);
                }
            }
            return null;
        }

        /// Returns the proposal with this ballot, preferably a copy that includes its value.
        private Proposal withBallot(Ballot ballot) {
            Proposal found = Proposal.NONE;
            for (Proposal one : held.values()) {
                found = one.ballot().equals(ballot) && (one.isComplete() || !found.exists()) ? one : found;
            }
            return found;
        }
    }
}
