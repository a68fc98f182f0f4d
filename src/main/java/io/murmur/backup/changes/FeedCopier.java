package io.murmur.backup.changes;

import io.murmur.backup.archive.EntryPosition;
import io.murmur.backup.archive.FeedEnd;
import io.murmur.backup.archive.FeedFiles;
import io.murmur.backup.archive.FeedPage;
import io.murmur.backup.archive.FeedSegment;
import io.murmur.backup.archive.PackedEntries;
import io.murmur.engine.feed.FeedStatus;
import io.murmur.machine.Value;
import io.murmur.tool.CommandFailed;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Copies the change feed of one namespace into [FeedSegment]s, from one place on and without gaps. A follower copies
/// into its target, and a restore into its temporary directory. Not thread-safe.
public final class FeedCopier {

    /// How far the cluster's time may be ahead of this machine's clock, or may go back between two copies.
    private static final long CLOCK_TOLERANCE_MILLIS = 60_000;

    public static final long SEGMENT_BYTES = 16 << 20;

    /// The number of files without changes that stay at the end. With only one, a listing could miss both that file
    /// and its replacement.
    private static final int EMPTY_SEGMENTS_KEPT = 2;

    private final FeedFiles files;
    private final String clusterId;
    private final String namespace;
    private final long segmentBytes;

    /// The files without changes at the end, oldest first. An idle cluster would leave one every few seconds.
    private final Deque<FeedSegment> emptySegments = new ArrayDeque<>();

    private FeedEnd end;

    /// @param segmentBytes the size of entries above which a file ends
    public FeedCopier(FeedFiles files, String clusterId, String namespace, FeedEnd start, long segmentBytes) {
        this.files = files;
        this.clusterId = clusterId;
        this.namespace = namespace;
        this.end = start;
        this.segmentBytes = segmentBytes;
    }

    /// Returns the place after the newest entries of all streams.
    public static FeedEnd presentOf(List<FeedStatus> streams) {
        return FeedEnd.after(
                streams.stream()
                        .map(status -> FeedPage.at(status.stream(), EntryPosition.parse(status.last()), 0))
                        .toList(),
                streams.stream().mapToLong(FeedStatus::nowMillis).max().orElse(0));
    }

    /// Returns the time up to which these streams are complete.
    ///
    /// @param ownMillis this machine's time. A cluster that is far ahead of it may set its time back later
    public static long completeMillisOf(Stream<FeedStatus> streams, long ownMillis) {
        return streams.mapToLong(FeedStatus::completeMillis).reduce(ownMillis + CLOCK_TOLERANCE_MILLIS, Math::min);
    }

    /// Checks that a feed still has all changes after a place, as far as its status shows that.
    public static void requireContinuation(FeedEnd place, List<FeedStatus> streams) throws FeedGap {
        FeedEnd present = presentOf(streams);
        if (!present.pages().keySet().equals(place.pages().keySet())) {
            throw new FeedGap(streams.isEmpty() ? "its feed is off" : "its feed has other streams now");
        } else if (present.readMillis() < place.readMillis() - CLOCK_TOLERANCE_MILLIS) {
            throw new FeedGap("the time of the cluster has gone back");
        }
        for (FeedStatus status : streams) {
            EntryPosition position = pageOf(place, status).to();
            if (position.isAfter(EntryPosition.parse(status.last()))) {
                throw new FeedGap("the stream " + status.stream() + " has gone back");
            } else if (EntryPosition.parse(status.first()).isAfter(position)) {
                throw trimmed(status, position);
            }
        }
    }

    private static FeedPage pageOf(FeedEnd place, FeedStatus status) {
        return Objects.requireNonNull(place.pages().get(status.stream()));
    }

    private static FeedGap trimmed(FeedStatus status, EntryPosition position) {
        return new FeedGap("the stream " + status.stream() + " no longer has the changes after " + position
                + ". It was trimmed (changes, changes-max), or began anew");
    }

    /// Returns the place up to which the files have the changes.
    public FeedEnd end() {
        return end;
    }

    /// Copies the changes up to the last positions of `streams`, and returns their size.
    ///
    /// @param completeMillis the time up to which the last file claims to be complete
    public long copy(FeedSource feed, List<FeedStatus> streams, long completeMillis)
            throws FeedGap, IOException, CommandFailed, InterruptedException {
        requireContinuation(end, streams);
        long readMillis = Math.max(end.readMillis(), presentOf(streams).readMillis());
        List<FeedPage> pages = new ArrayList<>();
        long copiedBytes = 0;
        long unwrittenBytes = 0;
        for (FeedStatus status : streams) {
            FeedPage page = pageOf(end, status);
            do {
                if (unwrittenBytes > segmentBytes) {
                    write(pages, readMillis, Math.min(end.completeMillis(), completeMillis));
                    pages.clear();
                    unwrittenBytes = 0;
                }
                page = read(feed, status, page);
                pages.add(page);
                copiedBytes += page.packed().length();
                unwrittenBytes += page.packed().length();
            } while (!page.to().equals(EntryPosition.parse(status.last())));
        }
        write(pages, readMillis, completeMillis);
        return copiedBytes;
    }

    /// Returns the entries that follow a page, but none after the last position in `status`.
    private static FeedPage read(FeedSource feed, FeedStatus status, FeedPage previous)
            throws FeedGap, CommandFailed, InterruptedException {
        EntryPosition last = EntryPosition.parse(status.last());
        EntryPosition to = previous.to();
        Value packed = to.equals(last) ? Value.EMPTY : feed.entriesAfter(status.stream(), to.toString());
        int length = 0;
        for (PackedEntries entries = new PackedEntries(packed);
                entries.next() && !entries.id().isAfter(last); ) {
            if (entries.millis() <= previous.completeMillis() || entries.millis() > status.nowMillis()) {
                throw new FeedGap("the time of the cluster has gone back");
            }
            to = entries.id();
            length = entries.endOffset();
        }
        if (length == 0 && !to.equals(last)) {
            throw trimmed(status, to);
        }
        return new FeedPage(
                status.stream(),
                previous.to(),
                to,
                Math.max(previous.completeMillis(), to.equals(last) ? status.completeMillis() : 0),
                length == packed.length() ? packed : Value.ofOwned(Arrays.copyOf(packed.bytes(), length)));
    }

    private void write(List<FeedPage> read, long readMillis, long completeMillis) throws IOException {
        Set<String> readStreams = read.stream().map(FeedPage::stream).collect(Collectors.toSet());
        List<FeedPage> pages = Stream.concat(
                        end.pages().values().stream().filter(page -> !readStreams.contains(page.stream())),
                        read.stream())
                .toList();
        FeedEnd reached = FeedEnd.after(pages, readMillis);
        boolean isEmpty = reached.digest().equals(end.digest());
        // A file without changes begins when the first of its kind began, so that it can replace them all.
        FeedEnd from = isEmpty && !emptySegments.isEmpty()
                ? new FeedEnd(end.pages(), emptySegments.getFirst().sinceMillis())
                : end;
        FeedSegment segment = files.write(clusterId, namespace, from, reached, completeMillis, pages);
        end = reached;
        if (!isEmpty) {
            emptySegments.clear();
        } else if (!emptySegments.contains(segment)) {
            emptySegments.add(segment);
        }
        if (emptySegments.size() > EMPTY_SEGMENTS_KEPT) {
            files.delete(emptySegments.remove());
        }
    }
}
