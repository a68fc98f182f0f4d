package io.murmur.backup.changes;

import io.murmur.backup.archive.PackedEntries;
import io.murmur.backup.load.TargetSession;
import io.murmur.engine.feed.FeedStatus;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.transport.redis.Resp;
import java.util.List;

/// Reads the change feeds of a running cluster through a session. Not thread-safe.
public final class LiveFeed implements FeedSource {

    private static final int PAGE_ENTRIES_MAX = 16_000;
    private static final long PAGE_BYTES = 2 << 20;

    private final TargetSession session;
    private int pageEntries = 64;

    public LiveFeed(TargetSession session) {
        this.session = session;
    }

    @Override
    public List<FeedStatus> streamsOf(String namespace) throws CommandFailed, InterruptedException {
        Reply reply = session.send(0, "KV.CHANGES", namespace);
        if (reply instanceof Reply.Failure failure
                && !List.of("NOFEED", "NOTSUPPORTED").contains(failure.code())
                && !failure.message().contains("no such namespace")) {
            throw new CommandFailed(
                    ExitCode.FAILURE, "the change feed of " + namespace + " cannot be read: " + failure.text());
        }
        return Resp.elements(reply).stream().map(FeedStatus::of).toList();
    }

    @Override
    public Value entriesAfter(String stream, String position) throws CommandFailed, InterruptedException {
        Reply reply = session.send(0, "XREAD", "PACKED", "COUNT", pageEntries, "STREAMS", stream, position);
        // Nodes of version 0.7.0 refuse a large page instead of shortening it.
        while (reply instanceof Reply.Failure failure && failure.code().equals("TOOLARGE") && pageEntries > 1) {
            pageEntries = Math.max(1, pageEntries / 8);
            reply = session.send(0, "XREAD", "PACKED", "COUNT", pageEntries, "STREAMS", stream, position);
        }
        if (reply instanceof Reply.Failure failure
                && !List.of("TRIMMED", "NOFEED").contains(failure.code())) {
            throw new CommandFailed(ExitCode.FAILURE, "the stream " + stream + " cannot be read: " + failure.text());
        } else if (Resp.elements(reply).isEmpty()) {
            return Value.EMPTY;
        }
        Reply entries = Resp.elements(Resp.elements(reply).getFirst()).getLast();
        Value packed = Value.ofOwned(((Reply.Bulk) entries).bytes());
        long count = 0;
        for (PackedEntries all = new PackedEntries(packed); all.next(); ) {
            count++;
        }
        pageEntries = Math.clamp(PAGE_BYTES * count / Math.max(1, packed.length()), 1, PAGE_ENTRIES_MAX);
        return packed;
    }
}
