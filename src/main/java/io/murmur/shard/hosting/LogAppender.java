package io.murmur.shard.hosting;

import io.murmur.consensus.commit.Decisions;
import io.murmur.machine.Invariant;
import io.murmur.machine.Safeguard;
import io.murmur.storage.log.Log;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Appends the record of a batch to the log, and notifies its replicas when it is on disk. Used only on the shard's
/// thread.
///
/// The write may run on another thread, see `LogWriter`. Only one record is written at a time. Meanwhile the shard
/// runs further batches, and their changes combine into the next record.
///
/// While compactions lag, a pause follows each record, as if the disk were slower. Followers can commit without their
/// leader, so the shard also defers commands once the next record has used up a short pause. Delaying a checkpoint
/// instead would stop the whole shard for seconds, and cause elections.
final class LogAppender {

    /// The most that one write adds to [#diskNanos].
    private static final long DISK_NANOS_RISE = 100_000;

    /// The longest pause is the election timeout divided by this number, because a probe or a vote can wait for two
    /// pauses. A very large record thus exceeds the pace.
    private static final int LONGEST_PAUSE_DIVISOR = 5;

    /// Commands fill a record until its pause reaches the longest one divided by this number.
    private static final int USUAL_PAUSE_DIVISOR = 5;

    private static final long NANOS_PER_MILLI = 1_000_000;

    /// A record that is being written.
    private static final class Appending implements Runnable {
        private final Log.Write write;
        private final List<GroupHost> hosts;
        private final long bytes;
        private final ShardThread thread;
        private final long startNanos;

        /// Set by the thread that runs the write.
        private volatile long endNanos;

        private Appending(Log.Write write, List<GroupHost> hosts, long bytes, ShardThread thread) {
            this.write = write;
            this.hosts = hosts;
            this.bytes = bytes;
            this.thread = thread;
            this.startNanos = thread.nanos();
        }

        @Override
        public void run() {
            write.run();
            endNanos = thread.nanos();
        }
    }

    private final ShardDependencies dependencies;
    private final ShardThread thread;
    private final Batch batch;
    private final ShardFiles files;
    private final Log log;
    private final Decisions decisions;
    private final long pauseNanosMax;

    /// The background tasks that wait until the record is on disk.
    private final List<Runnable> waitingTasks = new ArrayList<>();

    private @Nullable Appending appending;
    private long diskNanos;

    /// The time until which the appended records have used up the pace.
    private long pacedUntilNanos;

    private boolean isPaused;

    LogAppender(ShardDependencies dependencies, ShardThread thread, Batch batch, ShardFiles files) {
        this.dependencies = dependencies;
        this.thread = thread;
        this.batch = batch;
        this.files = files;
        this.log = files.log();
        this.decisions = files.decisions();
        this.pauseNanosMax = files.settings().raft().electionTimeoutMillis() * NANOS_PER_MILLI / LONGEST_PAUSE_DIVISOR;
        this.pacedUntilNanos = thread.now().nanos();
    }

    /// Returns whether another thread is writing a record, or the pause after a record has not ended.
    boolean isBusy() {
        return appending != null || isPaused;
    }

    /// Returns whether the pace leaves room for another command in the next record. The entries of other leaders do
    /// not count, or they could starve this node's commands.
    boolean admitsCommands() {
        return batch.commandBytes() * files.stored().paceNanosPerByte() <= pauseNanosMax / USUAL_PAUSE_DIVISOR;
    }

    /// Returns how long the current write has been running, or 0 if there is none.
    long syncingNanos() {
        return appending == null ? 0 : thread.nanos() - appending.startNanos;
    }

    /// Returns the time that the disk needs for a record. The estimate falls at once and rises slowly, because many
    /// writes take longer only because they wait for a core.
    long diskNanos() {
        return diskNanos;
    }

    /// Takes the record of the batch, and starts to write and sync it.
    void append() throws IOException {
        Invariant.check(appending == null, "only one record may be written at a time");
        ByteBuffer record = batch.takeRecord();
        List<GroupHost> hosts = batch.writing.drain();
        hosts.forEach(host -> host.group().appended());
        decisions.appended();
        Appending started = new Appending(log.beginWrite(record), hosts, record.remaining(), thread);
        appending = started;
        pace(started);
        if (dependencies.logWriter().start(started, () -> thread.runLater(() -> end(started, 0)))) {
            end(started, started.endNanos - started.startNanos);
        }
    }

    /// Pauses for as long as the record exceeds the pace. Times below a millisecond add up over several records.
    private void pace(Appending record) {
        long owedNanos = Math.max(0, pacedUntilNanos - record.startNanos)
                + record.bytes * files.stored().paceNanosPerByte();
        long pauseNanos = Math.min(owedNanos, pauseNanosMax);
        pacedUntilNanos = record.startNanos + pauseNanos;
        isPaused = pauseNanos >= NANOS_PER_MILLI;
        if (isPaused) {
            thread.runAfter(pauseNanos / NANOS_PER_MILLI, () -> isPaused = false);
        }
    }

    /// Blocks until the current write has ended, and notifies its replicas.
    void await() {
        Appending awaited = appending;
        if (awaited != null) {
            long startNanos = thread.nanos();
            dependencies.logWriter().await();
            thread.refreshTime();
            end(awaited, thread.nanos() - startNanos);
        }
    }

    /// Blocks until the current write has ended, and notifies no replica. The files may be closed afterwards.
    void abandon() {
        if (appending != null) {
            appending = null;
            waitingTasks.clear();
            dependencies.logWriter().await();
        }
    }

    /// Continues after a write, unless [#await] or [#abandon] has already dealt with it.
    ///
    /// @param blockedNanos how long the shard's thread has waited for the write
    private void end(Appending ended, long blockedNanos) {
        if (!ended.equals(appending)) {
            return;
        }
        appending = null;
        // After a failure, the log has stopped the node.
        if (log.endWrite(ended.write)) {
            files.progress().onSynced(log.lastRecord());
            batch.endSync(blockedNanos);
            long nanos = ended.endNanos - ended.startNanos;
            diskNanos = Math.min(nanos, diskNanos + DISK_NANOS_RISE);
            dependencies.syncs().synced(ended.hosts.size(), ended.bytes, nanos);
            waitingTasks.forEach(dependencies.background()::execute);
            waitingTasks.clear();
            ended.hosts.forEach(host -> host.touch().synced());
            decisions.onSynced();
        }
    }

    /// Runs a task in the background once all appended records are on disk. Tasks keep their order.
    ///
    /// The row store refers to log records by their numbers. If it named a record that a power failure then takes
    /// away, the next start would refuse the log, or would skip the new record that gets the same number.
    void executeAfterSync(Runnable task) {
        if (appending != null && files.settings().safeguards().has(Safeguard.CHECKPOINT_AFTER_SYNC)) {
            waitingTasks.add(task);
        } else {
            dependencies.background().execute(task);
        }
    }
}
