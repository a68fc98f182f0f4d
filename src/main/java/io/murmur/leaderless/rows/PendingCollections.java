package io.murmur.leaderless.rows;

import io.murmur.bytes.BytesReader;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/// The large collections of a lane that have work left, such as freeing deleted rows. Each has a marker on disk, so
/// the work continues after a restart. Mutable.
public final class PendingCollections {
    private final SequencedSet<Key> keys = new LinkedHashSet<>();

    /// The collections whose work is due [later][PendingWork#LATER]. `woken` holds those that get one turn to check
    /// whether it is due.
    private final SequencedSet<Key> waiting = new LinkedHashSet<>();

    private final SequencedSet<Key> woken = new LinkedHashSet<>();

    /// Reads the markers of a partition.
    public void load(RowStore store, int partition) {
        store.scanLocal(
                partition, new byte[] {LocalRows.PENDING}, new byte[] {LocalRows.PENDING + 1}, (marker, value) -> {
                    set(ownerOf(marker), PendingWork.ofMarker(value));
                    return true;
                });
    }

    public void onStored(List<LocalRow> rows) {
        for (LocalRow row : rows) {
            byte[] key = row.key().bytes();
            if (key[0] == LocalRows.PENDING) {
                Value value = row.value();
                set(ownerOf(key), value == null ? PendingWork.NONE : PendingWork.ofMarker(value.bytes()));
            }
        }
    }

    private void set(Key owner, PendingWork work) {
        boolean _ = work == PendingWork.NOW ? keys.add(owner) : keys.remove(owner);
        boolean _ = work == PendingWork.LATER ? waiting.add(owner) : waiting.remove(owner);
    }

    /// Gives one turn to each collection whose work may have become due.
    public void wakeWaiting() {
        woken.addAll(waiting);
    }

    private static Key ownerOf(byte[] marker) {
        return Key.ofOwned(new BytesReader(marker).skip(1).bytes());
    }

    public boolean isEmpty() {
        return keys.isEmpty() && woken.isEmpty();
    }

    /// Returns the collections whose turn it is.
    public List<Key> next(int max) {
        List<Key> due = new ArrayList<>(keys.stream().limit(max).toList());

        // The first collection may use up the whole step, so only that one moves to the end of the queue.
        if (!due.isEmpty()) {
            keys.addLast(due.getFirst());
        }
        if (!woken.isEmpty()) {
            due.add(woken.removeFirst());
        }
        return due;
    }
}
