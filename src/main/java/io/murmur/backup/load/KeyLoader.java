package io.murmur.backup.load;

import io.murmur.encoding.rdb.DumpWriter;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Key;
import io.murmur.tool.CommandFailed;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Loads a stream of keys into a cluster, in batches over several connections. A restore and an import write their
/// keys through this class.
///
/// Batches run concurrently, so keys are not loaded in order. The same key must therefore not be added twice without
/// a call of [#finish] in between. Only one thread may add keys, but any thread may call [#progress].
public final class KeyLoader implements AutoCloseable {

    /// The limit on the total size of the batches in flight. A batch that exceeds it waits until no other batch is
    /// in flight.
    private static final int BYTES_IN_FLIGHT_MAX = 4 << 20;

    /// Collects the keys for one connection.
    private static final class Batch {

        private final int keysMax;
        private final BatchSize size;
        /// The batch's share of [#BYTES_IN_FLIGHT_MAX]. Every batch reserves at least this many bytes, which limits
        /// the number of connections.
        private final int shareBytes;

        private final List<DumpedKey> keys = new ArrayList<>();
        private long bytes;

        Batch(int keysMin, int keysMax, int connections) {
            this.size = new BatchSize(keysMin, keysMax);
            this.keysMax = keysMax;
            this.shareBytes = BYTES_IN_FLIGHT_MAX / connections;
        }

        /// Adds a key, and returns whether the batch is full.
        boolean add(DumpedKey key) {
            keys.add(key);
            byte[] payload = key.payload().bytes();
            // Count the uncompressed size of a string, because strings are sent uncompressed.
            bytes += key.key().length()
                    + (DumpWriter.isText(payload) ? Payloads.estimateUncompressedBytes(payload) : payload.length);
            key.siblings().forEach(sibling -> bytes += sibling.length());
            int keysNow = size.keys();
            return keys.size() >= keysNow || bytes >= (long) shareBytes * keysNow / keysMax;
        }
    }

    /// Writes one batch.
    private interface BatchWriter {
        void write(List<DumpedKey> batch, TargetSession session, LoadCounter counter)
                throws CommandFailed, InterruptedException;
    }

    /// The pending batch for `raft` namespaces. It can be large, because a Raft leader commits a whole pipeline at
    /// once.
    private final Batch raftBatch = new Batch(64, 512, 8);

    /// The pending batch for leaderless namespaces. The commands of a pipeline share their messages and disk writes.
    private final Batch leaderlessBatch;

    /// The pending batch for `paxos` namespaces, and for the leaderless ones of earlier releases. They execute only one
    /// `RESTORE` at a time per connection, so they need small batches and many connections.
    private final Batch serialBatch = new Batch(32, 32, 128);

    private final TargetCluster cluster;
    private final BatchWriter writer;
    private final LoadCounter counter;
    private final BlockingQueue<TargetSession> idleSessions = new LinkedBlockingQueue<>();
    private final Semaphore availableBytes = new Semaphore(BYTES_IN_FLIGHT_MAX);
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final AtomicReference<@Nullable Exception> firstFailure = new AtomicReference<>();
    private final AtomicInteger unfinishedBatches = new AtomicInteger();
    private int sessionCount;
    private long evictableCount;

    /// The index of the node that accepted the newest session. The next session starts there, so that it does not
    /// wait for a dead node again. The value is -1 once no node has accepted a new session.
    private int nodeIndex;

    /// @param replaces whether to overwrite keys that already exist
    public KeyLoader(TargetCluster cluster, boolean replaces) {
        this(cluster, replaces, (_, _) -> {});
    }

    /// @param replaces whether to overwrite keys that already exist
    /// @param onSkipped receives each key that is skipped because it exists. It is called by one thread at a time.
    public KeyLoader(TargetCluster cluster, boolean replaces, BiConsumer<Key, ExistingKeys.State> onSkipped) {
        this(
                cluster,
                new LoadCounter(onSkipped),
                (batch, session, counter) -> new BatchLoad(cluster, session, replaces, counter).load(batch));
    }

    private KeyLoader(TargetCluster cluster, LoadCounter counter, BatchWriter writer) {
        this.cluster = cluster;
        this.counter = counter;
        this.writer = writer;
        // The clients of a moving namespace wait behind the batches, so each node gets only one at a time.
        int connections =
                cluster.isHiddenCopy() ? Math.clamp(cluster.addresses().size(), 2, 8) : 8;
        this.leaderlessBatch = new Batch(128, 256, connections);
        if (cluster.isHiddenCopy()) {
            // The nodes take turns. A move needs all of them anyway, whereas a restore may reach only one.
            idleSessions.addAll(cluster.sessionsOnAllNodes());
            sessionCount = idleSessions.size();
        }
    }

    /// Returns a loader for fences in the form of [Fence#toEntry]. A fence that is already higher in the cluster
    /// stays unchanged, and counts as an existing key.
    public static KeyLoader forFences(TargetCluster cluster) {
        return new KeyLoader(cluster, new LoadCounter((_, _) -> {}), Fence::raise);
    }

    /// Returns a loader that sends a command such as `DEL` for each key, and ignores the values.
    static KeyLoader forCommand(TargetCluster cluster, String command) {
        return new KeyLoader(cluster, new LoadCounter((_, _) -> {}), (batch, session, _) -> {
            List<TargetCommand> commands = batch.stream()
                    .map(key -> TargetCommand.forKey(key.key(), command))
                    .toList();
            for (TargetSession.Result result : session.sendAll(commands)) {
                TargetSession.throwIfError(command, result.reply());
            }
        });
    }

    /// Queues a key. Blocks while too many bytes are in flight. If the key has expired by the cluster's
    /// clock, it is skipped and replaces nothing.
    ///
    /// @throws CommandFailed if loading cannot continue. See [TargetSession] for the causes.
    public void add(DumpedKey key) throws CommandFailed, InterruptedException {
        if (key.key().database() < cluster.databases()) {
            Batch batch = batchFor(cluster.namespaceOf(key.key()));
            evictableCount += cluster.mayEvict(key) && !Payloads.hasExpired(key, cluster.nowMillis()) ? 1 : 0;
            if (batch.add(key)) {
                dispatch(batch);
            }
        } else if (Payloads.hasExpired(key, cluster.nowMillis())) {
            counter.expired();
        } else {
            counter.refused(key, "its database is switched off; run murmur databases --on");
        }
    }

    private Batch batchFor(TargetNamespace namespace) {
        if (namespace.isRaft()) {
            // A pipeline waits whenever it changes groups, which the changed keys of a move do at almost every key.
            return cluster.isHiddenCopy() && !namespace.together() ? serialBatch : raftBatch;
        }
        return namespace.isLeaderless() && cluster.hasPipelinedRestore() ? leaderlessBatch : serialBatch;
    }

    private void dispatch(Batch batch) throws CommandFailed, InterruptedException {
        if (batch.keys.isEmpty()) {
            return;
        }
        List<DumpedKey> keys = List.copyOf(batch.keys);
        int bytesMin = batch.size.beginBatch() ? BYTES_IN_FLIGHT_MAX : batch.shareBytes;
        // The upper bound lets an oversized batch run, although only when no other batch is in flight.
        int bytes = Math.clamp(batch.bytes, bytesMin, BYTES_IN_FLIGHT_MAX);
        batch.keys.clear();
        batch.bytes = 0;
        throwIfFailed();
        availableBytes.acquire(bytes);
        TargetSession session = nextSession();
        unfinishedBatches.incrementAndGet();
        executor.execute(() -> {
            try {
                long startNanos = System.nanoTime();
                writer.write(keys, session, counter);
                batch.size.record(System.nanoTime() - startNanos);
                unfinishedBatches.decrementAndGet();
            } catch (CommandFailed | InterruptedException | RuntimeException failed) {
                firstFailure.compareAndSet(null, failed);
            } finally {
                idleSessions.add(session);
                availableBytes.release(bytes);
            }
        });
    }

    /// Returns a session for the next batch. If all sessions are busy, this method opens another one. Once the
    /// cluster rejects a connection because of `connections-max`, it waits for an idle session instead.
    private TargetSession nextSession() throws InterruptedException {
        if (idleSessions.isEmpty() && nodeIndex >= 0) {
            TargetSession newSession = cluster.session();
            nodeIndex = newSession.connect(nodeIndex);
            // Use the first session even if it could not connect. It will retry, and report the error.
            if (sessionCount++ == 0 || nodeIndex >= 0) {
                return newSession;
            }
        }
        return idleSessions.take();
    }

    private void throwIfFailed() throws CommandFailed {
        switch (firstFailure.get()) {
            case null -> {}
            case CommandFailed failed -> throw failed;
            case Exception other -> throw new IllegalStateException("a batch of keys has failed", other);
        }
    }

    /// Returns the counts so far.
    public LoadResult progress() {
        return counter.result();
    }

    /// Returns a message for the user if a size limit may evict some of the added keys.
    public Optional<String> evictionNotice() {
        return evictableCount == 0
                ? Optional.empty()
                : Optional.of("A size limit may evict " + KeyNames.count(evictableCount)
                        + " of this run, or has already done so. bin/murmur status shows the evictions.");
    }

    /// Returns a message for the user if a batch has failed or is still running. [#progress] may lack its keys.
    public Optional<String> incompleteCountNotice() {
        return unfinishedBatches.get() == 0
                ? Optional.empty()
                : Optional.of("More keys may have been written or replaced before the load stopped.");
    }

    /// Waits until all added keys are loaded. More keys can be added afterwards.
    ///
    /// @throws CommandFailed if loading cannot continue. See [TargetSession] for the causes.
    public LoadResult finish() throws CommandFailed, InterruptedException {
        dispatch(raftBatch);
        dispatch(leaderlessBatch);
        dispatch(serialBatch);
        // All permits are available only when no batch is in flight, so this waits for every batch.
        availableBytes.acquire(BYTES_IN_FLIGHT_MAX);
        availableBytes.release(BYTES_IN_FLIGHT_MAX);
        throwIfFailed();
        return counter.result();
    }

    /// Closes the sessions, and abandons the keys that are not loaded yet.
    @Override
    public void close() {
        executor.shutdownNow();
        executor.close();
        idleSessions.forEach(TargetSession::close);
    }
}
