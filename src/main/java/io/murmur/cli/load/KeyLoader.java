package io.murmur.cli.load;

import io.murmur.cli.command.CommandFailed;
import io.murmur.encoding.rdb.DumpedKey;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Loads a stream of keys into a cluster, in batches over several connections. Keys are not loaded in order, so a key
/// must not be added twice without a [#finish] in between. One thread adds keys; any thread may ask for [#progress].
public final class KeyLoader implements AutoCloseable {

    private static final int CONNECTIONS = 8;
    private static final int BATCH_KEYS = 512;
    private static final int BATCH_BYTES = 512 << 10;
    /// A larger batch waits until it is the only one.
    private static final int BYTES_IN_FLIGHT = 4 << 20;

    private final TargetCluster cluster;
    private final boolean replaces;
    private final Tally tally = new Tally();
    private final List<TargetSession> sessions = new ArrayList<>();
    private final BlockingQueue<TargetSession> idle = new ArrayBlockingQueue<>(CONNECTIONS);
    private final Semaphore room = new Semaphore(BYTES_IN_FLIGHT);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
    private List<DumpedKey> batch = new ArrayList<>();
    private long batchBytes;

    /// @param replaces whether keys that exist are overwritten
    public KeyLoader(TargetCluster cluster, boolean replaces) {
        this.cluster = cluster;
        this.replaces = replaces;
        for (int i = 0; i < CONNECTIONS; i++) {
            sessions.add(cluster.session());
        }
        idle.addAll(sessions);
    }

    /// Queues a key, and waits while too many are in flight. A key whose expiry time has passed by the clock of this
    /// machine is skipped, and replaces nothing.
    ///
    /// @throws CommandFailed if loading cannot go on, see [TargetSession]
    public void add(DumpedKey key) throws CommandFailed, InterruptedException {
        if (key.expiresAt() <= System.currentTimeMillis()) {
            tally.expired();
        } else if (key.key().database() >= cluster.databases()) {
            tally.refused(key, "its database is switched off; run murmur databases --on");
        } else {
            batch.add(key);
            batchBytes += key.key().length() + key.payload().length();
            key.siblings().forEach(sibling -> batchBytes += sibling.length());
            if (batch.size() >= BATCH_KEYS || batchBytes >= BATCH_BYTES) {
                dispatch();
            }
        }
    }

    private void dispatch() throws CommandFailed, InterruptedException {
        List<DumpedKey> keys = batch;
        int bytes = Math.clamp(batchBytes, 1, BYTES_IN_FLIGHT);
        batch = new ArrayList<>();
        batchBytes = 0;
        throwFailure();
        room.acquire(bytes);
        TargetSession session = idle.take();
        threads.execute(() -> {
            try {
                new BatchLoad(cluster, session, replaces, tally).load(keys);
            } catch (CommandFailed | InterruptedException | RuntimeException failed) {
                failure.compareAndSet(null, failed);
            } finally {
                idle.add(session);
                room.release(bytes);
            }
        });
    }

    private void throwFailure() throws CommandFailed {
        switch (failure.get()) {
            case null -> {}
            case CommandFailed failed -> throw failed;
            case Exception other -> throw new IllegalStateException("a batch of keys has failed", other);
        }
    }

    /// What has been done so far.
    public LoadResult progress() {
        return tally.result();
    }

    /// Waits until all keys that were added are loaded. More can be added afterwards.
    ///
    /// @throws CommandFailed if loading cannot go on, see [TargetSession]
    public LoadResult finish() throws CommandFailed, InterruptedException {
        if (!batch.isEmpty()) {
            dispatch();
        }
        room.acquire(BYTES_IN_FLIGHT);
        room.release(BYTES_IN_FLIGHT);
        throwFailure();
        return tally.result();
    }

    /// Abandons the keys that are not loaded yet.
    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
        sessions.forEach(TargetSession::close);
    }
}
