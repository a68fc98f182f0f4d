package io.murmur.consensus.commit;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.message.StepFormat;
import io.murmur.consensus.group.message.TransactionHeader;
import io.murmur.consensus.group.message.TransactionId;
import io.murmur.machine.Invariant;
import io.murmur.machine.LookupTable;
import io.murmur.machine.Now;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The coordinator's log of two-phase commit decisions on this node's disk. Only commits are logged (presumed abort),
/// and each is kept until all participants have applied it. Not thread-safe.
///
/// A transaction without a logged decision has aborted, but only if the disk has lost no data since the transaction
/// began. To check this, each transaction id contains the *lineage* of these decisions. The lineage is a random
/// number that changes after a loss of data.
public final class Decisions {

    /// The lineage when there has been no two-phase commit since the last loss of data.
    private static final long NO_LINEAGE = 0;

    /// The longest time that a client waits for a decision to be synced. A full disk can delay the sync for longer.
    private static final int SYNC_MILLIS_MAX = 5_000;

    private record Unsynced(TransactionId id, Runnable onSynced) {}

    private record Deadline(TransactionId id, long nanos, Runnable onTimeout) {}

    private final long incarnation;
    private long lineage = NO_LINEAGE;
    private final Map<TransactionId, TransactionHeader> commits = new LinkedHashMap<>();
    /// The commits that all participants have applied. They are logged with the next decision, so they need no extra
    /// sync.
    private final List<TransactionId> ended = new ArrayList<>();

    private final ArrayDeque<Unsynced> unsynced = new ArrayDeque<>();
    private final ArrayDeque<Deadline> deadlines = new ArrayDeque<>();
    /// The number of entries at the head of `unsynced` that have been appended to the log.
    private int appended;

    private boolean hasChanged;

    /// Restores the decisions from a checkpoint.
    ///
    /// @param incarnation the incarnation of the node's data
    /// @param checkpoint the last checkpoint, or null if there is none
    public Decisions(long incarnation, byte @Nullable [] checkpoint) {
        this.incarnation = incarnation;
        if (checkpoint != null) {
            BytesReader in = new BytesReader(checkpoint);
            // Another incarnation means that the disk has lost data, so decisions of the stored lineage may be
            // missing.
            boolean isComplete = in.i64() == incarnation;
            long storedLineage = in.i64();
            lineage = isComplete ? storedLineage : NO_LINEAGE;
            StepFormat.readList(in, TransactionHeader::readFrom).forEach(header -> commits.put(header.id(), header));
        }
    }

    /// Applies a record of the log.
    public void replay(BytesReader in) {
        TransactionHeader header = TransactionHeader.readFrom(in);
        commits.put(header.id(), header);
        StepFormat.readList(in, TransactionId::readFrom).forEach(commits::remove);
        hasChanged = true;
    }

    /// Returns the lineage for a new transaction, and chooses one if there is none. If a crash loses a new lineage,
    /// its transactions are treated as transactions from before a loss of data.
    long lineage(RandomGenerator random) {
        if (lineage == NO_LINEAGE) {
            // Setting the lowest bit ensures that the result is not `NO_LINEAGE`.
            lineage = random.nextLong() | 1;
            hasChanged = true;
        }
        return lineage;
    }

    /// Returns whether a decision about this transaction, which this node has coordinated, cannot have been lost.
    boolean isCompleteFor(TransactionId id) {
        return id.lineage() == lineage;
    }

    /// Logs a commit.
    ///
    /// @param onSynced runs when the commit is on disk
    /// @param onTimeout runs if the sync takes too long. `onSynced` may still run afterwards
    void commit(TransactionHeader header, CoordinatorHost host, Runnable onSynced, Runnable onTimeout) {
        Invariant.check(header.isTwoPhase(), "only two-phase commits are logged by their coordinator");
        deadlines.add(new Deadline(header.id(), host.now().nanosAfterMillis(SYNC_MILLIS_MAX), onTimeout));
        log(header, host, onSynced);
    }

    /// Runs the timeout callbacks of the commits whose sync is overdue.
    void tick(Now now) {
        while (!deadlines.isEmpty() && now.hasReached(deadlines.getFirst().nanos())) {
            deadlines.removeFirst().onTimeout().run();
        }
    }

    private void log(TransactionHeader header, CoordinatorHost host, Runnable onSynced) {
        commits.put(header.id(), header);
        unsynced.add(new Unsynced(header.id(), onSynced));
        hasChanged = true;
        host.log(out -> {
            header.writeTo(out);
            StepFormat.writeList(ended, TransactionId::writeTo, out);
        });
        ended.clear();
    }

    boolean isCommitted(TransactionId id) {
        return commits.containsKey(id);
    }

    Collection<TransactionHeader> openCommits() {
        return Collections.unmodifiableCollection(commits.values());
    }

    /// Drops a commit that all participants have applied.
    void end(TransactionId id) {
        if (commits.remove(id) != null) {
            ended.add(id);
            hasChanged = true;
        }
    }

    /// Records that the decisions written so far are being appended to the log.
    public void appended() {
        appended = unsynced.size();
    }

    /// Records that the decisions up to the last call of [#appended] are on disk, and continues their transactions.
    public void onSynced() {
        Invariant.check(appended <= unsynced.size(), "only logged decisions can be synced");
        for (; appended > 0; appended--) {
            Unsynced decision = unsynced.remove();
            // Deadlines are in the order of the decisions. A decision has none if it timed out or was taken over.
            if (!deadlines.isEmpty() && deadlines.getFirst().id().equals(decision.id())) {
                deadlines.removeFirst();
            }
            decision.onSynced().run();
        }
    }

    /// Logs the open commits of `previous` again, because the files that held them have been replaced.
    void takeOver(Decisions previous, CoordinatorHost host) {
        LookupTable<TransactionId, Runnable> callbacks = new LookupTable<>();
        previous.unsynced.forEach(decision -> callbacks.put(decision.id(), decision.onSynced()));
        for (TransactionHeader header : previous.openCommits()) {
            log(header, host, Objects.requireNonNullElse(callbacks.get(header.id()), () -> {}));
        }
    }

    public boolean needsCheckpoint() {
        return hasChanged;
    }

    /// Returns a writer for a copy of the current state. The writer may run on another thread.
    public Consumer<BytesWriter> beginCheckpoint() {
        hasChanged = false;
        long currentLineage = lineage;
        List<TransactionHeader> headers = List.copyOf(commits.values());
        return out -> StepFormat.writeList(
                headers, TransactionHeader::writeTo, out.i64(incarnation).i64(currentLineage));
    }
}
