package io.murmur.backup.move;

import io.murmur.cluster.ring.Partitions;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// Reorders a stream of keys within a window, so that successive keys mostly belong to the same partition. A pipeline
/// to a `raft` namespace with several groups waits at each change of the group, and a leaderless replica has to read
/// other blocks. Not thread-safe.
///
/// The keys leave by ascending position, and after the highest one the next sweep begins. Those of one partition keep
/// their order. While the window fills, every third key leaves. The mover throttles only its writes, so it would
/// otherwise read a whole window at full speed.
final class SortWindow {

    private static final int KEYS_MAX = 16_384;
    private static final int BYTES_MAX = 4 << 20;

    private final Partitions partitions;
    private final TreeMap<Long, ArrayDeque<DumpedKey>> keysByPosition = new TreeMap<>();
    private long position;
    private int keys;
    private long bytes;
    private long takenSinceEmpty;

    SortWindow(Partitions partitions) {
        this.partitions = partitions;
    }

    private long positionOf(Key key) {
        return (long) key.database() << Integer.SIZE | partitions.of(key);
    }

    void add(DumpedKey key) {
        keysByPosition
                .computeIfAbsent(positionOf(key.key()), _ -> new ArrayDeque<>(1))
                .add(key);
        keys++;
        bytes += bytesOf(key);
    }

    /// Returns whether a key should leave before the next one is added.
    boolean hasDueKey() {
        return keys >= KEYS_MAX || bytes >= BYTES_MAX || keys > 2 * (takenSinceEmpty + 1);
    }

    boolean isEmpty() {
        return keys == 0;
    }

    /// Removes the next key. There must be one.
    DumpedKey take() {
        Map.Entry<Long, ArrayDeque<DumpedKey>> next =
                Objects.requireNonNullElseGet(keysByPosition.ceilingEntry(position), keysByPosition::firstEntry);
        position = next.getKey();
        DumpedKey key = next.getValue().remove();
        if (next.getValue().isEmpty()) {
            keysByPosition.remove(position);
        }
        keys--;
        takenSinceEmpty = isEmpty() ? 0 : takenSinceEmpty + 1;
        bytes -= bytesOf(key);
        return key;
    }

    private static long bytesOf(DumpedKey key) {
        return (long) key.key().length()
                + key.payload().length()
                + key.siblings().stream().mapToLong(Value::length).sum();
    }
}
