package io.murmur.backup.export;

import io.murmur.backup.load.Fence;
import io.murmur.bytes.BytesReader;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Pages;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.redis.Words;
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
    private long highestFence;

    /// @param sink receives each fence in the form of [Fence#asEntry]
    FenceReader(BackupCalls calls, ReadThrottle throttle, KeySink sink) {
        this.calls = calls;
        this.throttle = throttle;
        this.sink = sink;
    }

    /// Fetches the fences of one group, page by page.
    interface PageSource {

        /// Returns the page that follows the key `after`, or the first page if `after` is null.
        Reply page(byte @Nullable [] after) throws CommandFailed, InterruptedException;
    }

    long highestFence() {
        return highestFence;
    }

    /// Reads the fences of a Raft group from its consistent cut. Each fence is stored under the name of its hidden
    /// row, because the fences arrive in the order of those names.
    void readRaft(Layout.Namespace space, int part, PageSource cut)
            throws IOException, CommandFailed, InterruptedException {
        sink.beginPart(space.name(), part);
        for (Reply page = cut.page(null); page instanceof Reply.Array(var fields); ) {
            BytesReader in = new BytesReader(BackupCalls.bytesOf(fields.get(1)));
            while (!in.isAtEnd()) {
                add(new Fence(Key.ofOwned(in.bytes()), Pages.numberIn(Item.readFrom(in))));
            }
            // The keys of this part are already read, so the progress line shows the part as complete.
            throttle.beforePage(space.name(), part + 1, space.groups().size(), 0);
            page = cut.page(BackupCalls.bytesOf(fields.getFirst()));
        }
        sink.endPart();
    }

    /// Reads the fences of all groups of a `paxos` namespace. Returns the last token that any of the groups has
    /// issued.
    long readPaxos(Layout.Namespace space) throws IOException, CommandFailed, InterruptedException {
        long last = 0;
        for (int part = 0; part < space.groups().size(); part++) {
            sink.beginPart(space.name(), part);
            last = Math.max(last, scanPaxosGroup(space, space.groups().get(part), true));
            sink.endPart();
        }
        return last;
    }

    /// Returns the last token that a namespace has issued so far.
    long lastToken(Layout.Namespace space) throws IOException, CommandFailed, InterruptedException {
        long last = 0;
        for (long group : space.groups()) {
            last = Math.max(
                    last,
                    space.isRaft() ? Words.number(calls.send("TOKEN", group), 0) : scanPaxosGroup(space, group, false));
        }
        return last;
    }

    /// Pages through a Paxos group, and returns the last token that the group has issued.
    ///
    /// @param keepsFences whether to pass the fences to the sink
    private long scanPaxosGroup(Layout.Namespace space, long group, boolean keepsFences)
            throws IOException, CommandFailed, InterruptedException {
        // A page consists of its last key (nil at the end), the last issued token, and the fences.
        List<Reply> page = Words.elements(calls.send("FENCES", group));
        long last = Words.number(page.get(1), 0);
        while (page.getFirst() instanceof Reply.Bulk after) {
            for (Reply fence : keepsFences ? Words.elements(page.get(2)) : List.<Reply>of()) {
                List<Reply> fields = Words.elements(fence);
                add(new Fence(Key.ofOwned(BackupCalls.bytesOf(fields.getFirst())), Words.number(fields.getLast(), 0)));
            }
            // Part 1 of 1 shows as 100 %, because the keys of the namespace are already read.
            throttle.beforePage(space.name(), 1, 1, 0);
            page = Words.elements(calls.send("FENCES", group, after.bytes()));
            last = Math.max(last, Words.number(page.get(1), 0));
        }
        return last;
    }

    private void add(Fence fence) throws IOException {
        highestFence = Math.max(highestFence, fence.token());
        DumpedKey entry = fence.asEntry();
        throttle.charge(entry);
        sink.add(entry);
    }
}
