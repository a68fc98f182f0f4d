package io.murmur.leaderless.audit;

import io.murmur.cluster.ring.PartitionMap;
import io.murmur.leaderless.antientropy.message.ListedKey;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Correlations;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/// One run of `murmur explain`. It asks each replica of a key for its state of that key. For a large collection, it
/// then does the same for the element rows that may differ. Not thread-safe.
public final class KeyAudit implements PeerInquiry<KeyReport> {

    private final Key key;
    private final int partition;
    private final List<NodeId> replicas;
    private final AuditRequests requests;
    private final Function<Key, KeyAudit> newAudit;

    /// The rows of a large collection that may differ.
    private final Map<Key, KeyAudit> rows = new LinkedHashMap<>();

    private boolean hasAskedForRows;
    private final SortedSet<NodeId> waitingFor = new TreeSet<>();
    private final SortedMap<NodeId, KeyReport.Shown> replies = new TreeMap<>();
    private final SortedMap<NodeId, Refusal> declined = new TreeMap<>();

    /// Creates the query. It sends no request until [#begin] is called.
    ///
    /// @param plan provides the partition map and the unreachable nodes. Its other components are ignored
    public KeyAudit(Key key, AuditPlan plan, AuditSettings settings, Correlations correlations) {
        PartitionMap partitionMap = plan.partitionMap();
        this.key = key;
        this.newAudit = row -> new KeyAudit(row, plan, settings, correlations);
        this.partition = partitionMap.partitions().of(key);
        this.replicas = partitionMap.replicasOf(partition);
        this.requests = new AuditRequests(replicas, plan.unreachable(), settings, correlations);
    }

    @Override
    public void begin(Now now, Outputs<?> out) {
        waitingFor.addAll(replicas);
        waitingFor.removeIf(requests::isSilent);
        for (NodeId replica : List.copyOf(waitingFor)) {
            requests.send(replica, correlation -> new SyncRequest.ExplainKey(correlation, partition, key), now, out);
        }
    }

    @Override
    public void onReply(NodeId from, SyncReply reply, Now now, Outputs<?> out) {
        if (!requests.acceptReply(from, reply)) {
            rows.values().forEach(row -> row.onReply(from, reply, now, out));
            return;
        }
        waitingFor.remove(from);
        if (reply instanceof SyncReply.KeyExplained(SyncReply.KeyShown(_, var object, var clock), var provenance)) {
            replies.put(from, new KeyReport.Shown(from, object, clock, provenance));
        } else if (reply instanceof SyncReply.Declined(_, var reason)) {
            declined.put(from, reason);
        } else if (reply instanceof SyncReply.KeysListed(_, var listed)) {
            for (ListedKey row : listed) {
                if (!rows.containsKey(row.key())) {
                    rows.computeIfAbsent(row.key(), newAudit).begin(now, out);
                }
            }
        }
        askForRows(now, out);
    }

    /// Asks for the element rows that contain events which some replica lacks. This happens only for a large
    /// collection, after each replica has replied or counts as silent.
    private void askForRows(Now now, Outputs<?> out) {
        if (hasAskedForRows
                || !waitingFor.isEmpty()
                || replies.values().stream()
                        .map(KeyReport.Shown::object)
                        .noneMatch(head -> head != null && head.hasRows())) {
            return;
        }
        hasAskedForRows = true;
        PartitionClock common = replies.values().stream()
                .map(shown -> shown.clock().clock())
                .reduce((left, right) -> left.minus(left.minus(right)))
                .orElseThrow();
        waitingFor.addAll(replies.keySet());
        replies.keySet()
                .forEach(replica -> requests.send(
                        replica,
                        correlation -> new SyncRequest.ListElements(correlation, partition, key, common),
                        now,
                        out));
    }

    @Override
    public void tick(Now now, Outputs<?> out) {
        requests.tick(now, out);
        waitingFor.removeIf(requests::isSilent);
        askForRows(now, out);
        rows.values().forEach(row -> row.tick(now, out));
    }

    @Override
    public void abort() {
        // Nothing to do: replicas that have not replied yet are missing from the report.
    }

    @Override
    public boolean isDone() {
        return waitingFor.isEmpty() && rows.values().stream().allMatch(KeyAudit::isDone);
    }

    @Override
    public KeyReport report() {
        // Report the replies in the order of the partition map, not in the order of the node ids.
        List<KeyReport.Shown> orderedReplies = replicas.stream()
                .flatMap(replica -> replies.values().stream()
                        .filter(reply -> reply.replica().equals(replica)))
                .toList();
        List<KeyReport> differing = rows.values().stream()
                .map(KeyAudit::report)
                .filter(row -> row.shown().stream()
                                .map(KeyReport.Shown::object)
                                .distinct()
                                .count()
                        > 1)
                .toList();
        return new KeyReport(key, partition, orderedReplies, List.copyOf(requests.silent()), declined, differing);
    }
}
