package io.murmur.backup.changes;

import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.DamagedFile;
import io.murmur.backup.archive.FeedFiles;
import io.murmur.backup.archive.FeedPosition;
import io.murmur.backup.archive.FeedSegment;
import io.murmur.backup.archive.KeyReader;
import io.murmur.backup.archive.Manifest;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.engine.stream.FeedEntry;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.time.ZoneId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Finds a moment in the backups and change feeds of one cluster.
///
/// The changes come from the archive, and then from the running cluster. So a restore into the same cluster reaches the
/// present, even if no follower runs.
public final class MomentSearch {

    /// A backup, and the changes that lead from it to a moment.
    ///
    /// @param backup has the highest fencing tokens that the feeds know
    public record Found(Manifest backup, long millis, ReplayedKeys replay) {}

    /// The changes after a backup.
    ///
    /// @param end why no later changes could be read
    /// @param hasLiveGap whether the cluster is running, but its feed does not continue the changes
    private record Read(Changes changes, String end, boolean hasLiveGap) {}

    /// How far a restore reads beyond its moment, to notice a flush that was still running.
    private static final long FLUSH_STEP_MILLIS_MAX = 10_000;

    private final Archive archive;
    private final List<Manifest> backups;
    private final Collection<String> namespaces;
    private final @Nullable LiveFeed live;
    private final int databaseMask;
    private final Scratch scratch;
    private final ZoneId zone;

    /// @param backups the candidates, of one cluster and oldest first
    /// @param namespaces the namespaces to restore. Those without a feed are ignored
    /// @param live null unless the cluster of these backups is running
    public MomentSearch(
            Archive archive,
            List<Manifest> backups,
            Collection<String> namespaces,
            int databaseMask,
            @Nullable LiveFeed live,
            Scratch scratch,
            ZoneId zone)
            throws CommandFailed {
        this.databaseMask = databaseMask;
        this.archive = archive;
        this.namespaces = namespaces;
        this.backups =
                backups.stream().filter(backup -> !feedsOf(backup).isEmpty()).toList();
        this.live = live;
        this.scratch = scratch;
        this.zone = zone;
        if (this.backups.isEmpty()) {
            throw refusal("no backup was made while " + String.join(" or ", namespaces)
                    + " had a change feed, so there are no moments to choose from."
                    + " Leave out --at and --before-flush to restore a backup as it is");
        }
    }

    private List<FeedPosition> feedsOf(Manifest backup) {
        return backup.state().feeds().stream()
                .filter(feed -> namespaces.contains(feed.namespace()))
                .toList();
    }

    private long cutMillisOf(Manifest backup) {
        return backup.state().withFeeds(feedsOf(backup)).lastCutMillis();
    }

    private static CommandFailed refusal(String reason) {
        return new CommandFailed(ExitCode.FAILURE, "nothing was restored: " + reason);
    }

    private String describe(long millis) {
        return Moments.describe(millis, zone);
    }

    /// Returns the state after all changes up to a time.
    public Found at(long millis) throws IOException, CommandFailed, InterruptedException {
        Manifest backup = backups.stream()
                .filter(candidate -> cutMillisOf(candidate) <= millis)
                .reduce((_, later) -> later)
                .orElse(null);
        if (backup == null) {
            throw refusal(describe(millis) + " is before the oldest moment that can be restored, "
                    + describe(cutMillisOf(backups.getFirst())));
        }
        Read read = read(backup, millis + FLUSH_STEP_MILLIS_MAX, millis);
        long completeMillis = Math.max(read.changes.completeMillis(), cutMillisOf(backup));
        if (read.changes.completeMillis() < millis) {
            String next = backups.stream()
                    .filter(later -> cutMillisOf(later) > millis)
                    .findFirst()
                    .map(later -> ". The next moment that can be restored is " + describe(cutMillisOf(later)))
                    .orElse("");
            throw refusal(describe(millis)
                    + (millis > System.currentTimeMillis()
                            ? " is in the future. The changes are known up to " + describe(completeMillis)
                            : " cannot be restored. The changes are known only up to " + describe(completeMillis)
                                    + ", because " + read.end)
                    + next);
        }
        OptionalLong flushStart = read.changes.startOfFlushDuring(millis);
        if (flushStart.isPresent()) {
            long beforeMillis = flushStart.getAsLong() - 1;
            throw refusal("a flush was deleting keys at " + describe(millis) + ". Choose "
                    + (beforeMillis > 0 ? "--at " + beforeMillis + " for the millisecond before it" : "another time")
                    + ", or --before-flush if it was the last flush");
        }
        return replay(backup, read.changes, millis, () -> (_, entry) -> entry.millis() <= millis);
    }

    /// Returns the state just before the last flush. It is refused if a later flush may be in a gap.
    public Found beforeLastFlush() throws IOException, CommandFailed, InterruptedException {
        long neededMillis = 0;
        long untilMillis = 0;
        for (Manifest backup : backups.reversed()) {
            Read read = read(backup, Long.MAX_VALUE, Long.MAX_VALUE);
            Changes.Flush flush = read.changes.lastFlush();
            long completeMillis = Math.max(read.changes.completeMillis(), cutMillisOf(backup));
            boolean missesPresent = neededMillis == 0 && read.hasLiveGap;
            if (missesPresent || completeMillis < Math.max(neededMillis, flush == null ? 0 : flush.millis())) {
                throw refusal("the last flush cannot be found. The changes after " + describe(completeMillis)
                        + " are missing, because " + read.end + ". Choose a time with --at");
            }
            if (flush != null && flush.millis() >= cutMillisOf(backup)) {
                return replay(backup, read.changes, flush.millis(), new BeforeFlush(read.changes, flush)::rewind);
            }
            untilMillis = Math.max(untilMillis, completeMillis);
            neededMillis = cutMillisOf(backup);
        }
        throw refusal("no flush has deleted a key between " + describe(neededMillis) + " and " + describe(untilMillis)
                + ". Choose a time with --at");
    }

    /// Reads the changes after a backup, until they are complete up to a time, or no more can be found.
    ///
    /// @param neededMillis the running cluster is asked only if the archive ends before this time
    private Read read(Manifest backup, long wantedMillis, long neededMillis)
            throws IOException, CommandFailed, InterruptedException {
        Changes changes = new Changes(feedsOf(backup), databaseMask, scratch.newFile());
        String end = "the target has no later ones";
        try {
            readArchive(backup, changes, wantedMillis);
        } catch (FeedGap | DamagedFile gap) {
            end = String.valueOf(gap.getMessage());
        }
        if (live == null || changes.completeMillis() >= neededMillis) {
            return new Read(changes, end, false);
        }
        try {
            changes.addFrom(live);
            return new Read(changes, "a transaction is still open, or the cluster's time is behind", false);
        } catch (FeedGap gap) {
            return new Read(changes, end + ", and " + gap.getMessage(), true);
        }
    }

    private void readArchive(Manifest backup, Changes changes, long wantedMillis) throws FeedGap, IOException {
        FeedFiles files = archive.feeds();
        for (FeedSegment segment : FeedFiles.after(backup, files.list())) {
            try {
                if (changes.completeMillis() < wantedMillis) {
                    changes.add(files.read(segment));
                }
            } catch (DamagedFile damaged) {
                if (files.exists(segment)) {
                    throw damaged;
                }
                // A running follower has replaced this empty segment. If it had entries, the next one shows the gap.
            }
        }
    }

    private Found replay(
            Manifest backup, Changes changes, long millis, Supplier<BiPredicate<FeedPosition, FeedEntry>> selections)
            throws IOException, CommandFailed {
        ReplayedKeys replay = new ReplayedKeys(scratch, millis);
        BiPredicate<FeedPosition, FeedEntry> noted = selections.get();
        changes.forEach((stream, entry) -> {
            if (noted.test(stream, entry)) {
                replay.note(stream.namespace(), entry.effect());
            }
        });
        for (String namespace :
                feedsOf(backup).stream().map(FeedPosition::namespace).distinct().toList()) {
            KeyReader keys = archive.read(backup, namespace);
            for (DumpedKey key = keys.next(); key != null; key = keys.next()) {
                replay.load(namespace, key);
            }
        }
        BiPredicate<FeedPosition, FeedEntry> applied = selections.get();
        changes.forEach((stream, entry) -> {
            if (applied.test(stream, entry)) {
                replay.apply(entry);
            }
        });
        Map<String, Long> tokens = new TreeMap<>(backup.state().fencingTokens());
        changes.tokens().forEach((namespace, token) -> tokens.merge(namespace, token, Math::max));
        return new Found(
                new Manifest(
                        backup.name(),
                        backup.clusterId(),
                        backup.sequence(),
                        backup.state().withTokens(tokens),
                        backup.uploadedBytes(),
                        backup.parts()),
                millis,
                replay);
    }
}
