package io.murmur.backup.archive;

import io.murmur.bytes.MalformedBytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The entries of change feeds in an [Archive]. `backup follow` writes them.
public final class FeedFiles {

    /// A period in which every moment can be restored.
    ///
    /// @param namespaces the namespaces that have a feed
    public record Period(String clusterId, long fromMillis, long untilMillis, List<String> namespaces) {}

    private final SealedFiles files;

    FeedFiles(SealedFiles files) {
        this.files = files;
    }

    /// Returns all segments, by chain and in order.
    public List<FeedSegment> list() throws IOException {
        List<FeedSegment> segments = new ArrayList<>();
        files.store()
                .list(
                        FeedSegment.PREFIX,
                        file -> Optional.ofNullable(FeedSegment.parse(file.name()))
                                .ifPresent(segments::add));
        segments.sort(FeedSegment.ORDER);
        return segments;
    }

    public void write(FeedSegment segment, List<FeedPage> pages) throws IOException {
        files.write(segment.file(), FeedPage.encode(pages));
    }

    public List<FeedPage> read(FeedSegment segment) throws IOException {
        try {
            return FeedPage.decode(files.read(segment.file()));
        } catch (MalformedBytes malformed) {
            throw files.damaged(segment.file(), "is not a part of a change feed: " + malformed.getMessage());
        }
    }

    /// Returns whether a segment still exists. A follower replaces its last one if that has no entries.
    public boolean exists(FeedSegment segment) throws IOException {
        return files.store().read(segment.file()) != null;
    }

    public void delete(FeedSegment segment) throws IOException {
        files.store().delete(segment.file());
    }

    /// Returns the segments that continue a backup, up to the first one that is missing.
    ///
    /// @param all the result of [#list]
    public static List<FeedSegment> after(Manifest backup, List<FeedSegment> all) {
        long cutMillis = backup.state().firstCutMillis();
        List<FeedSegment> best = List.of();
        List<FeedSegment> run = new ArrayList<>();
        long reachedMillis = 0;
        for (FeedSegment segment : all) {
            if (!segment.clusterId().equals(backup.clusterId()) || segment.readMillis() < cutMillis) {
                continue;
            } else if (!run.isEmpty() && !segment.chain().equals(run.getLast().chain())) {
                run = new ArrayList<>();
            }
            if (run.isEmpty() ? segment.sinceMillis() < cutMillis : segment.sinceMillis() <= reachedMillis) {
                reachedMillis = run.isEmpty() ? segment.readMillis() : Math.max(reachedMillis, segment.readMillis());
                run.add(segment);
                best = run;
            }
        }
        return best;
    }

    public static long completeMillisOf(List<FeedSegment> segments) {
        return segments.stream().mapToLong(FeedSegment::completeMillis).max().orElse(0);
    }

    /// Returns the periods that these backups and their segments can restore, oldest first.
    public static List<Period> periodsOf(List<Manifest> backups, List<FeedSegment> all) {
        List<Period> periods = new ArrayList<>();
        for (Manifest backup : backups) {
            long from = backup.state().lastCutMillis();
            long until = completeMillisOf(after(backup, all));
            List<String> namespaces = backup.state().feeds().stream()
                    .map(FeedPosition::namespace)
                    .distinct()
                    .toList();
            Period last = periods.isEmpty() ? null : periods.getLast();
            if (until >= from
                    && last != null
                    && last.clusterId.equals(backup.clusterId())
                    && last.namespaces.equals(namespaces)
                    && from <= last.untilMillis) {
                periods.set(
                        periods.size() - 1,
                        new Period(last.clusterId, last.fromMillis, Math.max(until, last.untilMillis), namespaces));
            } else if (until >= from) {
                periods.add(new Period(backup.clusterId(), from, until, namespaces));
            }
        }
        return periods;
    }
}
