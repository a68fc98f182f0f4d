package io.murmur.consensus.commit;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.StepFormat;
import io.murmur.consensus.group.TransactionHeader;
import io.murmur.consensus.group.TransactionId;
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

/// The decisions of two-phase commits that are on this node's disk. Only commits are logged, and they are kept until
/// all participants have applied them. Not thread-safe.
///
/// A transaction without a decision has aborted, provided that the disk has lost nothing since it began. So each
/// transaction names the *lineage* of these decisions, which a loss of data ends.
public final class Decisions {

    /// There has been no two-phase commit since the last loss of data.
    private static final long NO_LINEAGE = 0;

    /// A full disk may hold a decision back for longer than a client should wait.
    private static final int SYNC_MILLIS_MAX = 5_000;

    private record Unsynced(TransactionId id, Runnable then) {}

    private record Deadline(TransactionId id, long nanos, Runnable late) {}

    private final long incarnation;
    private long lineage = NO_LINEAGE;
    private final Map<TransactionId, TransactionHeader> commits = new LinkedHashMap<>();
    /// They go to the log with the next decision, so that they cause no sync of their own.
    private final List<TransactionId> ended = new ArrayList<>();

    private final ArrayDeque<Unsynced> unsynced = new ArrayDeque<>();
    private final ArrayDeque<Deadline> deadlines = new ArrayDeque<>();
    /// How many of `unsynced` are in the log.
    private int appended;

    private boolean hasChanged;

    /// @param incarnation of the node's data
    /// @param checkpoint null if there is none
    public Decisions(long incarnation, byte @Nullable [] checkpoint) {
        this.incarnation = incarnation;
        if (checkpoint != null) {
            BytesReader in = new BytesReader(checkpoint);
            boolean isComplete = in.i64() == incarnation;
            long stored = in.i64();
            lineage = isComplete ? stored : NO_LINEAGE;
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

    /// The lineage for a new transaction. If a crash loses a new one, its transactions count as those of an earlier
    /// one.
    long lineage(RandomGenerator random) {
        if (lineage == NO_LINEAGE) {
            lineage = random.nextLong() | 1;
            hasChanged = true;
        }
        return lineage;
    }

    /// Whether no decision about a transaction of this node can have been lost.
    boolean isCompleteFor(TransactionId id) {
        return id.lineage() == lineage;
    }

    /// Logs a commit.
    ///
    /// @param then runs when it is on the disk
    /// @param late runs if that takes too long; `then` may still follow
    void commit(TransactionHeader header, CoordinatorHost host, Runnable then, Runnable late) {
        deadlines.add(new Deadline(header.id(), host.now().nanosAfterMillis(SYNC_MILLIS_MAX), late));
        log(header, host, then);
    }

    void tick(Now now) {
        while (!deadlines.isEmpty() && now.hasReached(deadlines.getFirst().nanos())) {
            deadlines.removeFirst().late().run();
        }
    }

    private void log(TransactionHeader header, CoordinatorHost host, Runnable then) {
        commits.put(header.id(), header);
        unsynced.add(new Unsynced(header.id(), then));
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

    Collection<TransactionHeader> open() {
        return Collections.unmodifiableCollection(commits.values());
    }

    /// All participants have applied a transaction.
    void end(TransactionId id) {
        if (commits.remove(id) != null) {
            ended.add(id);
            hasChanged = true;
        }
    }

    /// The records that were written so far are in the log.
    public void appended() {
        appended = unsynced.size();
    }

    /// The records up to the last [#appended] are on the disk.
    public void synced() {
        for (; appended > 0; appended--) {
            Unsynced one = unsynced.remove();
            if (!deadlines.isEmpty() && deadlines.getFirst().id().equals(one.id())) {
                deadlines.removeFirst();
            }
            one.then().run();
        }
    }

    /// Logs the open commits of other decisions, whose files were replaced.
    void takeOver(Decisions earlier, CoordinatorHost host) {
        LookupTable<TransactionId, Runnable> waiting = new LookupTable<>();
        earlier.unsynced.forEach(one -> waiting.put(one.id(), one.then()));
        for (TransactionHeader header : earlier.open()) {
            log(header, host, Objects.requireNonNullElse(waiting.get(header.id()), () -> {}));
        }
    }

    public boolean needsCheckpoint() {
        return hasChanged;
    }

    /// Returns a copy of the state, which another thread may write.
    public Consumer<BytesWriter> beginCheckpoint() {
        hasChanged = false;
        long current = lineage;
        List<TransactionHeader> headers = List.copyOf(commits.values());
        return out -> StepFormat.writeList(
                headers, TransactionHeader::writeTo, out.i64(incarnation).i64(current));
    }
}
