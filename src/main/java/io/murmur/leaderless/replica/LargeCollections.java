package io.murmur.leaderless.replica;

import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.rows.LocalCollection;
import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.value.RowStage;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.machine.LookupTable;
import io.murmur.machine.Safeguard;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntUnaryOperator;

/// The large collections that one batch uses. It follows all changes of heads and rows, whichever step makes them.
final class LargeCollections {
    /// Once a batch has loaded more than this many bytes of rows, further commands wait for another batch.
    static final long BATCH_BYTES_MAX = 8 << 20;

    private static final int FREEING_FACTOR = 4;

    private final BatchDraft draft;
    private final ExecuteStep.Context context;
    private final Map<Key, LargeCollection> open = new LinkedHashMap<>();
    private final LookupTable<Key, StoredObject> stored = new LookupTable<>();
    private final List<Runnable> replies = new ArrayList<>(0);

    /// The number of rows that this batch may still process to rebuild trees.
    private int rowsLeft;

    private long loadedBytes;
    private int addedRows;
    private int freedRows;

    LargeCollections(BatchDraft draft, ExecuteStep.Context context) {
        this.draft = draft;
        this.context = context;
        this.rowsLeft = context.rows().stepRows();
    }

    /// Returns the collection of a key whose object is `head`.
    LargeCollection of(ReplicaDraft replica, Key owner, StoredObject head) {
        stored.put(owner, head);
        return of(replica, owner);
    }

    LargeCollection of(ReplicaDraft replica, Key owner) {
        return open.computeIfAbsent(owner, _ -> new LargeCollection(this, draft, replica, owner, context));
    }

    /// Returns a head or a row, including the changes of this batch.
    ///
    /// @throws RowStore.Damaged if it cannot be read
    StoredObject objectOf(int partition, Key key) {
        StoredObject object = draft.hasChanged(key) ? draft.objectOf(key, StoredObject.ABSENT) : stored.get(key);
        if (object == null) {
            object = context.batch().store().object(partition, key);
            stored.put(key, object);
            loadedBytes += object.valueBytes() + RowDelta.KEY_COPIES * key.length();
        }
        return object;
    }

    boolean isLoaded(Key key) {
        return stored.contains(key);
    }

    boolean isBatchFull() {
        return loadedBytes > BATCH_BYTES_MAX;
    }

    void onChanged(Recorded recorded) {
        RowChange row = Objects.requireNonNull(recorded.row());
        addedRows += row.key().isElementRow() && !row.before().isKnown() ? 1 : 0;
        if (row.key().isElementRow()
                || row.before().hasRows()
                || row.after().hasRows()
                || !row.staleDots().isEmpty()
                || open.containsKey(row.key())) {
            of(Objects.requireNonNull(draft.replica(row.partition())), row.key().owner())
                    .onChanged(row, recorded.event());
        }
    }

    /// Returns whether a head or a row must not be purged yet, although it shows no value.
    boolean mustStay(int partition, Key key, StoredObject object) {
        boolean isStaged = key.isElementRow()
                // The lifetime of a hidden field also covers the value that readers still see.
                ? object.hasFieldLifetimes() && isStaged(objectOf(partition, key.owner()), object)
                : RowStage.isRunningIn(object, context.now().wallMillis());
        return (isStaged && context.rules().safeguards().has(Safeguard.PURGE_SPARES_COPY))
                || hasDeletedRows(partition, key, object);
    }

    private static boolean isStaged(StoredObject head, StoredObject row) {
        List<Sibling> stages = RowStage.allIn(head);
        return row.siblings().stream().anyMatch(event -> RowStage.hides(stages, event));
    }

    /// Returns whether a deleted key still has rows that only its head hides.
    private boolean hasDeletedRows(int partition, Key key, StoredObject head) {
        return !key.isElementRow()
                && !head.hasRows()
                && context.rules().safeguards().has(Safeguard.PURGE_ROWS_BEFORE_HEAD)
                && (open.containsKey(key)
                        || new LocalCollection(context.batch().store(), partition, key).mayHaveValues());
    }

    /// Returns whether a key that was handed off still has rows here. Without the head, a later delete would not find
    /// them, and they would return if this node became a replica.
    boolean needsHead(ReplicaDraft replica, Key key, StoredObject head) {
        if (!context.rules().safeguards().has(Safeguard.RELEASE_ROWS_BEFORE_HEAD)) {
            return false;
        }
        return head.hasRows()
                ? of(replica, key, head).mayHaveRows(head)
                : hasDeletedRows(replica.state().partition(), key, head);
    }

    /// Runs a step of a rebuild. The step gets the number of rows that this batch may still process, and returns
    /// how many it has processed.
    void spend(IntUnaryOperator step) {
        rowsLeft -= step.applyAsInt(rowsLeft);
    }

    /// Works like [#spend], but for freeing deleted rows. No command waits for this work, so its limit is lower.
    /// The limit grows with the number of rows that the batch adds, so that freeing keeps up with a client that
    /// deletes and refills collections.
    void spendOnFreeing(IntUnaryOperator step) {
        int stepRows = context.rows().stepRows();
        int rowsMax = Math.ceilDiv(stepRows, FREEING_FACTOR) + FREEING_FACTOR * Math.min(addedRows, stepRows);
        freedRows += step.applyAsInt(rowsMax - freedRows);
    }

    /// Defers a reply until the collections have their final state.
    void replyAtEnd(Runnable reply) {
        if (open.isEmpty()) {
            reply.run();
        } else {
            replies.add(reply);
        }
    }

    void finish() {
        open.values().forEach(LargeCollection::finish);
        replies.forEach(Runnable::run);
    }
}
