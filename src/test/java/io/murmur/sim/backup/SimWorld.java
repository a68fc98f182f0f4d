package io.murmur.sim.backup;

import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.BackupWriter;
import io.murmur.backup.archive.ClusterState;
import io.murmur.backup.archive.FeedPosition;
import io.murmur.backup.archive.Manifest;
import io.murmur.machine.Safeguards;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// Virtual time, the clusters, the target, and the work that runs in the background.
final class SimWorld implements AutoCloseable {

    private static final long START_MILLIS =
            Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
    private static final int WRITE_INTERVAL_MILLIS = 300;

    /// Work that ends at a time.
    ///
    /// @param owner the process that does it
    /// @param release frees what the work holds
    private record Job(Object owner, long dueMillis, FutureTask<?> task, Runnable release) {}

    /// What the simulation knows about a complete backup.
    ///
    /// @param keys the keys of each namespace
    record Made(String clusterId, boolean isByFollower, Map<String, SortedMap<String, List<String>>> keys) {}

    final RandomGenerator random;
    final Safeguards safeguards;
    final MemoryStore store = new MemoryStore();
    final SequencedMap<String, SimCluster> clusters = new LinkedHashMap<>();
    final Map<String, Made> backups = new TreeMap<>();
    boolean blocksCommits;
    private final List<Job> jobs = new ArrayList<>();
    private long millis = START_MILLIS;

    SimWorld(long seed, Safeguards safeguards) {
        this.random = new SplittableRandom(seed);
        this.safeguards = safeguards;
        replaceCluster();
    }

    long millis() {
        return millis;
    }

    SimCluster cluster() {
        return clusters.lastEntry().getValue();
    }

    void replaceCluster() {
        String id = "cluster" + clusters.size();
        clusters.put(id, new SimCluster(id, random, this::millis));
    }

    Archive open(Archive.Mode mode) throws IOException {
        return Archive.open(store, null, mode, safeguards);
    }

    /// Lets time pass without any event.
    void skip(long duration) {
        millis += duration;
    }

    /// Lets time pass, in which clients may write and background work ends.
    void pass(long duration, boolean hasWrites) {
        for (long end = millis + duration; millis < end; ) {
            long step = Math.min(end - millis, WRITE_INTERVAL_MILLIS);
            millis += step;
            if (hasWrites && random.nextInt(WRITE_INTERVAL_MILLIS) < step) {
                IntStream.range(0, 4).forEach(_ -> cluster().write());
            }
            if (random.nextInt(8) == 0 && !blocksCommits) {
                cluster().commitAll();
            }
            for (Job job : List.copyOf(jobs)) {
                if (job.dueMillis <= millis) {
                    jobs.remove(job);
                    job.task.run();
                    job.release.run();
                }
            }
        }
    }

    <T> Future<T> start(Object owner, long duration, Callable<T> work, Runnable release) {
        FutureTask<T> task = new FutureTask<>(work);
        jobs.add(new Job(owner, millis + duration, task, release));
        return task;
    }

    /// Ends the background work of a process.
    void kill(Object owner) {
        jobs.stream().filter(job -> job.owner.equals(owner)).forEach(job -> job.release.run());
        jobs.removeIf(job -> job.owner.equals(owner));
    }

    /// Cuts a backup at once, and completes it later. Like a real one, it fails if a plan intervenes.
    Future<Manifest> startBackup(Object owner, Archive archive, boolean isByFollower) throws IOException {
        SimCluster cluster = cluster();
        int planCount = cluster.planCount();
        Instant startedAt = Instant.ofEpochMilli(millis);
        BackupWriter writer = archive.beginBackup(cluster.id);
        skip(random.nextInt(6));
        List<FeedPosition> positions = cluster.cut(writer);
        Made made = new Made(cluster.id, isByFollower, new TreeMap<>());
        cluster.namespaces().all().forEach(name -> made.keys.put(name, cluster.stateAt(name, Long.MAX_VALUE)));
        List<ClusterState.Namespace> namespaces = made.keys.keySet().stream()
                .map(name -> new ClusterState.Namespace(name, "raft", List.of(name)))
                .toList();
        Callable<Manifest> commit = () -> {
            if (!cluster.equals(cluster()) || planCount != cluster.planCount()) {
                throw new CommandFailed(ExitCode.FAILURE, "a plan has changed the namespaces meanwhile");
            }
            Manifest backup = writer.commit(new ClusterState(startedAt, namespaces, List.of(), List.of(), Map.of())
                    .withFeeds(positions, new ClusterState.Origin(millis, isByFollower)));
            backups.put(backup.name(), made);
            return backup;
        };
        return start(owner, random.nextInt(3) == 0 ? 20_000 : 1_500, commit, writer::close);
    }

    @Override
    public void close() {
        jobs.forEach(job -> job.release.run());
    }
}
