package io.murmur.backup.export;

import io.murmur.backup.archive.ReplyEntry;
import io.murmur.bytes.BytesReader;
import io.murmur.bytes.SlotHash;
import io.murmur.consensus.group.message.CutStep;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.engine.StoredReply;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.util.List;

/// Reads the replies that `KV.ONCE` keeps, so that a retry after a restore does not execute its command again. Not
/// thread-safe.
///
/// Replies are read from the same state as their keys. So the backup has the reply of a command exactly if it has the
/// effect.
final class ReplyReader {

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

    /// Reads the keys of a `paxos` namespace together with their replies.
    ///
    /// @return false if a node of an earlier release cannot do that. The caller must then read only the keys
    boolean readPaxos(Layout.Namespace namespace, KeySink keySink)
            throws IOException, CommandFailed, InterruptedException {
        keySink.mark();
        for (int part = 0; part < namespace.groups().size(); part++) {
            if (!readPaxosGroup(namespace, part, keySink)) {
                keySink.rewind();
                // The keys will be read at another time, so the replies that were read do not match them.
                for (int begun = 0; begun <= part; begun++) {
                    sink.beginPart(namespace.name(), begun);
                    sink.endPart();
                }
                isComplete = false;
                return false;
            }
        }
        return true;
    }

    private boolean readPaxosGroup(Layout.Namespace namespace, int part, KeySink keySink)
            throws IOException, CommandFailed, InterruptedException {
        long group = namespace.groups().get(part);
        keySink.beginPart(namespace.name(), part);
        sink.beginPart(namespace.name(), part);
        throttle.beforePage(namespace.name(), part, namespace.groups().size(), 0);
        for (Reply reply = calls.sendIfSupported("REGISTERS", group); reply != null; ) {
            List<Reply> page = Resp.elements(reply);
            for (Reply register : Resp.elements(page.getLast())) {
                addRegister(Resp.elements(register), keySink);
            }
            if (!(page.getFirst() instanceof Reply.Bulk lastKey)) {
                keySink.endPart();
                sink.endPart();
                return true;
            }
            long hash = Key.ofOwned(lastKey.bytes()).hash();
            throttle.beforePage(namespace.name(), part, namespace.groups().size(), hash);
            reply = calls.sendIfSupported("REGISTERS", group, lastKey.bytes());
        }
        return false;
    }

    /// The fields are the key, its expiry time (negative for none), its `DUMP` payload (nil if the key does not
    /// exist), and its replies.
    private void addRegister(List<Reply> fields, KeySink keySink)
            throws IOException, CommandFailed, InterruptedException {
        Key key = Key.ofOwned(BackupCalls.bytesOf(fields.get(0)));
        if (fields.get(2) instanceof Reply.Bulk payload) {
            long expiresAt = Resp.number(fields.get(1), -1);
            var dumped =
                    new DumpedKey(key, expiresAt < 0 ? DumpedKey.NEVER : expiresAt, Value.ofOwned(payload.bytes()));
            throttle.countKey(dumped);
            keySink.add(dumped);
        }
        List<StoredReply> replies = StoredReply.decode(BackupCalls.bytesOf(fields.get(3)));
        if (!replies.isEmpty()) {
            add(new ReplyEntry(key, key.slot(), 1, replies));
        }
    }

    private void add(ReplyEntry replies) throws IOException, CommandFailed, InterruptedException {
        DumpedKey entry = replies.toEntry();
        throttle.charge(entry);
        sink.add(entry);
    }
}
