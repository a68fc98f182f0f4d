package io.murmur.backup.export;

import io.murmur.backup.archive.ReplyEntry;
import io.murmur.bytes.BytesReader;
import io.murmur.bytes.SlotHash;
import io.murmur.consensus.group.message.CutStep;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.engine.StoredReply;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.util.List;

/// Reads the replies that `KV.ONCE` keeps, so that a retry after a restore does not execute its command again. Not
/// thread-safe.
///
/// Replies are read together with the keys or after them. So the backup has the reply of every command whose effect it
/// has. In `paxos`, it can also have the reply of a command that ran after its key was read.
final class ReplyReader {

    /// The position of the replies in a page of `KV.BACKUP FENCES`.
    private static final int REPLIES_INDEX = 3;

    private final BackupCalls calls;
    private final ReadThrottle throttle;
    private final KeySink sink;
    private boolean isComplete = true;

    /// @param sink receives the replies in the form of [ReplyEntry#toEntry]
    ReplyReader(BackupCalls calls, ReadThrottle throttle, KeySink sink) {
        this.calls = calls;
        this.throttle = throttle;
        this.sink = sink;
    }

    /// Returns false if a node of an earlier release could not list the replies of a group.
    boolean isComplete() {
        return isComplete;
    }

    /// Reads the replies of a Raft group from its consistent cut.
    ///
    /// @param pageSource fetches the pages after the first
    void readRaft(Layout.Namespace namespace, int part, String cutId, FenceReader.PageSource pageSource)
            throws IOException, CommandFailed, InterruptedException {
        int slots = SlotHash.SLOTS / namespace.groups().size();
        Reply first = calls.sendIfSupported("CUT", namespace.groups().get(part), CutStep.REPLIES, cutId);
        isComplete &= first != null;
        sink.beginPart(namespace.name(), part);
        Reply page = first == null ? Replies.NULL : Resp.elements(first).getFirst();
        while (page instanceof Reply.Array(var fields)) {
            BytesReader in = new BytesReader(BackupCalls.bytesOf(fields.get(1)));
            while (!in.isAtEnd()) {
                StoredReply reply = StoredReply.of(Key.ofOwned(in.bytes()), Item.readFrom(in));
                add(new ReplyEntry(reply.row(), part * slots, slots, List.of(reply)));
            }
            throttle.beforePage(namespace.name(), part + 1, namespace.groups().size(), 0);
            page = pageSource.page(BackupCalls.bytesOf(fields.getFirst()));
        }
        sink.endPart();
    }

    /// Reads the replies of a Paxos group.
    void readPaxos(Layout.Namespace namespace, int part) throws IOException, CommandFailed, InterruptedException {
        long group = namespace.groups().get(part);
        sink.beginPart(namespace.name(), part);
        List<Reply> page = Resp.elements(calls.send("FENCES", group));
        while (page.getFirst() instanceof Reply.Bulk previousKey) {
            isComplete &= page.size() > REPLIES_INDEX;
            for (Reply register : repliesIn(page)) {
                List<Reply> fields = Resp.elements(register);
                Key key = Key.ofOwned(BackupCalls.bytesOf(fields.getFirst()));
                add(new ReplyEntry(key, key.slot(), 1, StoredReply.decode(BackupCalls.bytesOf(fields.getLast()))));
            }
            throttle.beforePage(namespace.name(), 1, 1, 0);
            page = Resp.elements(calls.send("FENCES", group, previousKey.bytes()));
        }
        sink.endPart();
    }

    /// Returns whether a page of `KV.BACKUP FENCES` shows that its keys have no replies.
    static boolean lacksReplies(List<Reply> page) {
        return page.size() > REPLIES_INDEX && repliesIn(page).isEmpty();
    }

    private static List<Reply> repliesIn(List<Reply> page) {
        return page.size() > REPLIES_INDEX ? Resp.elements(page.get(REPLIES_INDEX)) : List.of();
    }

    private void add(ReplyEntry replies) throws IOException {
        DumpedKey entry = replies.toEntry();
        throttle.charge(entry);
        sink.add(entry);
    }
}
