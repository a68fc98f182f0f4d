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
    private final TreeMap<NodeId, Reader> readers = new TreeMap<>();

    /// The progress of one replica.
    private static final class Reader {
        private final ArrayDeque<Integer> partitions = new ArrayDeque<>();
        private int segment;
        private boolean isAsked;
    }

    RowReadCheck(Context context) {
        this.context = context;
        for (AuditFindings.PartitionFindings each : context.findings().cases()) {
            for (NodeId replica : context.findings().replicasOf(each.partition())) {
                readers.computeIfAbsent(replica, _ -> new Reader()).partitions.add(each.partition());
            }
        }
    }

    @Override
    public void begin(Now now, Outputs<?> out) {
        tick(now, out);
    }

    @Override
    public void tick(Now now, Outputs<?> out) {
        readers.entrySet().removeIf(entry -> isOver(entry.getKey(), entry.getValue()));
        readers.forEach((node, reader) -> {
            if (!reader.isAsked) {
                ask(node, reader, now, out);
            }
        });
    }

    private boolean isOver(NodeId node, Reader reader) {
        if (!context.isResponsive(node)) {
            // This clears the replica's remaining partitions, so the replica counts as finished.
            leaveUnread(reader);
        }
        return reader.partitions.isEmpty();
    }

    private void leaveUnread(Reader reader) {
        reader.partitions.forEach(partition -> context.findings().of(partition).leaveUnread());
        reader.partitions.clear();
    }

    /// Marks all unfinished partitions as not fully read, because the deadline has passed.
    void breakOff() {
        readers.values().forEach(this::leaveUnread);
    }

    private void ask(NodeId node, Reader reader, Now now, Outputs<?> out) {
        reader.isAsked = true;
        int partition = reader.partitions.getFirst();
        int bytes = context.settings().pageBytes();
        context.requests()
                .ask(
                        node,
                        correlation -> new SyncRequest.Inspect(correlation, partition, reader.segment, bytes),
                        now,
                        out);
    }

    @Override
    public void answered(NodeId from, SyncReply reply, Now now, Outputs<?> out) {
        Reader reader = readers.get(from);
        if (reader == null) {
            return;
        }
        reader.isAsked = false;
        if (reply instanceof SyncReply.Inspected page && isWanted(page, reader)) {
            take(from, reader, page);
        } else {
            leaveUnread(reader);
        }
        tick(now, out);
    }

    /// Returns whether `page` is for the current partition and makes progress. A page without progress would be
    /// requested forever.
    private static boolean isWanted(SyncReply.Inspected page, Reader reader) {
        return page.partition() == reader.partitions.getFirst()
                && page.nextSegment() > reader.segment
                && page.nextSegment() <= MerkleTree.SEGMENTS;
    }

    private void take(NodeId from, Reader reader, SyncReply.Inspected page) {
        AuditFindings.PartitionFindings found = context.findings().of(page.partition());
        found.read(page.rows(), page.bytes());
        page.flaws().forEach(flaw -> found.add(from, flaw));
        reader.segment = page.nextSegment();
        if (reader.segment == MerkleTree.SEGMENTS) {
            reader.segment = 0;
            reader.partitions.remove();
        }
    }

    @Override
    public boolean isDone() {
        return readers.isEmpty();
    }
}
