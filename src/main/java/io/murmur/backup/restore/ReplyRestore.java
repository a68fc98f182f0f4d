package io.murmur.backup.restore;

import io.murmur.backup.archive.ClusterState;
import io.murmur.backup.archive.KeyReader;
import io.murmur.backup.archive.Manifest;
import io.murmur.backup.archive.ReplyEntry;
import io.murmur.backup.export.Layout;
import io.murmur.backup.load.TargetCluster;
import io.murmur.backup.load.TargetCommand;
import io.murmur.backup.load.TargetSession;
import io.murmur.bytes.SlotHash;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.engine.StoredReply;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Restores the replies that `KV.ONCE` keeps, so that a client's retry does not execute its command again.
///
/// A reply goes to the group that now has the key of its command. The key of a reply from `raft` is unknown. That reply
/// is restored only if one Raft group has all the slots of its former group, because a copy for each group could
/// exceed the data many times. Not thread-safe.
final class ReplyRestore {

    private static final int COMMAND_BYTES = 16 << 10;
    private static final int BATCH_COMMANDS = 256;
    private static final int BATCH_BYTES = 4 << 20;

    /// The replies of one command.
    ///
    /// @param key the key with which a Paxos group keeps them; empty if it is unknown
    private record Delivery(long group, Value key, List<StoredReply> replies) {

        TargetCommand toCommand() {
            return new TargetCommand(0, Resp.request("KV.BACKUP", "REPLIES", group, key, StoredReply.encode(replies)));
        }
    }

    private final SelectedKeys selectedKeys;
    private final TargetCluster cluster;
    private final TargetSession session;
    private final List<Delivery> batch = new ArrayList<>();

    private long lastCommandBytes;
    private long batchBytes;
    private long restoredCount;
    private long omittedCount;

    ReplyRestore(SelectedKeys selectedKeys, TargetCluster cluster, TargetSession session) {
        this.selectedKeys = selectedKeys;
        this.cluster = cluster;
        this.session = session;
    }

    /// Writes the replies that have not expired, and prints their number. A reply cannot be matched with a selection
    /// of keys, and a command on a renamed key is another command, so such restores have none.
    void run(PrintWriter out) throws IOException, CommandFailed, InterruptedException {
        if (!selectedKeys.selection().keepsNamespaces()
                || !selectedKeys.backup().hasReplies()) {
            return;
        }
        List<Layout.Namespace> targets = writableNamespaces();
        for (ClusterState.Namespace source : selectedKeys.namespaces()) {
            String name = cluster.namespaceOf(
                            Key.inDatabase(0, Selection.prefixOf(source.name()).bytes()))
                    .name();
            restore(
                    source,
                    targets.stream()
                            .filter(target -> target.name().equals(name))
                            .findAny()
                            .orElse(null));
        }
        send();
        if (restoredCount > 0) {
            out.println("Restored replies of KV.ONCE: " + restoredCount + ".");
        }
        if (omittedCount > 0) {
            out.println("Warning: replies of KV.ONCE that this cluster cannot take: " + omittedCount + ". Their"
                    + " namespace has another protocol or more groups, the user lacks +kv.backup, or a node runs an"
                    + " earlier release. A retry of such a command executes again.");
        }
    }

    /// Returns no namespaces if the user may not restore replies. Earlier releases did not need that permission.
    private List<Layout.Namespace> writableNamespaces() throws CommandFailed, InterruptedException {
        // No group has this number, so a permitted request gets another error.
        boolean isForbidden = session.sendOptional("KV.BACKUP", "REPLIES", -1, "", "") instanceof Reply.Failure failure
                && failure.code().equals("NOPERM");
        return !isForbidden && session.sendOptional("KV.BACKUP", "LAYOUT") instanceof Reply.Array layout
                ? Layout.parse(layout).namespaces()
                : List.of();
    }

    private void restore(ClusterState.Namespace source, Layout.@Nullable Namespace target)
            throws IOException, CommandFailed, InterruptedException {
        KeyReader reader = selectedKeys.archive().read(selectedKeys.backup(), Manifest.repliesName(source.name()));
        for (DumpedKey stored = reader.next(); stored != null; stored = reader.next()) {
            if (stored.expiresAt() > cluster.nowMillis()) {
                add(ReplyEntry.fromEntry(stored), target);
            }
        }
    }

    private void add(ReplyEntry entry, Layout.@Nullable Namespace target) throws CommandFailed, InterruptedException {
        Long group = target == null ? null : groupOf(entry, target);
        Value key = entry.knowsKey() ? Value.ofOwned(entry.key().bytes()) : Value.EMPTY;
        for (StoredReply reply : entry.replies()) {
            int bytes = StoredReply.encode(List.of(reply)).length;
            if (group == null || bytes > cluster.valueBytesMax()) {
                omittedCount++;
            } else {
                deliveryFor(group, key, bytes).replies().add(reply);
                lastCommandBytes += bytes;
                batchBytes += bytes;
            }
        }
    }

    /// Returns the last command of the batch if a reply can join it, and otherwise adds a command.
    private Delivery deliveryFor(long group, Value key, int bytes) throws CommandFailed, InterruptedException {
        Delivery last = batch.isEmpty() ? null : batch.getLast();
        if (last != null
                && last.group() == group
                && last.key().equals(key)
                && lastCommandBytes + bytes <= COMMAND_BYTES) {
            return last;
        } else if (batch.size() == BATCH_COMMANDS || batchBytes >= BATCH_BYTES) {
            send();
        }
        lastCommandBytes = 0;
        batch.add(new Delivery(group, key, new ArrayList<>()));
        return batch.getLast();
    }

    /// Returns the group in which a retry looks for the replies, or null if that is unknown.
    private static @Nullable Long groupOf(ReplyEntry entry, Layout.Namespace target) {
        if (target.groups().isEmpty() || !(entry.knowsKey() || target.isRaft())) {
            return null;
        }
        int slots = SlotHash.SLOTS / target.groups().size();
        return entry.slots() <= slots ? target.groups().get(entry.firstSlot() / slots) : null;
    }

    private void send() throws CommandFailed, InterruptedException {
        List<TargetSession.Result> results =
                session.sendAll(batch.stream().map(Delivery::toCommand).toList());
        for (int i = 0; i < results.size(); i++) {
            if (results.get(i).reply() instanceof Reply.Failure) {
                omittedCount += batch.get(i).replies().size();
            } else {
                restoredCount += batch.get(i).replies().size();
            }
        }
        batch.clear();
        batchBytes = 0;
    }
}
