package io.murmur.backup.changes;

import io.murmur.backup.archive.FeedPage;
import io.murmur.backup.archive.FeedPosition;
import io.murmur.engine.feed.FeedStatus;
import io.murmur.engine.keyspace.Cause;
import io.murmur.engine.lock.LockCommands;
import io.murmur.engine.stream.FeedEntry;
import io.murmur.resp.Request;
import io.murmur.tool.CommandFailed;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The entries of the change feeds after one backup, copied to a temporary file. Each stream is in order and without
/// gaps, and the transactions that the backup already has are left out. Not thread-safe.
final class Changes {

    interface Visitor {
        void visit(FeedPosition stream, FeedEntry entry) throws CommandFailed;
    }

    /// A flush, at its earliest marker.
    record Flush(String id, long millis) {}

    private final Path file;
    private final int databaseMask;
    private final SortedMap<String, FeedPosition> starts = new TreeMap<>();
    private final SortedMap<String, String> positions = new TreeMap<>();
    private final SortedMap<String, Long> completeMillis = new TreeMap<>();
    private final Map<String, Long> flushes = new LinkedHashMap<>();
    /// The id of the flush whose marker came last, for each stream.
    private final Map<String, String> flushByStream = new TreeMap<>();

    /// The time of the last deletion of each flush.
    private final Map<String, Long> flushEnds = new TreeMap<>();
    private final Map<String, Long> tokens = new TreeMap<>();

    Changes(List<FeedPosition> feeds, int databaseMask, Path file) throws IOException {
        this.databaseMask = databaseMask;
        this.file = Files.createFile(file);
        for (FeedPosition feed : feeds) {
            starts.put(feed.stream(), feed);
            positions.put(feed.stream(), feed.position());
            completeMillis.put(feed.stream(), 0L);
        }
    }

    /// Returns the time up to which no change is missing.
    long completeMillis() {
        return Collections.min(completeMillis.values());
    }

    /// Returns the last flush that has deleted a key of the selected databases, or null if there is none.
    @Nullable
    Flush lastFlush() {
        return flushes.entrySet().stream()
                .filter(flush -> flushEnds.containsKey(flush.getKey()))
                .max(Map.Entry.comparingByValue())
                .map(flush -> new Flush(flush.getKey(), flush.getValue()))
                .orElse(null);
    }

    /// Returns the start of the earliest flush that had begun at a time, and deleted keys after it. The start is 0 if
    /// that flush began before the backup.
    OptionalLong startOfFlushDuring(long millis) {
        return flushEnds.entrySet().stream()
                .filter(end -> millis < end.getValue())
                .mapToLong(end -> flushes.getOrDefault(end.getKey(), 0L))
                .filter(start -> start <= millis)
                .min();
    }

    /// Returns the highest fencing token of each namespace. Entries after the moment of the restore count too.
    Map<String, Long> tokens() {
        return tokens;
    }

    /// Adds the entries of pages that are not here yet. Pages of other streams are ignored.
    void add(List<FeedPage> pages) throws FeedGap, IOException {
        List<FeedPage> added = new ArrayList<>();
        FeedGap gap = null;
        for (FeedPage page : pages) {
            String position = positions.get(page.stream());
            if (position == null || FeedPosition.ORDER.compare(page.to(), position) < 0) {
                continue;
            }
            List<FeedPage.Entry> entries = page.entries();
            int known = (int) entries.stream()
                    .takeWhile(entry -> FeedPosition.ORDER.compare(entry.id(), position) <= 0)
                    .count();
            if (!position.equals(
                    known == 0 ? page.from() : entries.get(known - 1).id())) {
                gap = new FeedGap("the target lacks the changes of the stream " + page.stream() + " after " + position);
                break;
            }
            List<FeedPage.Entry> fresh = entries.subList(known, entries.size());
            fresh.forEach(entry ->
                    note(page.stream(), FeedEntry.ofStored(entry.stored().bytes())));
            added.add(new FeedPage(page.stream(), position, page.to(), page.completeMillis(), fresh));
            positions.put(page.stream(), page.to());
            completeMillis.merge(page.stream(), page.completeMillis(), Math::max);
        }
        byte[] bytes = FeedPage.encode(added);
        try (DataOutputStream out = new DataOutputStream(Files.newOutputStream(file, StandardOpenOption.APPEND))) {
            out.writeInt(bytes.length);
            out.write(bytes);
        }
        if (gap != null) {
            throw gap;
        }
    }

    private void note(String stream, FeedEntry entry) {
        String flush = entry.flush();
        Request command = entry.effect().command();
        if (flush != null) {
            flushes.merge(flush, entry.millis(), Math::min);
            flushByStream.put(stream, flush);
        } else if (entry.effect().cause() == Cause.FLUSHED
                && entry.effect().key().isInAnyOf(databaseMask)) {
            flushEnds.merge(flushByStream.getOrDefault(stream, ""), entry.millis(), Math::max);
        } else if (command.is(0, LockCommands.RAISE_TOKEN)) {
            tokens.merge(Objects.requireNonNull(starts.get(stream)).namespace(), command.number(1), Math::max);
        }
    }

    /// Adds what a running cluster has beyond the entries so far.
    void addFrom(LiveFeed feed) throws FeedGap, IOException, CommandFailed, InterruptedException {
        Map<String, FeedStatus> streams = feed.streamsOf(
                starts.values().stream().map(FeedPosition::namespace).distinct().toList());
        for (String stream : starts.keySet()) {
            FeedStatus status = streams.get(stream);
            if (status == null) {
                throw new FeedGap("the change feed " + stream + " was switched off");
            }
            do {
                add(List.of(feed.read(
                        status,
                        Objects.requireNonNull(positions.get(stream)),
                        Objects.requireNonNull(completeMillis.get(stream)))));
            } while (!status.last().equals(positions.get(stream)));
        }
    }

    void forEach(Visitor visitor) throws IOException, CommandFailed {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            for (long left = Files.size(file); left > 0; ) {
                byte[] bytes = in.readNBytes(in.readInt());
                left -= Integer.BYTES + bytes.length;
                for (FeedPage page : FeedPage.decode(bytes)) {
                    visit(page, visitor);
                }
            }
        }
    }

    private void visit(FeedPage page, Visitor visitor) throws CommandFailed {
        FeedPosition start = Objects.requireNonNull(starts.get(page.stream()));
        for (FeedPage.Entry next : page.entries()) {
            FeedEntry entry = FeedEntry.ofStored(next.stored().bytes());
            if (!start.included().contains(entry.transaction())) {
                visitor.visit(start, entry);
            }
        }
    }
}
