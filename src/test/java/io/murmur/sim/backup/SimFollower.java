package io.murmur.sim.backup;

import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.Manifest;
import io.murmur.backup.archive.Period;
import io.murmur.backup.changes.FeedSource;
import io.murmur.backup.follow.FeedFollower;
import io.murmur.backup.follow.FollowLoop;
import io.murmur.backup.follow.FollowedCluster;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.tool.CommandFailed;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/// One process of `backup follow`, with the real follower in it.
final class SimFollower implements FollowedCluster, AutoCloseable {

    /// Small enough that a round often needs several files.
    private static final long SEGMENT_BYTES = 400;

    private final SimWorld world;
    private final FeedFollower follower;
    private final Consumer<Period> reports;
    private final boolean hasWrites;

    /// @param reports receives the periods that the follower reports to the nodes
    SimFollower(SimWorld world, Consumer<Period> reports, Consumer<String> out) throws IOException {
        this.world = world;
        this.reports = reports;
        this.hasWrites = world.random.nextInt(4) > 0;
        Archive.Mode mode = Archive.Mode.CREATE_OR_REPAIR;
        this.follower = new FeedFollower(this, world.open(mode), new FeedFollower.Settings(mode, SEGMENT_BYTES), out);
    }

    void runOnce() throws IOException, CommandFailed, InterruptedException {
        new FollowLoop(follower, this, _ -> {}).runUntilRestorable(true);
    }

    void runRound() throws IOException, CommandFailed, InterruptedException {
        follower.runRound();
    }

    @Override
    public Namespaces namespaces() {
        return world.cluster().namespaces();
    }

    @Override
    public FeedSource feeds() {
        return world.cluster();
    }

    @Override
    public Future<Manifest> startBackup(Archive archive) {
        try {
            return world.startBackup(this, archive, true);
        } catch (IOException failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    @Override
    public <T> Future<T> start(Callable<T> work) {
        return world.start(this, world.random.nextInt(1_500), work, () -> {});
    }

    @Override
    public void reportRestorable(Period period) {
        reports.accept(period);
    }

    @Override
    public void reportRehearsal(long finishedMillis) {}

    @Override
    public void disconnect() {}

    @Override
    public long wallMillis() {
        return world.millis();
    }

    @Override
    public long monotonicMillis() {
        return world.millis();
    }

    @Override
    public void pause(long millis) {
        world.pass(millis, hasWrites);
    }

    @Override
    public void close() {
        world.kill(this);
    }
}
