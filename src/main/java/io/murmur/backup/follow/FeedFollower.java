package io.murmur.backup.follow;

import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.ClusterHistory;
import io.murmur.backup.archive.ClusterState;
import io.murmur.backup.archive.Inventory;
import io.murmur.backup.archive.Manifest;
import io.murmur.backup.archive.Period;
import io.murmur.backup.changes.FeedCopier;
import io.murmur.backup.changes.FeedSource;
import io.murmur.backup.changes.Moments;
import io.murmur.backup.changes.TargetCheck;
import io.murmur.backup.load.KeyNames;
import io.murmur.engine.feed.FeedStatus;
import io.murmur.machine.Safeguard;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Copies the change feeds of a cluster into an archive, one round at a time. It keeps no state outside the archive, so
/// it may be killed at any moment. Not thread-safe.
///
/// Every round copies. Beside the rounds, at most one slow task runs:
///
/// - A *survey* lists the target, to learn whether the copied changes still continue an intact backup. The first one,
///   and each one after a backup, also reads back what a restore of the present needs.
/// - A *backup* is made if they do not, or if the cluster has other namespaces than the newest backup.
public final class FeedFollower {

    /// How a follower writes its target.
    ///
    /// @param mode what to do if the target has been emptied
    /// @param segmentBytes the size of entries above which a file ends
    public record Settings(Archive.Mode mode, long segmentBytes) {
        public Settings(Archive.Mode mode) {
            this(mode, FeedCopier.SEGMENT_BYTES);
        }
    }

    private static final long SURVEY_INTERVAL_MILLIS = 30_000;

    /// Surveys of a large target take at most a twentieth of the time.
    private static final int SURVEY_PAUSE_FACTOR = 20;

    private record Survey(Inventory inventory, long rehearsalMillis) {}

    private sealed interface Task {
        Future<?> result();

        record Backup(Future<Manifest> result, FollowedCluster.Namespaces namespaces) implements Task {}

        record Surveying(Future<Survey> result, Map<String, FollowedFeed.Mark> marks) implements Task {}
    }

    private final FollowedCluster cluster;
    private final Archive archive;
    private final Settings settings;
    private final Consumer<String> out;
    private final SortedMap<String, FollowedFeed> feeds = new TreeMap<>();

    /// Null before the first round, and after the target was emptied.
    private @Nullable ClusterHistory history;

    private @Nullable Task task;
    private long taskStartMillis;
    private long surveyDueMillis;

    /// If a feed is too short for the follower, backups would otherwise follow each other without a pause.
    private long backupAllowedMillis = Long.MIN_VALUE;

    /// Whether a survey has read back the present since the last backup.
    private boolean isReadBack;

    /// Whether a backup has ended since the last survey, so that [#history] does not have it yet.
    private boolean hasNewBackup;

    private FollowedCluster.@Nullable Namespaces backedUpNamespaces;
    private @Nullable Period restorable;
    private boolean isSound;
    private long clusterMillis;
    private int backupCount;

    public FeedFollower(FollowedCluster cluster, Archive archive, Settings settings, Consumer<String> out) {
        this.cluster = cluster;
        this.archive = archive;
        this.settings = settings;
        this.out = out;
    }

    /// Returns the moments that could be restored for all namespaces after the last round, or null if there are none.
    public @Nullable Period restorable() {
        return restorable;
    }

    /// Returns the cluster's time in the last round.
    long clusterMillis() {
        return clusterMillis;
    }

    /// Returns the number of backups that this follower has completed.
    int backupCount() {
        return backupCount;
    }

    /// Returns whether the last round has found no need for a backup, or for reading the target back.
    boolean isSound() {
        return isSound;
    }

    /// Returns whether a survey or a backup is running.
    boolean isBusy() {
        return task != null;
    }

    boolean isMakingBackup() {
        return task instanceof Task.Backup;
    }

    /// Returns whether the next round has the result of a survey or a backup to process.
    boolean hasResult() {
        return task != null && task.result().isDone();
    }

    /// Copies all changes up to now, and tells the nodes which period can be restored. Returns the bytes copied.
    public long runRound() throws IOException, CommandFailed, InterruptedException {
        FollowedCluster.Namespaces namespaces = cluster.namespaces();
        if (namespaces.withFeeds().isEmpty()) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "no namespace has a change feed" + (namespaces.skipped().isEmpty() ? "" : ", unless it is skipped")
                            + ". Switch one on with: murmur plan namespace NAME changes=24h");
        }
        if (archive.ensureDescriptor(settings.mode)
                || history == null
                || !history.id().equals(namespaces.clusterId())) {
            startOver(namespaces.clusterId());
        }
        FeedSource source = cluster.feeds();
        SortedMap<String, List<FeedStatus>> streams = new TreeMap<>();
        for (String namespace : namespaces.withFeeds()) {
            streams.put(namespace, source.streamsOf(namespace));
        }
        if (streams.containsValue(List.of())) {
            throw new CommandFailed(ExitCode.FAILURE, "a change feed is being switched on or off");
        }
        feeds.keySet().retainAll(streams.keySet());
        finishTask(streams);
        long bytes = task instanceof Task.Backup && !archive.safeguards().has(Safeguard.COPY_DURING_BACKUP)
                ? 0
                : copy(source, streams);
        String reason = reasonForBackup(namespaces);
        isSound = reason == null && isReadBack;
        report();
        if (task == null) {
            startTask(namespaces, reason);
        }
        return bytes;
    }

    /// A running backup goes on, because it may still complete.
    private void startOver(String clusterId) throws IOException {
        history = null;
        restorable = null;
        backedUpNamespaces = null;
        isReadBack = false;
        hasNewBackup = false;
        feeds.clear();
        task = task instanceof Task.Backup ? task : null;
        archive.allowFeeds();
        history = archive.survey().cluster(clusterId);
    }

    /// All namespaces claim the same time, so that their latest moments are equal.
    private long copy(FeedSource source, SortedMap<String, List<FeedStatus>> streams)
            throws IOException, CommandFailed, InterruptedException {
        ClusterHistory known = Objects.requireNonNull(history);
        List<FeedStatus> all = streams.values().stream().flatMap(List::stream).toList();
        long completeMillis = FeedCopier.completeMillisOf(all.stream(), cluster.wallMillis());
        clusterMillis = FeedCopier.presentOf(all).readMillis();
        long bytes = 0;
        Map<String, Period> followed = new TreeMap<>();
        for (Map.Entry<String, List<FeedStatus>> next : streams.entrySet()) {
            String namespace = next.getKey();
            FollowedFeed feed = feeds.computeIfAbsent(
                    namespace, _ -> new FollowedFeed(archive, known.id(), namespace, settings.segmentBytes));
            bytes += feed.copy(source, next.getValue(), completeMillis, known.timeline(namespace));
            if (!feed.period().isEmpty()) {
                followed.put(namespace, feed.period());
            }
        }
        if (isReadBack && !followed.isEmpty() && archive.safeguards().has(Safeguard.RECORD_FOLLOWED_PERIODS)) {
            archive.notes().addFollowed(known.id(), followed);
        }
        return bytes;
    }

    private @Nullable String reasonForBackup(FollowedCluster.Namespaces namespaces) {
        for (FollowedFeed feed : feeds.values()) {
            if (!feed.isLinked()) {
                return feed.whyUnlinked();
            }
        }
        ClusterHistory known = Objects.requireNonNull(history);
        Manifest newest = known.backups().isEmpty() ? null : known.backups().getLast();
        if (newest == null || known.hasDamagedBackupFrom(newest)) {
            return "the newest backup is damaged";
        }
        return namespaces.equals(backedUpNamespaces) || describes(newest.state(), namespaces)
                ? null
                : "the namespaces or their feeds have changed since the last one";
    }

    /// A restore learns from the backups which namespaces existed at a moment, and which of them had a feed.
    private static boolean describes(ClusterState backup, FollowedCluster.Namespaces namespaces) {
        return backup.namespaceNames().containsAll(namespaces.all())
                && backup.namespaces().stream()
                        .filter(namespace -> !namespace.isSkipped())
                        .map(ClusterState.Namespace::name)
                        .filter(name -> !namespaces.skipped().contains(name))
                        .allMatch(name -> namespaces.all().contains(name)
                                && backup.cutOf(name).isEmpty()
                                        != namespaces.withFeeds().contains(name));
    }

    private void report() {
        Period common = feeds.values().stream()
                .map(FollowedFeed::period)
                .reduce((one, other) -> new Period(
                        Math.max(one.fromMillis(), other.fromMillis()),
                        Math.min(one.untilMillis(), other.untilMillis())))
                .filter(period -> isSound && !period.isEmpty())
                .orElse(null);
        if (common != null) {
            if (restorable == null) {
                out.accept("Following the changes. Every moment since "
                        + Moments.describe(common.fromMillis(), ZoneId.systemDefault()) + " can be restored.");
            }
            cluster.reportRestorable(common);
        }
        restorable = common;
    }

    private void startTask(FollowedCluster.Namespaces namespaces, @Nullable String reasonForBackup) {
        long now = cluster.monotonicMillis();
        taskStartMillis = now;
        if (reasonForBackup != null && !hasNewBackup && now >= backupAllowedMillis) {
            out.accept("Making a backup, because " + reasonForBackup + ".");
            task = new Task.Backup(cluster.startBackup(archive), namespaces);
        } else if (!isReadBack || now >= surveyDueMillis) {
            Map<String, FollowedFeed.Mark> marks = new TreeMap<>();
            feeds.forEach((namespace, feed) ->
                    Optional.ofNullable(feed.mark()).ifPresent(mark -> marks.put(namespace, mark)));
            boolean readsBack = !isReadBack && archive.safeguards().has(Safeguard.FOLLOWER_READS_BACK);
            task = new Task.Surveying(cluster.start(() -> survey(namespaces.clusterId(), readsBack)), marks);
        }
    }

    /// Runs on another thread, and so uses none of the mutable fields.
    private Survey survey(String clusterId, boolean readsBack) throws IOException, CommandFailed {
        TargetCheck check = new TargetCheck(archive, archive.survey());
        if (readsBack) {
            check.readLatest(clusterId);
            check.noteDamage(false);
        }
        return new Survey(check.inventory(), archive.notes().rehearsalMillis(clusterId));
    }

    private void finishTask(SortedMap<String, List<FeedStatus>> streams)
            throws IOException, CommandFailed, InterruptedException {
        Task finished = task;
        if (finished == null || !hasResult()) {
            return;
        }
        task = null;
        long now = cluster.monotonicMillis();
        switch (finished) {
            case Task.Backup(var result, var namespaces) -> {
                backupAllowedMillis = now + (now - taskStartMillis);
                Manifest backup = resultOf(result);
                out.accept("Backup " + backup.name() + " is complete: " + KeyNames.count(backup.keys()) + ".");
                backedUpNamespaces = namespaces;
                backupCount++;
                hasNewBackup = true;
                isReadBack = false;
            }
            case Task.Surveying(var result, var marks) -> {
                long pauseMillis = isReadBack ? SURVEY_PAUSE_FACTOR * (now - taskStartMillis) : 0;
                surveyDueMillis = now + Math.max(SURVEY_INTERVAL_MILLIS, pauseMillis);
                review(resultOf(result), marks, streams);
            }
        }
    }

    private void review(
            Survey survey, Map<String, FollowedFeed.Mark> marks, SortedMap<String, List<FeedStatus>> streams)
            throws IOException {
        ClusterHistory surveyed =
                survey.inventory.cluster(Objects.requireNonNull(history).id());
        history = surveyed;
        for (Map.Entry<String, FollowedFeed> feed : feeds.entrySet()) {
            String namespace = feed.getKey();
            feed.getValue()
                    .review(
                            surveyed.timeline(namespace),
                            Objects.requireNonNull(streams.get(namespace)),
                            marks.get(namespace));
        }
        isReadBack = true;
        hasNewBackup = false;
        if (survey.rehearsalMillis > 0) {
            cluster.reportRehearsal(survey.rehearsalMillis);
        }
    }

    private static <T> T resultOf(Future<T> future) throws IOException, CommandFailed, InterruptedException {
        try {
            return future.get();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof IOException cause) {
                throw cause;
            } else if (failed.getCause() instanceof CommandFailed cause) {
                throw cause;
            }
            throw new IllegalStateException("a task of the follower has failed", failed);
        }
    }
}
