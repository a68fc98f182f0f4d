package io.murmur.backup.restore;

import io.murmur.backup.archive.ClusterState;
import io.murmur.backup.archive.KeyReader;
import io.murmur.backup.archive.Manifest;
import io.murmur.backup.archive.ReplyEntry;
import io.murmur.backup.export.Layout;
import io.murmur.backup.load.KeyNames;
import io.murmur.backup.load.LibraryLoader;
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
import io.murmur.tool.ExitCode;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Restores the replies that `KV.ONCE` keeps, so that a client's retry does not execute its command again.
///
/// A reply goes to the group that now has the key of its command. The key of a reply from `raft` is unknown. That reply
/// is restored only if one Raft group has all the slots of its former group, because a copy for each group could
/// exceed the data many times.
///
/// Replies are omitted with a warning if a node runs an earlier release, if the user lacks the permission, if they
/// are too large, or if their namespace has another protocol or more groups. Any other obstacle fails the restore. Not
/// thread-safe.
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

    /// The number of replies for each expected reason to omit them.
    private final Map<String, Long> omittedCounts = new LinkedHashMap<>();

    private long refusedCount;
    private String firstRefusal = "";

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
        Reply layout = layoutIfPermitted();
        for (ClusterState.Namespace source : selectedKeys.namespaces()) {
            String name = cluster.namespaceOf(
                            Key.inDatabase(0, Selection.prefixOf(source.name()).bytes()))
                    .name();
            KeyReader reader = selectedKeys.archive().read(selectedKeys.backup(), Manifest.repliesName(source.name()));
            Layout.Namespace target = layout instanceof Reply.Failure ? null : namespaceIn(layout, name);
            for (DumpedKey stored = reader.next(); stored != null; stored = reader.next()) {
                if (stored.expiresAt() <= cluster.nowMillis()) {
                    continue;
                }
                ReplyEntry entry = ReplyEntry.fromEntry(stored);
                if (layout instanceof Reply.Failure failure) {
                    recordError(failure, entry.replies().size());
                } else if (target == null) {
                    refuse(
                            "a plan has removed the namespace " + name,
                            entry.replies().size());
                } else {
                    add(entry, target);
                }
            }
        }
        send();
        if (restoredCount > 0) {
            out.println("Restored replies of KV.ONCE: " + restoredCount + ".");
        }
        omittedCounts.forEach(
                (cause, count) -> out.println("Warning: replies of KV.ONCE that this cluster cannot take: " + count
                        + ". A retry of such a command executes again. Cause: " + cause + "."));
    }

    /// Throws if [#run] has met an unexpected error. The caller restores the keys first, because they matter more.
    void failIfRefused() throws CommandFailed {
        if (refusedCount > 0) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "the restore is incomplete: the cluster has refused replies of KV.ONCE: " + refusedCount
                            + ". A retry of such a command executes again. The first error was: " + firstRefusal);
        }
    }

    /// Returns the reply to `KV.BACKUP LAYOUT`, or the error if the user may not restore replies. Earlier releases did
    /// not need that permission.
    private Reply layoutIfPermitted() throws CommandFailed, InterruptedException {
        // No group has this number, so a permitted request gets another error.
        return session.sendOptional("KV.BACKUP", "REPLIES", -1, "", "") instanceof Reply.Failure failure
                        && failure.code().equals("NOPERM")
                ? failure
                : session.sendOptional("KV.BACKUP", "LAYOUT");
    }

    private static Layout.@Nullable Namespace namespaceIn(Reply layout, String name) {
        return Layout.parse(layout).namespaces().stream()
                .filter(namespace -> namespace.name().equals(name))
                .findAny()
                .orElse(null);
    }

    private void add(ReplyEntry entry, Layout.Namespace target) throws CommandFailed, InterruptedException {
        if (target.groups().isEmpty() || !(entry.knowsKey() || target.isRaft())) {
            omit(
                    "the namespace " + target.name() + " now has the protocol " + target.setting("protocol"),
                    entry.replies().size());
            return;
        }
        int slotsPerGroup = SlotHash.SLOTS / target.groups().size();
        if (entry.slots() > slotsPerGroup) {
            omit(
                    "the namespace " + target.name() + " now has more groups",
                    entry.replies().size());
            return;
        }
        long group = target.groups().get(entry.firstSlot() / slotsPerGroup);
        Value key = entry.knowsKey() ? Value.ofOwned(entry.key().bytes()) : Value.EMPTY;
        for (StoredReply reply : entry.replies()) {
            int bytes = StoredReply.encode(List.of(reply)).length;
            if (bytes > cluster.valueBytesMax()) {
                omit("the reply exceeds murmur.redis.value-bytes-max", 1);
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

    private void send() throws CommandFailed, InterruptedException {
        List<TargetSession.Result> results =
                session.sendAll(batch.stream().map(Delivery::toCommand).toList());
        for (int i = 0; i < results.size(); i++) {
            if (results.get(i).reply() instanceof Reply.Failure failure) {
                recordError(failure, batch.get(i).replies().size());
            } else {
                restoredCount += batch.get(i).replies().size();
            }
        }
        batch.clear();
        batchBytes = 0;
    }

    private void recordError(Reply.Failure failure, long count) {
        String text = KeyNames.maskControlCharacters(failure.text());
        if (failure.code().equals("NOPERM")) {
            omit("the user lacks a permission (" + text + ")", count);
        } else if (LibraryLoader.isBeforeUpgrade(failure)) {
            omit("a node runs an earlier release", count);
        } else {
            refuse(text, count);
        }
    }

    private void omit(String cause, long count) {
        omittedCounts.merge(cause, count, Long::sum);
    }

    private void refuse(String error, long count) {
        firstRefusal = refusedCount == 0 ? error : firstRefusal;
        refusedCount += count;
    }
}
