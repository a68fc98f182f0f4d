package io.murmur.storage.rocks;

import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Safeguard;
import io.murmur.storage.failure.StorageFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// The only writer of a data directory's database (group commit). One thread takes all queued requests, writes them
/// as one RocksDB batch, syncs once, and then completes their futures. [#submit] is thread-safe and keeps the order
/// of each submitter's requests.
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
/// highest chain number that was on disk when it was built. With these two numbers, [LogAudit] can distinguish a log
/// that lost writes from a log whose last writes were never synced.
public final class Committer implements AutoCloseable {

    private static final int BATCH_REQUESTS_MAX = 1024;
    private static final int BATCH_BYTES_MAX = 4 << 20;

    private final BatchWriter database;
    private final CommitterRules rules;
    private final BlockingQueue<WriteRequest> queue;
    private final StorageCounters counters;
    /// The reason why requests are rejected: a failure, or that the committer is closed. Null while it runs.
    private final AtomicReference<@Nullable StorageFailure> ended = new AtomicReference<>();
    private final WriteOperations batch = new WriteOperations(1 << 16);
    /// The request that [#close] queues to stop the thread after all earlier requests.
    private final WriteRequest close = WriteRequest.barrier();
    private final Thread thread;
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
        StorageFailure reason = ended.get();
        if (reason == null && !queue.offer(request)) {
            reason = new StorageFailure("too many writes are waiting for the disk");
        }
        if (reason != null) {
            request.done().completeExceptionally(reason);
        } else if (ended.get() != null) {
            // The committer ended while the request was being queued. The request would otherwise wait forever.
            failAllQueued();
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
        List<WriteRequest> taken = new ArrayList<>(BATCH_REQUESTS_MAX);
        try {
            while (ended.get() == null) {
                take(taken);
                commit(taken);
                if (taken.contains(close)) {
                    end(new StorageFailure("the data directory is closed"));
                }
                taken.clear();
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            end(new StorageFailure("the committer was interrupted"));
        }
    }

    /// Waits for one request, and then adds further queued requests until the queue is empty or the batch is full.
    private void take(List<WriteRequest> taken) throws InterruptedException {
        WriteRequest next = queue.take();
        int bytes = 0;
        while (next != null) {
            taken.add(next);
            bytes += next.operations() == null ? 0 : next.operations().size();
            next = taken.size() < BATCH_REQUESTS_MAX && bytes < BATCH_BYTES_MAX ? queue.poll() : null;
        }
    }

    private void commit(List<WriteRequest> taken) {
        boolean sync = build(taken);
        if (batch.count() > 0) {
            if (!rules.hasRoomFor().test(batch.size())) {
                refuseWrites(taken);
                return;
            }
            // Only tests disable this rule, to show that replying before the sync loses writes.
            if (!rules.safeguards().has(Safeguard.ANSWER_AFTER_SYNC)) {
                complete(taken);
            }
            StorageFailure cause = write(taken.size(), sync);
            if (cause != null) {
                fail(cause, taken);
                return;
            }
        }
        complete(taken);
    }

    /// Writes the batch together with the new chain numbers. Returns the failure, or null on success.
    private @Nullable StorageFailure write(int requests, boolean sync) {
        long number = chain + 1;
        batch.put(Family.META, Keys.chain(), chainRow(number, syncedChain));
        long start = System.nanoTime();
        try {
            database.write(batch.toBatch(), sync);
        } catch (StorageFailure cause) {
            return cause;
        }
        chain = number;
        syncedChain = sync ? number : syncedChain;
        counters.committed(requests, batch.size(), sync, System.nanoTime() - start);
        return null;
    }

    /// Puts the requests into one batch.
    ///
    /// @return whether it must be synced
    private boolean build(List<WriteRequest> taken) {
        boolean sync = false;
        long began = System.nanoTime();
        batch.reset();
        for (WriteRequest request : taken) {
            WriteOperations operations = request.operations();
            if (operations != null) {
                int start = batch.size();
                batch.append(operations);
                writeChain(start, request.records());
                sync |= request.sync();
                request.begun().accept(began);
            }
        }
        return sync;
    }

    /// Fills in the chain number of this batch at the offsets of one request, whose operations begin at `start`.
    private void writeChain(int start, ChainOffsets places) {
        long number = chain + 1;
        for (int i = 0; i < places.size(); i++) {
            int place = start + places.at(i);
            batch.out().i32At(place, (int) (number >>> 32)).i32At(place + Integer.BYTES, (int) number);
        }
    }

    /// Encodes the row that every batch stores: its own chain number, and the highest one that is synced.
    public static byte[] chainRow(long chain, long syncedChain) {
        return new BytesWriter(16).i64(chain).i64(syncedChain).toByteArray();
    }

    private static void complete(List<WriteRequest> taken) {
        for (WriteRequest request : taken) {
            request.done().complete(null);
        }
    }

    private static void refuseWrites(List<WriteRequest> taken) {
        StorageFailure full = new StorageFailure("the disk is full: nothing was written");
        for (WriteRequest request : taken) {
            // A barrier writes nothing, so it succeeds.
            if (request.operations() == null) {
                request.done().complete(null);
            } else {
                request.done().completeExceptionally(full);
            }
        }
    }

    private void fail(StorageFailure cause, List<WriteRequest> taken) {
        failed = true;
        boolean first = ended.compareAndSet(null, cause);
        if (first) {
            rules.fatal().accept(cause);
        }
        for (WriteRequest request : taken) {
            request.done().completeExceptionally(cause);
        }
        failAllQueued();
    }

    private void end(StorageFailure reason) {
        ended.compareAndSet(null, reason);
        failAllQueued();
    }

    private void failAllQueued() {
        StorageFailure reason = ended.get();
        for (WriteRequest request = queue.poll(); request != null && reason != null; request = queue.poll()) {
            request.done().completeExceptionally(reason);
        }
    }

    /// Writes all queued requests, then stops.
    @Override
    public void close() {
        try {
            while (ended.get() == null && !queue.offer(close, 100, TimeUnit.MILLISECONDS)) {
                // The queue is full. Retry until the committer has taken a request or has ended.
            }
            thread.join();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
