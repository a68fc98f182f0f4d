package io.murmur.backup.changes;

import io.murmur.backup.archive.FeedPage;
import io.murmur.backup.archive.FeedPosition;
import io.murmur.backup.load.TargetSession;
import io.murmur.engine.feed.FeedStatus;
import io.murmur.engine.stream.FeedEntry;
import io.murmur.engine.stream.FeedStream;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.transport.redis.Resp;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// Reads the change feeds of a running cluster. Not thread-safe.
public final class LiveFeed {

    private static final int PAGE_ENTRIES_MAX = 16_000;
    private static final long PAGE_BYTES = 4 << 20;

    private final TargetSession session;
    private int pageEntries = 64;

    public LiveFeed(TargetSession session) {
        this.session = session;
    }

    /// Returns the streams of these namespaces by name. A namespace without a feed has none.
    public SortedMap<String, FeedStatus> streamsOf(Collection<String> namespaces)
            throws CommandFailed, InterruptedException {
        SortedMap<String, FeedStatus> streams = new TreeMap<>();
        for (String namespace : namespaces) {
            Reply reply = session.send(0, "KV.CHANGES", namespace);
            if (reply instanceof Reply.Failure failure && !failure.code().equals("NOFEED")) {
                throw new CommandFailed(
                        ExitCode.FAILURE, "the change feed of " + namespace + " cannot be read: " + failure.text());
            }
            Resp.elements(reply).stream().map(FeedStatus::of).forEach(status -> streams.put(status.stream(), status));
        }
        return streams;
    }

    /// Returns the entries of a stream that follow `from`, but none after the last position in `status`.
    ///
    /// @param earlierMillis the time up to which the stream was known to be complete at `from`, or 0
    public FeedPage read(FeedStatus status, String from, long earlierMillis)
            throws FeedGap, CommandFailed, InterruptedException {
        if (FeedPosition.ORDER.compare(from, status.last()) > 0) {
            throw new FeedGap("the stream " + status.stream() + " has gone back");
        }
        List<FeedPage.Entry> entries = from.equals(status.last()) ? List.of() : entriesAfter(status, from);
        for (FeedPage.Entry entry : entries) {
            long millis = FeedEntry.millisIn(entry.stored().bytes());
            if (millis <= earlierMillis || millis > status.nowMillis()) {
                throw new FeedGap("the time of the cluster has gone back");
            }
        }
        String to = entries.isEmpty() ? from : entries.getLast().id();
        return new FeedPage(
                status.stream(),
                from,
                to,
                to.equals(status.last()) ? Math.max(earlierMillis, status.completeMillis()) : earlierMillis,
                entries);
    }

    private List<FeedPage.Entry> entriesAfter(FeedStatus status, String from)
            throws FeedGap, CommandFailed, InterruptedException {
        Reply reply = session.send(0, "XREAD", "PACKED", "COUNT", pageEntries, "STREAMS", status.stream(), from);
        while (reply instanceof Reply.Failure failure && failure.code().equals("TOOLARGE") && pageEntries > 1) {
            pageEntries = Math.max(1, pageEntries / 8);
            reply = session.send(0, "XREAD", "PACKED", "COUNT", pageEntries, "STREAMS", status.stream(), from);
        }
        if (reply instanceof Reply.Failure failure && !failure.code().equals("TRIMMED")) {
            throw new CommandFailed(
                    ExitCode.FAILURE, "the stream " + status.stream() + " cannot be read: " + failure.text());
        }
        List<FeedPage.Entry> entries = new ArrayList<>();
        for (Reply stream : Resp.elements(reply)) {
            FeedStream.unpack(
                    ((Reply.Bulk) Resp.elements(stream).getLast()).bytes(),
                    (id, stored) -> entries.add(new FeedPage.Entry(id, Value.ofOwned(stored))));
        }
        if (entries.isEmpty()) {
            throw new FeedGap("the stream " + status.stream() + " no longer has the changes after " + from
                    + ". It was trimmed (changes, changes-max), or began anew");
        }
        long bytes = entries.stream().mapToLong(FeedPage.Entry::bytes).sum();
        pageEntries = Math.clamp(PAGE_BYTES * entries.size() / bytes, 1, PAGE_ENTRIES_MAX);
        while (!entries.isEmpty()
                && FeedPosition.ORDER.compare(entries.getLast().id(), status.last()) > 0) {
            entries.removeLast();
        }
        return entries;
    }
}
