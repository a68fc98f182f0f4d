package io.murmur.backup.follow;

import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.DamagedFile;
import io.murmur.backup.archive.FeedEnd;
import io.murmur.backup.archive.Period;
import io.murmur.backup.archive.Route;
import io.murmur.backup.archive.Timeline;
import io.murmur.backup.changes.FeedCopier;
import io.murmur.backup.changes.FeedGap;
import io.murmur.backup.changes.FeedSource;
import io.murmur.engine.feed.FeedStatus;
import io.murmur.tool.CommandFailed;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The copying of one namespace's feed. It is *linked* if its files are known to continue an intact backup. Otherwise
/// it copies from the present on, for a backup that is still to come. Not thread-safe.
final class FollowedFeed {

    private static final long UNLINKED = Long.MAX_VALUE;

    private final Archive archive;
    private final String clusterId;
    private final String namespace;
    private final long segmentBytes;

    /// The digests of places that the feed no longer continues, and the last files of such routes.
    private final Set<String> deadEnds = new HashSet<>();

    private @Nullable FeedCopier copier;
    private long fromMillis = UNLINKED;
    private long untilMillis;
    private String whyUnlinked;

    /// A place that the files had reached before a listing began, so that the listing must show it.
    record Mark(FeedCopier copier, String digest) {}

    FollowedFeed(Archive archive, String clusterId, String namespace, long segmentBytes) {
        this.archive = archive;
        this.clusterId = clusterId;
        this.namespace = namespace;
        this.segmentBytes = segmentBytes;
        this.whyUnlinked = "no intact backup has the feed of " + namespace;
    }

    boolean isLinked() {
        return fromMillis != UNLINKED;
    }

    String whyUnlinked() {
        return whyUnlinked;
    }

    /// Returns the moments that can be restored, up to the last copy.
    Period period() {
        return new Period(fromMillis, untilMillis);
    }

    @Nullable
    Mark mark() {
        return copier == null ? null : new Mark(copier, copier.end().digest());
    }

    /// Copies the changes up to `streams`, and returns their size. After a gap, it continues another route or starts
    /// unlinked.
    long copy(FeedSource feeds, List<FeedStatus> streams, long completeMillis, Timeline timeline)
            throws IOException, CommandFailed, InterruptedException {
        while (true) {
            if (copier == null && !link(timeline, streams, null)) {
                start(FeedCopier.presentOf(streams), UNLINKED);
            }
            FeedCopier current = Objects.requireNonNull(copier);
            String start = current.end().digest();
            try {
                long bytes = current.copy(feeds, streams, completeMillis);
                untilMillis = completeMillis;
                return bytes;
            } catch (FeedGap gap) {
                deadEnds.addAll(List.of(start, current.end().digest()));
                whyUnlinked = String.valueOf(gap.getMessage());
                copier = null;
                fromMillis = UNLINKED;
            }
        }
    }

    /// Compares the copying with a new listing.
    ///
    /// @param mark the result of [#mark] before that listing began
    void review(Timeline timeline, List<FeedStatus> streams, @Nullable Mark mark) throws IOException {
        if (mark != null && mark.copier.equals(copier) && !link(timeline, streams, mark.digest) && isLinked()) {
            whyUnlinked = "the target has lost files of " + namespace;
            fromMillis = UNLINKED;
        }
    }

    /// Continues the oldest route that the feed still continues, because that leaves the fewest gaps. This also fills
    /// a hole in the files for as long as the feed has those changes. Returns false if there is no such route.
    ///
    /// @param ownDigest a route that reaches this place is the one that is being copied
    private boolean link(Timeline timeline, List<FeedStatus> streams, @Nullable String ownDigest) throws IOException {
        for (Route route : timeline.routes()) {
            if (ownDigest != null && route.reaches(ownDigest)) {
                fromMillis = route.period().fromMillis();
                return true;
            }
            FeedEnd end = continuableEndOf(route, streams);
            if (end != null) {
                start(end, route.period().fromMillis());
                return true;
            }
        }
        return false;
    }

    private @Nullable FeedEnd continuableEndOf(Route route, List<FeedStatus> streams) throws IOException {
        String lastFile = route.segments().isEmpty()
                ? route.backup().name()
                : route.segments().getLast().file();
        if (deadEnds.contains(lastFile)) {
            return null;
        }
        try {
            FeedEnd end = route.readEnd();
            FeedCopier.requireContinuation(end, streams);
            return deadEnds.contains(end.digest()) ? null : end;
        } catch (FeedGap gap) {
            deadEnds.add(lastFile);
            whyUnlinked = String.valueOf(gap.getMessage());
            return null;
        } catch (DamagedFile damaged) {
            // The next listing then leaves this file out, and the route ends before it.
            archive.notes().noteDamage(List.of(damaged.name()), false);
            whyUnlinked = String.valueOf(damaged.getMessage());
            return null;
        }
    }

    private void start(FeedEnd place, long periodFromMillis) {
        copier = new FeedCopier(archive.feeds(), clusterId, namespace, place, segmentBytes);
        fromMillis = periodFromMillis;
        untilMillis = 0;
    }
}
