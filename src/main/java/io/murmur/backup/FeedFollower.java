package io.murmur.backup;

import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.DamagedFile;
import io.murmur.backup.archive.FeedFiles;
import io.murmur.backup.archive.FeedPage;
import io.murmur.backup.archive.FeedSegment;
import io.murmur.backup.archive.Manifest;
import io.murmur.backup.changes.FeedGap;
import io.murmur.backup.changes.LiveFeed;
import io.murmur.backup.changes.Moments;
import io.murmur.backup.export.ClusterReader;
import io.murmur.backup.load.KeyNames;
import io.murmur.engine.feed.FeedStatus;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The work of `murmur backup follow`: copies the change feeds of a cluster into an archive, one round at a time. It
/// keeps no state outside the archive, so it may be killed at any moment. Not thread-safe.
///
/// It continues the newest chain of segments. If there is none, if changes are missing, or if other namespaces have a
/// feed now, it makes a backup and begins a new chain.
public final class FeedFollower {

    /// Connects to the cluster. Each backup needs a reader of its own.
    public interface Connector {
        ClusterReader open() throws CommandFailed, InterruptedException;
    }

    private static final long SEGMENT_BYTES = 16 << 20;

    /// The rounds after which the start of the restorable period is looked up again, because a prune may have moved it.
    private static final int ROUNDS_PER_LISTING = 60;

    /// How far the cluster's time may be ahead of this machine's clock, or may go back between rounds. A cluster
    /// that is further ahead may set its time back later, so a segment never claims to be complete beyond this
    /// limit.
    private static final long CLOCK_TOLERANCE_MILLIS = 60_000;

    private final Connector connector;
    private final Archive archive;
    private final FeedFiles files;
    private final Consumer<String> out;

    /// The end of the chain in each stream, as a page without entries.
    private final SortedMap<String, FeedPage> ends = new TreeMap<>();

    private @Nullable FeedSegment last;
    private boolean isLastEmpty;
    private long fromMillis;
    private long rounds;

    public FeedFollower(Connector connector, Archive archive, Consumer<String> out) {
        this.connector = connector;
        this.archive = archive;
        this.files = archive.feeds();
        this.out = out;
    }

    /// Copies all changes up to now, and tells the nodes which period can be restored.
    public void runRound(ClusterReader cluster) throws IOException, CommandFailed, InterruptedException {
        List<String> namespaces = cluster.namespacesWithFeeds();
        if (namespaces.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "no namespace has a change feed. Switch one on with: murmur plan namespace NAME changes=24h");
        }
        LiveFeed feed = new LiveFeed(cluster.session());
        if (last == null || !last.clusterId().equals(cluster.layout().clusterId())) {
            resume(cluster.layout().clusterId());
        }
        try {
            copy(feed, feed.streamsOf(namespaces));
        } catch (FeedGap gap) {
            out.accept("Making a backup, because " + gap.getMessage() + ".");
            beginChain();
            try {
                copy(feed, feed.streamsOf(namespaces));
            } catch (FeedGap again) {
                throw new CommandFailed(
                        ExitCode.FAILURE, "the new backup cannot be continued, because " + again.getMessage());
            }
        }
        report(cluster);
    }

    private void resume(String clusterId) throws IOException {
        ends.clear();
        isLastEmpty = false;
        rounds = 0;
        last = files.list().stream()
                .filter(segment -> segment.clusterId().equals(clusterId))
                .reduce((_, later) -> later)
                .orElse(null);
        try {
            List<FeedPage> pages = last == null ? List.of() : files.read(last);
            pages.forEach(this::advance);
        } catch (DamagedFile damaged) {
            out.accept(damaged.getMessage() + ".");
        }
    }

    private void advance(FeedPage page) {
        ends.put(page.stream(), new FeedPage(page.stream(), page.to(), page.to(), page.completeMillis(), List.of()));
    }

    private void beginChain() throws IOException, CommandFailed, InterruptedException {
        try (ClusterReader cluster = connector.open()) {
            Manifest backup = OnlineBackup.create(cluster, archive);
            out.accept("Backup " + backup.name() + " is complete: " + KeyNames.count(backup.keys()) + ".");
            cluster.warnings().forEach(out);
            ends.clear();
            backup.state()
                    .feeds()
                    .forEach(feed ->
                            advance(new FeedPage(feed.stream(), feed.position(), feed.position(), 0, List.of())));
            long beforeCut = backup.state().firstCutMillis() - 1;
            last = new FeedSegment(backup.clusterId(), backup.name(), beforeCut, beforeCut, 0, 0);
            isLastEmpty = false;
            rounds = 0;
        }
    }

    private void copy(LiveFeed feed, SortedMap<String, FeedStatus> streams)
            throws FeedGap, IOException, CommandFailed, InterruptedException {
        FeedSegment previous = last;
        long readMillis =
                streams.values().stream().mapToLong(FeedStatus::nowMillis).max().orElse(0);
        if (previous == null || ends.isEmpty()) {
            throw new FeedGap("the target has no changes of this cluster yet");
        } else if (!streams.keySet().equals(ends.keySet())) {
            throw new FeedGap("other namespaces have a change feed now");
        } else if (readMillis < previous.readMillis() - CLOCK_TOLERANCE_MILLIS) {
            throw new FeedGap("the time of the cluster has gone back");
        }
        var round = new FeedSegment(
                previous.clusterId(),
                previous.chain(),
                previous.readMillis(),
                Math.max(readMillis, previous.readMillis() + 1),
                0,
                0);
        SortedMap<String, FeedPage> reached = new TreeMap<>(ends);
        List<FeedPage> pages = new ArrayList<>();
        long bytes = 0;
        int piece = 0;
        for (FeedStatus status : streams.values()) {
            FeedPage page = Objects.requireNonNull(reached.get(status.stream()));
            do {
                page = feed.read(status, page.to(), page.completeMillis());
                pages.add(page);
                bytes +=
                        page.entries().stream().mapToLong(FeedPage.Entry::bytes).sum();
                if (bytes > SEGMENT_BYTES) {
                    write(round, piece++, pages);
                    pages.clear();
                    bytes = 0;
                }
            } while (!page.to().equals(status.last()));
        }
        write(round, piece, pages);
    }

    /// An idle cluster would leave an empty file every few seconds, so each such file replaces the one before it.
    private void write(FeedSegment round, int piece, List<FeedPage> read) throws IOException {
        List<FeedPage> pages = new ArrayList<>(read);
        SortedMap<String, FeedPage> newest = new TreeMap<>(ends);
        read.forEach(page -> newest.put(page.stream(), page));
        newest.values().stream()
                .filter(page -> read.stream().noneMatch(other -> other.stream().equals(page.stream())))
                .forEach(pages::add);
        long completeMillis = Math.min(
                System.currentTimeMillis() + CLOCK_TOLERANCE_MILLIS,
                newest.values().stream()
                        .mapToLong(FeedPage::completeMillis)
                        .min()
                        .orElse(0));
        boolean isEmpty =
                piece == 0 && pages.stream().allMatch(page -> page.entries().isEmpty());
        FeedSegment replaced = isEmpty && isLastEmpty ? last : null;
        var segment = new FeedSegment(
                round.clusterId(),
                round.chain(),
                replaced == null ? round.sinceMillis() : replaced.sinceMillis(),
                round.readMillis(),
                piece,
                completeMillis);
        files.write(segment, pages);
        pages.forEach(this::advance);
        last = segment;
        isLastEmpty = isEmpty;
        if (replaced != null) {
            files.delete(replaced);
        }
    }

    private void report(ClusterReader cluster) throws IOException {
        FeedSegment end = Objects.requireNonNull(last);
        if (rounds++ % ROUNDS_PER_LISTING == 0 || fromMillis == 0) {
            long before = rounds == 1 ? 0 : fromMillis;
            List<Manifest> backups = archive.backupsWithFeeds();
            List<FeedSegment> segments = files.list();
            fromMillis = FeedFiles.periodsOf(backups, segments).stream()
                    .filter(period ->
                            period.clusterId().equals(end.clusterId()) && period.untilMillis() >= end.completeMillis())
                    .mapToLong(FeedFiles.Period::fromMillis)
                    .min()
                    .orElse(0);
            if (backups.stream()
                    .noneMatch(backup -> FeedFiles.after(backup, segments).contains(end))) {
                // Someone has deleted files, so the chain leads to no backup any more.
                ends.clear();
            } else if (fromMillis != 0 && before == 0) {
                out.accept("Following the changes. Every moment since "
                        + Moments.describe(fromMillis, ZoneId.systemDefault()) + " can be restored.");
            }
        }
        if (fromMillis != 0) {
            cluster.reportRestorable(fromMillis, end.completeMillis());
        }
    }
}
