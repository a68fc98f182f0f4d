package io.murmur.storage.model;

import io.murmur.machine.Key;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.JournalStore;
import io.murmur.storage.SnapshotStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A model of the journals, snapshots and rows of a data directory. Each method is one step that happens as a
/// whole or not at all, as in [JournalStore] and [SnapshotStore]. A crash loses the last steps. Not
/// thread-safe.
///
/// Data directories with the same content have the same text. A journal to which nothing was ever appended
/// counts as none.
public final class ModelDataDirectory {

    /// The journal of one persistence id. Its highest sequence number stays when events are deleted.
    private static final class Journal {
        private long highest;
        private final TreeMap<Long, byte[]> events = new TreeMap<>();
        private final TreeMap<Long, byte[]> snapshots = new TreeMap<>();

        Journal copy() {
            Journal copy = new Journal();
            copy.highest = highest;
            copy.events.putAll(events);
            copy.snapshots.putAll(snapshots);
            return copy;
        }

        @Override
        public String toString() {
            return "highest " + highest + ", events " + textOf(events) + ", snapshots " + textOf(snapshots);
        }
    }

    private final TreeMap<String, Journal> journals = new TreeMap<>();
    private final TreeMap<Key, byte[]> rows = new TreeMap<>();

    /// Reads the content of a real data directory.
    ///
    /// @param rowOf reads a row; returns null if there is none
    public static ModelDataDirectory of(DataDirectory dataDirectory, List<String> ids, Set<Key> keys, RowReader rowOf)
            throws IOException {
        ModelDataDirectory held = new ModelDataDirectory();
        for (String id : ids) {
            held.journals.put(id, read(dataDirectory, id));
        }
        for (Key key : keys) {
            byte[] row = rowOf.read(key);
            if (row != null) {
                held.rows.put(key, row);
            }
        }
        return held;
    }

    /// Reads a row of the real data directory.
    @FunctionalInterface
    public interface RowReader {
        byte @Nullable [] read(Key key) throws IOException;
    }

    private static Journal read(DataDirectory dataDirectory, String id) {
        Journal journal = new Journal();
        JournalStore events = new JournalStore(dataDirectory);
        journal.highest = events.highestSequence(id).join();
        events.replay(
                        id,
                        new JournalStore.Range(1, Long.MAX_VALUE, Long.MAX_VALUE),
                        event -> journal.events.put(event.sequence(), event.content()))
                .join();
        SnapshotStore snapshots = new SnapshotStore(dataDirectory);
        Function<Long, Optional<SnapshotStore.StoredSnapshot>> newestUpTo = sequence -> snapshots
                .newest(id, new SnapshotStore.Bounds(0, sequence, Long.MIN_VALUE, Long.MAX_VALUE))
                .join();
        Optional<SnapshotStore.StoredSnapshot> found = newestUpTo.apply(Long.MAX_VALUE);
        while (found.isPresent()) {
            long sequence = found.get().metadata().sequence();
            journal.snapshots.put(sequence, found.get().content());
            found = newestUpTo.apply(sequence - 1);
        }
        return journal;
    }

    /// Appends events and their rows, all or none of them. An empty row deletes the old one.
    public void append(String id, List<byte[]> events, Map<Key, byte[]> theirRows) {
        Journal journal = journal(id);
        events.forEach(event -> journal.events.put(++journal.highest, event));
        theirRows.forEach((key, row) -> {
            if (row.length == 0) {
                rows.remove(key);
            } else {
                rows.put(key, row);
            }
        });
    }

    public void saveSnapshot(String id, long sequence, byte[] state) {
        journal(id).snapshots.put(sequence, state);
    }

    /// Deletes the events up to `sequence`, inclusive.
    public void deleteEvents(String id, long sequence) {
        journal(id).events.headMap(sequence, true).clear();
    }

    /// Deletes the snapshots up to `sequence`, inclusive.
    public void deleteSnapshots(String id, long sequence) {
        journal(id).snapshots.headMap(sequence, true).clear();
    }

    /// Returns the sequence number of the last event that was ever appended, 0 if none.
    public long highest(String id) {
        return journal(id).highest;
    }

    /// Returns the sequence numbers of the snapshots, in order.
    public List<Long> snapshots(String id) {
        return List.copyOf(journal(id).snapshots.keySet());
    }

    /// Returns the newest snapshot; null if there is none.
    public byte @Nullable [] newestSnapshot(String id) {
        var newest = journal(id).snapshots.lastEntry();
        return newest == null ? null : newest.getValue();
    }

    /// Returns the events that a start replays: those after the newest snapshot.
    ///
    /// @throws IllegalStateException if some of them have been deleted
    public List<byte[]> replayed(String id) {
        Journal journal = journal(id);
        long from = journal.snapshots.isEmpty() ? 0 : journal.snapshots.lastKey();
        var replayed = journal.events.tailMap(from, false);
        if (replayed.size() != Math.max(0, journal.highest - from)) {
            throw new IllegalStateException(id + " lacks events behind its newest snapshot: " + journal);
        }
        return new ArrayList<>(replayed.values());
    }

    public byte @Nullable [] row(Key key) {
        return rows.get(key);
    }

    public Set<Key> keys() {
        return rows.keySet();
    }

    public ModelDataDirectory copy() {
        ModelDataDirectory copy = new ModelDataDirectory();
        journals.forEach((id, journal) -> copy.journals.put(id, journal.copy()));
        copy.rows.putAll(rows);
        return copy;
    }

    private Journal journal(String id) {
        return journals.computeIfAbsent(id, _ -> new Journal());
    }

    @Override
    public String toString() {
        String text = journals.entrySet().stream()
                .filter(entry -> entry.getValue().highest > 0)
                .map(entry -> entry.getKey() + ": " + entry.getValue() + "\n")
                .collect(Collectors.joining());
        return text + "rows " + textOf(rows);
    }

    /// Lists the entries, each with a hash of its content.
    private static String textOf(Map<?, byte[]> entries) {
        return entries.entrySet().stream()
                .map(entry -> entry.getKey() + "#" + Integer.toHexString(Arrays.hashCode(entry.getValue())))
                .collect(Collectors.joining(" ", "[", "]"));
    }
}
