package io.murmur.storage.rocks;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Safeguard;
import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.log.LogFull;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// The only source of changes in a data directory (group commit). One thread takes all queued requests, writes them
/// as one batch, syncs once, and then completes their futures. A submitter may do that itself while the thread is idle
/// ([#writeIfIdle]). Both ways are thread-safe and keep the order of the requests.
///
/// State changes:
///
/// - Running -> Failed: a write failed. All queued requests fail, nothing more is written, and the node must stop.
/// - Running -> Closed: [#close] was called, and all queued requests are written.
///
/// If a batch does not fit on the disk, all of its requests are rejected and none is written. Later batches are not
/// affected.
///
/// Every batch has a *chain number*, which is one higher than that of the previous batch. The batch also stores the
/// highest chain number that was on disk when it was built. With these two numbers, [LogAudit] can tell whether
/// RocksDB's own log has lost writes, while batches go directly there.
public final class Committer implements AutoCloseable {

    private static final int BATCH_REQUESTS_MAX = 1024;
    private static final int BATCH_BYTES_MAX = 4 << 20;

    private final BatchWriter database;
    private final CommitterRules rules;
    private final BlockingQueue<WriteRequest> queue;
    private final StorageCounters counters;
    /// The reason why requests are rejected: a failure, or that the committer is closed. Null while it runs.
    private final AtomicReference<@Nullable StorageFailure> stopReason = new AtomicReference<>();
    private final WriteOperations batch = new WriteOperations(1 << 16);
    /// The request that [#close] queues to stop the thread after all earlier requests.
    private final WriteRequest close = WriteRequest.barrier();
    private final Thread thread;
    /// Is held while a batch is built and written.
    private final ReentrantLock turn = new ReentrantLock();
    /// The number of submitted requests that the thread has not completed.
    private final AtomicInteger unfinished = new AtomicInteger();

    private volatile boolean failed;
    private volatile long chain;
    private volatile long syncedChain;

    /// Creates a committer that is not started yet.
    ///
    /// @param chain the chain number of the last write in the database
    public Committer(BatchWriter database, long chain, StorageCounters counters, CommitterRules rules) {
        this.database = database;
        this.rules = rules;
        this.queue = new ArrayBlockingQueue<>(rules.queueMax());
        this.counters = counters;
        this.chain = chain;
        this.syncedChain = chain;
        this.thread = Thread.ofPlatform()
                .name("murmur-committer")
                .daemon(true)
                .uncaughtExceptionHandler(
                        (_, cause) -> fail(new StorageFailure("the committer failed", cause), List.of()))
                .unstarted(this::run);
    }

    public void start() {
        thread.start();
    }

    /// Queues a write. The future fails at once when the queue is full, or the committer has failed or is closed.
    public CompletableFuture<Void> submit(WriteRequest request) {
        StorageFailure reason = stopReason.get();
        unfinished.incrementAndGet();
        if (reason == null && !queue.offer(request)) {
            unfinished.decrementAndGet();
            reason = new StorageFailure("too many writes are waiting for the disk");
        }
        if (reason != null) {
            request.done().completeExceptionally(reason);
        } else if (stopReason.get() != null) {
            // The committer ended while the request was being queued. The request would otherwise wait forever.
            failAllQueued();
        }
        return request.done();
    }

    /// Like [#submit], but blocks and writes on the calling thread if no other write is in progress. That saves two
    /// thread switches.
    public CompletableFuture<Void> writeIfIdle(WriteRequest request) {
        if (unfinished.get() > 0 || !turn.tryLock()) {
            return submit(request);
        }
        try {
            if (stopReason.get() != null) {
                return submit(request);
            }
            commit(List.of(request));
        } catch (RuntimeException | Error cause) {
            fail(new StorageFailure("the committer failed", cause), List.of(request));
        } finally {
            turn.unlock();
        }
        return request.done();
    }

    /// Returns the chain number of the last write.
    public long chain() {
        return chain;
    }

    /// Returns the highest chain number up to which all writes are on disk.
    public long syncedChain() {
        return syncedChain;
    }

    public boolean hasFailed() {
        return failed;
    }

    private void run() {
        List<WriteRequest> requestsInBatch = new ArrayList<>(BATCH_REQUESTS_MAX);
        try {
            while (stopReason.get() == null) {
                takeBatch(requestsInBatch);
                commitInTurn(requestsInBatch);
                unfinished.addAndGet(-requestsInBatch.size());
                requestsInBatch.clear();
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            stop(new StorageFailure("the committer was interrupted"));
        }
    }

    private void commitInTurn(List<WriteRequest> requestsInBatch) {
        turn.lock();
        try {
            StorageFailure reason = stopReason.get();
            if (reason != null) {
                requestsInBatch.forEach(request -> request.done().completeExceptionally(reason));
                return;
            }
            commit(requestsInBatch);
            if (requestsInBatch.contains(close)) {
                stop(new StorageFailure("the data directory is closed"));
            }
        } finally {
            turn.unlock();
        }
    }

    /// Waits for one request, and then adds further queued requests until the queue is empty or the batch is full.
    private void takeBatch(List<WriteRequest> requestsInBatch) throws InterruptedException {
        WriteRequest next = queue.take();
        int bytes = 0;
        while (next != null) {
            requestsInBatch.add(next);
            bytes += next.operations() == null ? 0 : next.operations().size();
            next = requestsInBatch.size() < BATCH_REQUESTS_MAX && bytes < BATCH_BYTES_MAX ? queue.poll() : null;
        }
    }

    private void commit(List<WriteRequest> requestsInBatch) {
        boolean sync = buildBatch(requestsInBatch);
        if (batch.count() > 0 || sync) {
            if (!rules.hasSpaceFor().test(batch.size())) {
                rejectWrites(requestsInBatch);
                return;
            }
            // Only tests disable this rule, to show that replying before the sync loses writes.
            if (!rules.safeguards().has(Safeguard.ANSWER_AFTER_SYNC)) {
                complete(requestsInBatch);
            }
            try {
                write(requestsInBatch.size(), sync);
            } catch (LogFull _) {
                rejectWrites(requestsInBatch);
                return;
            } catch (StorageFailure cause) {
                fail(cause, requestsInBatch);
                return;
            }
        }
        complete(requestsInBatch);
    }

    /// Writes the batch together with the new chain numbers.
    private void write(int requestCount, boolean sync) throws StorageFailure, LogFull {
        long nextChain = chain + 1;
        batch.put(Family.META, Keys.chain(), chainRow(nextChain, syncedChain));
        long start = System.nanoTime();
        int bytes = batch.size();
        byte[] encoded = batch.toBatch();
        // Otherwise the batch would keep its large values alive until the next write.
        batch.reset();
        database.write(encoded, sync);
        chain = nextChain;
        syncedChain = sync ? nextChain : syncedChain;
        counters.recordCommit(requestCount, bytes, sync, System.nanoTime() - start);
    }

    /// Puts the requests into one batch.
    ///
    /// @return whether it must be synced
    private boolean buildBatch(List<WriteRequest> requestsInBatch) {
        boolean sync = false;
        long beganNanos = System.nanoTime();
        batch.reset();
        for (WriteRequest request : requestsInBatch) {
            WriteOperations operations = request.operations();
            if (operations != null) {
                int start = batch.size();
                batch.append(operations);
                fillInChainNumber(start, request.chainOffsets());
                sync |= request.sync();
                request.onWriteBegins().accept(beganNanos);
            }
        }
        return sync;
    }

    /// Fills in the chain number of this batch at the offsets of one request, whose operations begin at `start`.
    private void fillInChainNumber(int start, ChainOffsets offsets) {
        long nextChain = chain + 1;
        for (int i = 0; i < offsets.size(); i++) {
            int offset = start + offsets.get(i);
            batch.out().i32At(offset, (int) (nextChain >>> 32)).i32At(offset + Integer.BYTES, (int) nextChain);
        }
    }

    /// Encodes the row that every batch stores: its own chain number, and the highest one that is synced.
    public static byte[] chainRow(long chain, long syncedChain) {
        return new BytesWriter(16).i64(chain).i64(syncedChain).toByteArray();
    }

    /// Returns the chain number of a batch that this class has built.
    public static long chainOf(byte[] batch) {
        return new BytesReader(batch).skip(batch.length - 2 * Long.BYTES).i64();
    }

    private static void complete(List<WriteRequest> requestsInBatch) {
        for (WriteRequest request : requestsInBatch) {
            request.done().complete(null);
        }
    }

    private static void rejectWrites(List<WriteRequest> requestsInBatch) {
        StorageFailure diskFull = new StorageFailure("the disk is full: nothing was written");
        for (WriteRequest request : requestsInBatch) {
            // A barrier writes nothing, so it succeeds.
            if (request.operations() == null) {
                request.done().complete(null);
            } else {
                request.done().completeExceptionally(diskFull);
            }
        }
    }

    private void fail(StorageFailure cause, List<WriteRequest> requestsInBatch) {
        failed = true;
        boolean isFirstStop = stopReason.compareAndSet(null, cause);
        if (isFirstStop) {
            rules.onFatalFailure().accept(cause);
        }
        for (WriteRequest request : requestsInBatch) {
            request.done().completeExceptionally(cause);
        }
        failAllQueued();
    }

    /// Enters the state Failed because of a write on another thread.
    public void abort(StorageFailure cause) {
        fail(cause, List.of());
        thread.interrupt();
    }

    private void stop(StorageFailure reason) {
        stopReason.compareAndSet(null, reason);
        failAllQueued();
    }

    private void failAllQueued() {
        StorageFailure reason = stopReason.get();
        for (WriteRequest request = queue.poll(); request != null && reason != null; request = queue.poll()) {
            request.done().completeExceptionally(reason);
        }
    }

    /// Writes all queued requests, then stops.
    @Override
    public void close() {
        try {
            while (stopReason.get() == null && !queue.offer(close, 100, TimeUnit.MILLISECONDS)) {
                // The queue is full. Retry until the committer has taken a request or has ended.
            }
            do {
                if (stopReason.get() != null) {
                    // A write on another thread may have failed and emptied the queue, for which this one waits.
                    boolean _ = queue.offer(close);
                }
                thread.join(100);
            } while (thread.isAlive());

        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
