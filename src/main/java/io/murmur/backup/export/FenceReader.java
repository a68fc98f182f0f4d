package io.murmur.backup.export;

import io.murmur.backup.load.Fence;
import io.murmur.bytes.BytesReader;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Pages;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the fences and the token counters for a backup. A [Fence] is the highest fencing token that a key has seen.
/// Not thread-safe.
///
/// Fences are read together with the keys or after them. This guarantees that no value in the backup was written with
/// a higher token than the key's fence in the backup.
final class FenceReader {

    private final BackupCalls calls;
    private final ReadThrottle throttle;
    private final KeySink sink;
    private final ReplyReader replyReader;
    private long highestFence;

    /// @param sink receives each fence in the form of [Fence#toEntry]
    /// @param replyReader reads the replies of `KV.ONCE`, which are stored beside the fences
    FenceReader(BackupCalls calls, ReadThrottle throttle, KeySink sink, ReplyReader replyReader) {
        this.replyReader = replyReader;
        this.calls = calls;
        this.throttle = throttle;
        this.sink = sink;
    }

    /// Fetches the fences or replies of one group, page by page.
    interface PageSource {

        /// Returns the page that follows the key `previousKey`, or the first page if `previousKey` is null.
        Reply page(byte @Nullable [] previousKey) throws CommandFailed, InterruptedException;
    }

    ReplyReader replyReader() {
        return replyReader;
    }

    long highestFence() {
        return highestFence;
    }

    /// Reads the fences of a Raft group from its consistent cut. Each fence is stored under the name of its hidden
    /// row, because the fences arrive in the order of those names.
    void readRaftFences(Layout.Namespace namespace, int part, PageSource pageSource)
            throws IOException, CommandFailed, InterruptedException {
        sink.beginPart(namespace.name(), part);
        for (Reply page = pageSource.page(null); page instanceof Reply.Array(var fields); ) {
            BytesReader in = new BytesReader(BackupCalls.bytesOf(fields.get(1)));
            while (!in.isAtEnd()) {
                add(new Fence(Key.ofOwned(in.bytes()), Pages.decodeCounter(Item.readFrom(in))));
            }
            // The keys of this part are already read, so the progress line shows the part as complete.
            throttle.beforePage(namespace.name(), part + 1, namespace.groups().size(), 0);
            page = pageSource.page(BackupCalls.bytesOf(fields.getFirst()));
        }
        sink.endPart();
    }

    /// Reads the fences of all groups of a `paxos` namespace. Returns the last token that any of the groups has
    /// issued.
    long readPaxosFences(Layout.Namespace namespace) throws IOException, CommandFailed, InterruptedException {
        long lastIssued = 0;
        for (int part = 0; part < namespace.groups().size(); part++) {
            sink.beginPart(namespace.name(), part);
            lastIssued = Math.max(
                    lastIssued, scanPaxosGroup(namespace, namespace.groups().get(part), true));
            sink.endPart();
        }
        return lastIssued;
    }

    /// Returns the last token that a namespace has issued so far.
    long lastToken(Layout.Namespace namespace) throws IOException, CommandFailed, InterruptedException {
        long lastIssued = 0;
        for (long group : namespace.groups()) {
            lastIssued = Math.max(
                    lastIssued,
                    namespace.isRaft()
                            ? Resp.number(calls.send("TOKEN", group), 0)
                            : scanPaxosGroup(namespace, group, false));
        }
        return lastIssued;
    }

    /// Pages through a Paxos group, and returns the last token that the group has issued.
    ///
    /// @param passesFencesToSink whether to pass the fences to the sink
    private long scanPaxosGroup(Layout.Namespace namespace, long group, boolean passesFencesToSink)
            throws IOException, CommandFailed, InterruptedException {
        // A page consists of its last key (nil at the end), the last issued token, and the fences.
        List<Reply> page = Resp.elements(calls.send("FENCES", group));
        long lastIssued = Resp.number(page.get(1), 0);
        while (page.getFirst() instanceof Reply.Bulk previousKey) {
            for (Reply fence : passesFencesToSink ? Resp.elements(page.get(2)) : List.<Reply>of()) {
                List<Reply> fields = Resp.elements(fence);
                add(new Fence(Key.ofOwned(BackupCalls.bytesOf(fields.getFirst())), Resp.number(fields.getLast(), 0)));
            }
            // Part 1 of 1 shows as 100 %, because the keys of the namespace are already read.
            throttle.beforePage(namespace.name(), 1, 1, 0);
            page = Resp.elements(calls.send("FENCES", group, previousKey.bytes()));
            lastIssued = Math.max(lastIssued, Resp.number(page.get(1), 0));
        }
        return lastIssued;
    }

    private void add(Fence fence) throws IOException, CommandFailed, InterruptedException {
        highestFence = Math.max(highestFence, fence.token());
        DumpedKey entry = fence.toEntry();
        throttle.charge(entry);
        sink.add(entry);
    }
}
