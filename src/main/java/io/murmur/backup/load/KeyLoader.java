package io.murmur.backup.load;

import io.murmur.tool.CommandFailed;
import io.murmur.encoding.rdb.DumpWriter;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Loads a stream of keys into a cluster, in batches over several connections. Keys are not loaded in order, so a key
/// must not be added twice without a [#finish] in between. One thread adds keys; any thread may ask for [#progress].
public final class KeyLoader implements AutoCloseable {

    /// A larger batch waits until it is the only one.
    private static final int BYTES_IN_FLIGHT = 4 << 20;

    /// Collects the keys for one connection.
    private static final class Batch {

        private final int keysMax;
        /// Its part of the bytes in flight. Each batch takes at least so many, which limits the connections.
        private final int share;

        private final List<DumpedKey> keys = new ArrayList<>();
        private long bytes;

        Batch(int keysMax, int connections) {
            this.keysMax = keysMax;
            this.share = BYTES_IN_FLIGHT / connections;
        }

        /// Returns whether the batch is full.
        boolean add(DumpedKey key) {
            keys.add(key);
            byte[] payload = key.payload().bytes();
            // Strings are sent without compression.
            bytes += key.key().length()
                    + (DumpWriter.isText(payload) ? Payloads.unpackedBytes(payload) : payload.length);
            key.siblings().forEach(sibling -> bytes += sibling.length());
            return keys.size() >= keysMax || bytes >= share;
        }
    }

    /// Writes one batch.
    private interface Writer {
        void write(List<DumpedKey> batch, TargetSession session, Tally tally)
                throws CommandFailed, InterruptedException;
    }

    /// A Raft leader commits a whole pipeline at once.
    private final Batch pipelined = new Batch(512, 8);

    /// The other protocols execute one `RESTORE` of a connection at a time, so they need many connections.
    private final Batch sequential = new Batch(32, 128);

    private final TargetCluster cluster;
    private final Writer writer;
    private final Tally tally;
    private final BlockingQueue<TargetSession> idle = new LinkedBlockingQueue<>();
    private final Semaphore room = new Semaphore(BYTES_IN_FLIGHT);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
    private int sessions;

    /// The node of the newest session, so that the next one does not wait for a dead node again; -1 after a refusal.
    private int node;

    /// @param replaces whether keys that exist are overwritten
    public KeyLoader(TargetCluster cluster, boolean replaces) {
        this(cluster, replaces, (_, _) -> {});
    }

    /// @param skipped gets each key that is left alone because it exists, from one thread at a time
    public KeyLoader(TargetCluster cluster, boolean replaces, BiConsumer<Key, ExistingKeys.State> skipped) {
        this(
                cluster,
                new Tally(skipped),
                (batch, session, tally) -> new BatchLoad(cluster, session, replaces, tally).load(batch));
    }

    private KeyLoader(TargetCluster cluster, Tally tally, Writer writer) {
        this.cluster = cluster;
        this.tally = tally;
        this.writer = writer;
    }

    /// A loader that takes [Fence#asEntry]. A fence that is higher in the cluster stays, and counts as existing.
    public static KeyLoader ofFences(TargetCluster cluster) {
        return new KeyLoader(cluster, new Tally((_, _) -> {}), Fence::raise);
    }

    /// Queues a key, and waits while too many are in flight. A key whose expiry time has passed by the clock of this
    /// machine is skipped, and replaces nothing.
    ///
    /// @throws CommandFailed if loading cannot go on, see [TargetSession]
    public void add(DumpedKey key) throws CommandFailed, InterruptedException {
        if (key.key().database() < cluster.databases()) {
            Batch batch = cluster.namespaceOf(key.key()).isRaft() ? pipelined : sequential;
            if (batch.add(key)) {
                dispatch(batch);
            }
        } else if (Payloads.hasExpired(key)) {
            tally.expired();
        } else {
            tally.refused(key, "its database is switched off; run murmur databases --on");
        }
    }

    private void dispatch(Batch batch) throws CommandFailed, InterruptedException {
        if (batch.keys.isEmpty()) {
            return;
        }
        List<DumpedKey> keys = List.copyOf(batch.keys);
        int bytes = Math.clamp(batch.bytes, batch.share, BYTES_IN_FLIGHT);
        batch.keys.clear();
        batch.bytes = 0;
        throwFailure();
        room.acquire(bytes);
        TargetSession session = nextSession();
        threads.execute(() -> {
            try {
                writer.write(keys, session, tally);
            } catch (CommandFailed | InterruptedException | RuntimeException failed) {
                failure.compareAndSet(null, failed);
            } finally {
                idle.add(session);
                room.release(bytes);
            }
        });
    }

    /// Adds sessions while all are busy, until the cluster refuses one because of `connections-max`.
    private TargetSession nextSession() throws InterruptedException {
        if (idle.isEmpty() && node >= 0) {
            TargetSession added = cluster.session();
            node = added.connect(node);
            // The first session is needed in any case. It retries, and reports the error.
            if (sessions++ == 0 || node >= 0) {
                return added;
            }
        }
        return idle.take();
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
        dispatch(pipelined);
        dispatch(sequential);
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
        idle.forEach(TargetSession::close);
    }
}
