package io.murmur.leaderless.audit;

import io.murmur.leaderless.antientropy.RequestSender;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Correlations;
import java.util.Collection;
import java.util.Collections;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;

/// Sends the requests of one audit, at most one at a time to each node. A node that does not reply after all attempts
/// counts as *silent*, and gets no further requests.
final class AuditRequests {

    private final TreeMap<NodeId, RequestSender> senders = new TreeMap<>();
    private final SortedSet<NodeId> silent = new TreeSet<>();

    /// @param unreachable nodes that count as silent from the beginning
    AuditRequests(
            Collection<NodeId> nodes, Set<NodeId> unreachable, AuditSettings settings, Correlations correlations) {
        for (NodeId node : nodes) {
            senders.put(node, new RequestSender(settings.retryMillis(), settings.attemptsMax(), correlations));
            if (unreachable.contains(node)) {
                silent.add(node);
            }
        }
    }

    /// Sends a request to `node`, which must not be silent.
    void send(NodeId node, LongFunction<SyncRequest> requestFactory, Now now, Outputs<?> out) {
        RequestSender sender = senders.get(node);
        if (sender != null) {
            sender.send(node, requestFactory.apply(sender.nextCorrelation()), now, out);
        }
    }

    /// Returns whether `reply` belongs to the pending request to `from`.
    boolean acceptReply(NodeId from, SyncReply reply) {
        RequestSender sender = senders.get(from);
        return sender != null && !silent.contains(from) && sender.acceptReply(from, reply);
    }

    /// Retries the requests that have timed out, and marks a node as silent once all attempts have failed.
    void tick(Now now, Outputs<?> out) {
        senders.forEach((node, sender) -> {
            if (!silent.contains(node)) {
                sender.tick(now, out);
            }
            if (sender.failure(now) != null) {
                silent.add(node);
            }
        });
    }

    boolean isSilent(NodeId node) {
        return silent.contains(node);
    }

    SortedSet<NodeId> silent() {
        return Collections.unmodifiableSortedSet(silent);
    }
}
