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
    private final Collection<NodeId> valueSources;
    private final Map<NodeId, PaxosMessage.Page> pages = new TreeMap<>();
    private int sendCount;
    private long resendNanos;

    /// Sends the request to all reachable replicas, including this one.
    ///
    /// @param valueSources the replicas that should send the values too, and not only the ballots
    Survey(ReplicaContext context, PaxosMessage.Terms terms, WantedRows rows, Collection<NodeId> valueSources) {
        this.context = context;
        // This is a template. `send` decides for each replica whether to request values.
        this.request = new PaxosMessage.AskPage(context.nextRequestId(), context.epoch(), terms, rows, false);
        this.valueSources = valueSources;
        send();
    }

    /// Sends the request to the replicas that have not replied as voters. Another replica that has replied as a
    /// non-voter is asked again, because it may have been filled in the meantime.
    private void send() {
        resendNanos = context.nextResendNanos(sendCount++);
        for (NodeId node : context.allNodes()) {
            if (context.isReachable(node) && !(isVoter(node) || (node.equals(context.self) && hasReplied(node)))) {
                context.step.send(
                        node,
                        new PaxosMessage.AskPage(
                                request.requestId(),
                                request.epoch(),
                                request.terms(),
                                request.rows(),
                                valueSources.contains(node)));
            }
        }
    }

    void tick() {
        if (context.step.now().hasReached(resendNanos)) {
            send();
        }
    }

    void receive(NodeId from, PaxosMessage.Page page) {
        if (page.requestId() == request.requestId() && context.allNodes().contains(from) && !isVoter(from)) {
            pages.put(from, page);
        }
    }

    /// Returns whether the request had to be sent again.
    boolean wasResent() {
        return sendCount > 1;
    }

    boolean hasReplied(NodeId node) {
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
    Key lastCoveredKey() {
        return pages.values().stream()
                .filter(page -> !page.registers().isEmpty())
                .map(page -> page.registers().getLast().key())
                .min(Key::compareTo)
                .orElse(null);
    }

    /// Returns every register up to [#lastCoveredKey] that at least one replica has.
    NavigableMap<Key, Copies> registers() {
        NavigableMap<Key, Copies> copiesByKey = new TreeMap<>();
        pages.forEach((node, page) -> page.registers()
                .forEach(item -> copiesByKey
                        .computeIfAbsent(item.key(), _ -> new Copies())
                        .proposalsByNode
                        .put(node, item.proposal())));
        Key lastKey = lastCoveredKey();
        return lastKey == null ? copiesByKey : copiesByKey.headMap(lastKey, true);
    }

    /// The copies of one register at the replicas that have replied.
    final class Copies {

        private final Map<NodeId, Proposal> proposalsByNode = new TreeMap<>();

        Proposal proposalAt(NodeId node) {
            return proposalsByNode.getOrDefault(node, Proposal.NONE);
        }

        /// Returns the latest proposal among the given replicas. It includes the value if any replica has sent that
        /// value.
        Proposal latestAt(Predicate<NodeId> nodes) {
            Ballot latest = Ballot.NONE;
            for (NodeId node : proposalsByNode.keySet()) {
                latest = nodes.test(node) ? latest.max(proposalAt(node).ballot()) : latest;
            }
            return withBallot(latest);
        }

        /// Returns the proposal that a majority of the given voters holds, or null if there is none.
        @Nullable
        Proposal agreedBy(Replicas voters) {
            for (NodeId node : pages.keySet()) {
                Ballot ballot = proposalAt(node).ballot();
                if (voters.isMajority(
                        other -> isVoter(other) && proposalAt(other).ballot().equals(ballot))) {
                    return withBallot(ballot);
                }
            }
            return null;
        }

        /// Returns the proposal with this ballot, preferably a copy that includes its value.
        private Proposal withBallot(Ballot ballot) {
            Proposal found = Proposal.NONE;
            for (Proposal item : proposalsByNode.values()) {
                found = item.ballot().equals(ballot) && (item.isComplete() || !found.exists()) ? item : found;
            }
            return found;
        }
    }
}
