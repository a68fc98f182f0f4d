package io.murmur.backup.move;

import io.murmur.backup.archive.ReplyEntry;
import io.murmur.backup.export.Layout;
import io.murmur.backup.load.BulkCommand;
import io.murmur.backup.load.Fence;
import io.murmur.backup.load.KeyLoader;
import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.load.TargetNamespace;
import io.murmur.backup.load.TargetSession;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.engine.HiddenRows;
import io.murmur.engine.SpentIds;
import io.murmur.engine.StoredReply;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.transport.redis.Resp;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Copies what the groups of a source store beside its keys: the fences, and the ids of `KV.ONCE` ([SpentIds]). A
/// leaderless copy needs no ids, because it refuses `KV.ONCE`. Not thread-safe.
final class HiddenRowCopy implements AutoCloseable {

    /// The most rows that one request reads or writes.
    private static final int BATCH_ROWS = 256;

    private final long run;
    private final Layout.Namespace source;
    private final boolean isTargetLeaderless;
    private final TargetSession visible;
    private final BulkCommand unfence;
    private final KeyLoader fences;
    private final KeyCheck check;

    /// The ids that have yet to be sent, by their row.
    private final Map<Key, StoredReply> spent = new LinkedHashMap<>();

    private boolean hasFences;

    /// @param cluster the cluster as clients see it
    HiddenRowCopy(TargetCluster cluster, TargetNamespace target, long run, Layout.Namespace source, KeyCheck check) {
        TargetCluster copy = cluster.withHiddenCopy(target, run);
        this.run = run;
        this.source = source;
        this.isTargetLeaderless = target.isLeaderless();
        this.visible = cluster.session();
        this.unfence = new BulkCommand(copy, "KV.UNFENCE");
        this.fences = KeyLoader.forFences(copy);
        this.check = check;
    }

    /// Returns the key that an entry of [Fence#toEntry] protects. A Raft group lists it under its hidden row.
    static Key keyOfFence(DumpedKey entry) {
        return HiddenKeys.isHidden(entry.key()) ? HiddenKeys.keyOfFence(entry.key()) : entry.key();
    }

    void addFence(DumpedKey entry) throws CommandFailed, InterruptedException {
        addFence(new Fence(keyOfFence(entry), Fence.fromEntry(entry).token()));
    }

    private void addFence(Fence fence) throws CommandFailed, InterruptedException {
        check.checkFence(fence.key());
        if (!isTargetLeaderless) {
            hasFences = true;
            fences.add(fence.toEntry());
        }
    }

    void addReplies(DumpedKey entry) throws CommandFailed, InterruptedException {
        addReplies(ReplyEntry.fromEntry(entry).replies());
    }

    private void addReplies(List<StoredReply> replies) throws CommandFailed, InterruptedException {
        for (StoredReply reply : isTargetLeaderless ? List.<StoredReply>of() : replies) {
            StoredReply id = SpentIds.of(reply);
            spent.merge(id.row(), id, (one, other) -> one.number() > other.number() ? one : other);
            if (spent.size() == BATCH_ROWS) {
                sendIds();
            }
        }
    }

    private void sendIds() throws CommandFailed, InterruptedException {
        if (!spent.isEmpty()) {
            visible.sendOrThrow(0, "KV.MOVE", "SPEND", run, StoredReply.encode(List.copyOf(spent.values())));
            spent.clear();
        }
    }

    /// Waits until all added rows are written.
    void finish() throws CommandFailed, InterruptedException {
        sendIds();
        fences.finish().requireAccepted();
    }

    /// Copies the rows that may have changed. A Raft group notes their own names, and a Paxos group that of their key.
    ///
    /// @return whether any of the rows exists
    boolean copyAgain(List<Key> changed) throws CommandFailed, InterruptedException {
        List<Key> names = changed.stream()
                .filter(name -> source.isRaft()
                        ? HiddenKeys.isHidden(name)
                        : !source.groups().isEmpty())
                .filter(name -> !isTargetLeaderless || fencedKeyOf(name) != null)
                .toList();
        boolean anyExists = false;
        for (int from = 0; from < names.size(); from += BATCH_ROWS) {
            anyExists |= copyBatch(names.subList(from, Math.min(names.size(), from + BATCH_ROWS)));
        }
        return anyExists;
    }

    private boolean copyBatch(List<Key> names) throws CommandFailed, InterruptedException {
        Stream<Object> command =
                Stream.concat(Stream.of("KV.MOVE", "ROWS", run), names.stream().map(Key::bytes));
        List<Reply> replies = Resp.elements(visible.sendOrThrow(0, command.toArray()));
        if (hasFences) {
            // A client may have removed a fence, or have replaced it with a lower one.
            unfence.send(names.stream()
                    .flatMap(name -> Stream.ofNullable(fencedKeyOf(name)))
                    .toList());
        }
        boolean anyExists = false;
        for (int i = 0; i < names.size(); i++) {
            HiddenRows rows = HiddenRows.of((Reply.Bulk) replies.get(i));
            Key key = fencedKeyOf(names.get(i));
            if (key != null && rows.fence() > 0) {
                addFence(new Fence(key, rows.fence()));
            }
            addReplies(rows.replies());
            anyExists |= (key != null && rows.fence() > 0) || !rows.replies().isEmpty();
        }
        finish();
        return anyExists;
    }

    /// Returns null if the name is that of a reply.
    private static @Nullable Key fencedKeyOf(Key name) {
        if (!HiddenKeys.isHidden(name)) {
            return name;
        }
        Key row = HiddenKeys.rowOfForeign(name);
        return row.isInAnyOf(HiddenKeys.FENCE_DATABASES) ? HiddenKeys.keyOfFence(row) : null;
    }

    @Override
    public void close() {
        fences.close();
        unfence.close();
        visible.close();
    }
}
