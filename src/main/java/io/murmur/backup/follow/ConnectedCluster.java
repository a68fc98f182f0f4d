package io.murmur.backup.follow;

import io.murmur.backup.OnlineBackup;
import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.Manifest;
import io.murmur.backup.archive.Period;
import io.murmur.backup.changes.FeedSource;
import io.murmur.backup.changes.LiveFeed;
import io.murmur.backup.export.ClusterReader;
import io.murmur.backup.export.Layout;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.Pause;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A real cluster, which is connected on demand. Not thread-safe.
public final class ConnectedCluster implements FollowedCluster, AutoCloseable {

    /// Connects to the cluster. Each backup needs a reader of its own.
    public interface Connector {
        ClusterReader open() throws CommandFailed, InterruptedException;
    }

    private record Connection(ClusterReader reader, LiveFeed feeds) {}

    private final Connector connector;
    private final Consumer<String> out;
    private final ExecutorService background = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("backup-follow").daemon().factory());
    private @Nullable Connection connection;

    public ConnectedCluster(Connector connector, Consumer<String> out) {
        this.connector = connector;
        this.out = out;
    }

    private Connection connect() throws CommandFailed, InterruptedException {
        if (connection == null) {
            ClusterReader reader = connector.open();
            connection = new Connection(reader, new LiveFeed(reader.session()));
        }
        return connection;
    }

    @Override
    public Namespaces namespaces() throws CommandFailed, InterruptedException {
        ClusterReader reader = connect().reader;
        Layout layout = reader.currentLayout();
        var namespaces = new Namespaces(layout.clusterId(), new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
        for (Layout.Namespace namespace : layout.namespaces()) {
            (reader.isSkipped(namespace) ? namespaces.skipped() : namespaces.all()).add(namespace.name());
            if (!reader.isSkipped(namespace) && namespace.hasFeed()) {
                namespaces.withFeeds().add(namespace.name());
            }
        }
        return namespaces;
    }

    @Override
    public FeedSource feeds() throws CommandFailed, InterruptedException {
        return connect().feeds;
    }

    @Override
    public Future<Manifest> startBackup(Archive archive) {
        return start(() -> {
            try (ClusterReader cluster = connector.open()) {
                Manifest backup = OnlineBackup.create(cluster, archive, true);
                cluster.warnings().forEach(out);
                return backup;
            }
        });
    }

    @Override
    public <T> Future<T> start(Callable<T> work) {
        return background.submit(work);
    }

    @Override
    public void reportRestorable(Period period) {
        if (connection != null) {
            connection.reader.reportRestorable(period.fromMillis(), period.untilMillis());
        }
    }

    @Override
    public void reportRehearsal(long finishedMillis) {
        if (connection != null) {
            connection.reader.reportRehearsal(finishedMillis);
        }
    }

    @Override
    public void disconnect() {
        if (connection != null) {
            connection.reader.close();
            connection = null;
        }
    }

    @Override
    public long wallMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void pause(long millis) throws InterruptedException {
        Pause.millis(millis);
    }

    @Override
    public void close() {
        background.shutdownNow();
        disconnect();
    }
}
