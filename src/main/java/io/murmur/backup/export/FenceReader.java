package io.murmur.backup.export;

import io.murmur.bytes.BytesReader;
import io.murmur.tool.CommandFailed;
import io.murmur.backup.load.Fence;
import io.murmur.tool.redis.Words;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Pages;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the fences and the counters of tokens for a backup. Not thread-safe.
///
/// Fences are read with the keys or after them, so that no key has a value from a later holder than its fence shows.
final class FenceReader {

    private final BackupCalls calls;
    private final Pace pace;
    private final KeySink sink;
    private long highestFence;

    /// @param sink gets each fence as [Fence#asEntry]
    FenceReader(BackupCalls calls, Pace pace, KeySink sink) {
        this.calls = calls;
        this.pace = pace;
        this.sink = sink;
    }

    /// The pages of one group.
    interface PageSource {

        /// The page behind a key, or the first one for null.
        Reply page(byte @Nullable [] after) throws CommandFailed, InterruptedException;
    }

    long highestFence() {
        return highestFence;
    }

    /// Reads a group from its cut. The fences keep the names of their hidden rows, since they come in that order.
    void readRaft(Layout.Space space, int part, PageSource cut)
            throws IOException, CommandFailed, InterruptedException {
        sink.beginPart(space.name(), part);
        for (Reply page = cut.page(null); page instanceof Reply.Listing(var fields); ) {
            BytesReader in = new BytesReader(BackupCalls.bytesOf(fields.get(1)));
            while (!in.isAtEnd()) {
                add(new Fence(Key.ofOwned(in.bytes()), Pages.numberIn(Item.readFrom(in))));
            }
            pace.beforePage(space.name(), part + 1, space.groups().size(), 0);
            page = cut.page(BackupCalls.bytesOf(fields.getFirst()));
        }
        sink.endPart();
    }

    /// Reads all groups, and returns the last token that any of them has issued.
    long readPaxos(Layout.Space space) throws IOException, CommandFailed, InterruptedException {
        long last = 0;
        for (int part = 0; part < space.groups().size(); part++) {
            sink.beginPart(space.name(), part);
            last = Math.max(last, walk(space, space.groups().get(part), true));
            sink.endPart();
        }
        return last;
    }

    /// The last token that a namespace has issued by now.
    long lastToken(Layout.Space space) throws IOException, CommandFailed, InterruptedException {
        long last = 0;
        for (long group : space.groups()) {
            last = Math.max(
                    last, space.isRaft() ? Words.number(calls.send("TOKEN", group), 0) : walk(space, group, false));
        }
        return last;
    }

    private long walk(Layout.Space space, long group, boolean keepsFences)
            throws IOException, CommandFailed, InterruptedException {
        List<Reply> page = Words.elements(calls.send("FENCES", group));
        long last = Words.number(page.get(1), 0);
        while (page.getFirst() instanceof Reply.Bulk after) {
            for (Reply fence : keepsFences ? Words.elements(page.get(2)) : List.<Reply>of()) {
                List<Reply> fields = Words.elements(fence);
                add(new Fence(Key.ofOwned(BackupCalls.bytesOf(fields.getFirst())), Words.number(fields.getLast(), 0)));
            }
            pace.beforePage(space.name(), 1, 1, 0);
            page = Words.elements(calls.send("FENCES", group, after.bytes()));
            last = Math.max(last, Words.number(page.get(1), 0));
        }
        return last;
    }

    private void add(Fence fence) throws IOException {
        highestFence = Math.max(highestFence, fence.token());
        DumpedKey entry = fence.asEntry();
        pace.charge(entry);
        sink.add(entry);
    }
}
