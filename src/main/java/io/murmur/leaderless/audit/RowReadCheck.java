package io.murmur.leaderless.audit;

import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import java.util.ArrayDeque;
import java.util.TreeMap;

/// The optional phase of an audit in which all replicas read and check all their rows. The replicas work in parallel,
/// one page at a time. If a replica does not finish a partition, that partition counts as not fully read.
final class RowReadCheck implements AuditPhase {

    private final Context context;
    private final TreeMap<NodeId, ReplicaProgress> progressByReplica = new TreeMap<>();

    /// The progress of one replica.
    private static final class ReplicaProgress {
        private final ArrayDeque<Integer> partitions = new ArrayDeque<>();
        private int segment;
        private boolean hasPendingRequest;
    }

    RowReadCheck(Context context) {
        this.context = context;
        for (AuditFindings.PartitionFindings findings : context.findings().partitionFindings()) {
            for (NodeId replica : context.findings().replicasOf(findings.partition())) {
                progressByReplica
                        .computeIfAbsent(replica, _ -> new ReplicaProgress())
                        .partitions
                        .add(findings.partition());
            }
        }
    }

    @Override
    public void begin(Now now, Outputs<?> out) {
        tick(now, out);
    }

    @Override
    public void tick(Now now, Outputs<?> out) {
        progressByReplica.entrySet().removeIf(entry -> isFinished(entry.getKey(), entry.getValue()));
        progressByReplica.forEach((node, progress) -> {
            if (!progress.hasPendingRequest) {
                requestPage(node, progress, now, out);
            }
        });
    }

    private boolean isFinished(NodeId node, ReplicaProgress progress) {
        if (!context.isResponsive(node)) {
            // This clears the replica's remaining partitions, so the replica counts as finished.
            markUnread(progress);
        }
        return progress.partitions.isEmpty();
    }

    private void markUnread(ReplicaProgress progress) {
        progress.partitions.forEach(
                partition -> context.findings().forPartition(partition).markUnread());
        progress.partitions.clear();
    }

    /// Marks all unfinished partitions as not fully read, because the deadline has passed.
    void abort() {
        progressByReplica.values().forEach(this::markUnread);
    }

    private void requestPage(NodeId node, ReplicaProgress progress, Now now, Outputs<?> out) {
        progress.hasPendingRequest = true;
        int partition = progress.partitions.getFirst();
        int bytes = context.settings().pageBytes();
        context.requests()
                .send(
                        node,
                        correlation -> new SyncRequest.Inspect(correlation, partition, progress.segment, bytes),
                        now,
                        out);
    }

    @Override
    public void onReply(NodeId from, SyncReply reply, Now now, Outputs<?> out) {
        ReplicaProgress progress = progressByReplica.get(from);
        if (progress == null) {
            return;
        }
        progress.hasPendingRequest = false;
        if (reply instanceof SyncReply.Inspected page && isExpectedPage(page, progress)) {
            recordPage(from, progress, page);
        } else {
            markUnread(progress);
        }
        tick(now, out);
    }

    /// Returns whether `page` is for the current partition and makes progress. A page without progress would be
    /// requested forever.
    private static boolean isExpectedPage(SyncReply.Inspected page, ReplicaProgress progress) {
        return page.partition() == progress.partitions.getFirst()
                && page.nextSegment() > progress.segment
                && page.nextSegment() <= MerkleTree.SEGMENTS;
    }

    private void recordPage(NodeId from, ReplicaProgress progress, SyncReply.Inspected page) {
        AuditFindings.PartitionFindings findings = context.findings().forPartition(page.partition());
        findings.addRowsRead(page.rows(), page.bytes());
        page.flaws().forEach(flaw -> findings.addFlaw(from, flaw));
        progress.segment = page.nextSegment();
        if (progress.segment == MerkleTree.SEGMENTS) {
            progress.segment = 0;
            progress.partitions.remove();
        }
    }

    @Override
    public boolean isDone() {
        return progressByReplica.isEmpty();
    }
}
