package io.murmur.storage.tables;

import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.Rows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/// One scan of a table, in which changes that wait for a checkpoint replace or delete the stored rows.
final class MergedScan {

    private final Family table;
    private final byte[] from;
    private final byte[] end;

    /// Oldest first.
    private final List<Changes> generations = new ArrayList<>(2);

    /// @param from the first key. The scan stays in its partition
    /// @param end the key before which the scan ends
    MergedScan(Family table, byte[] from, byte[] end) {
        this.table = table;
        this.from = from;
        this.end = end;
    }

    /// Includes the present changes of a generation, which must be newer than those that are included already.
    void include(@Nullable DirtyPartition partition) {
        if (partition != null) {
            generations.add(partition.between(table, from, end));
        }
    }

    /// Passes the keys and values to `visitor`, in order, until it returns false.
    void run(Rows stored, BiPredicate<byte[], byte[]> visitor) throws StorageFailure {
        stored.seek(from);
        byte[] storedKey = keyAt(stored);
        for (byte[] key = firstKey(storedKey); key != null; key = firstKey(storedKey)) {
            boolean isChanged = false;
            byte[] value = null;
            for (Changes changes : generations) {
                if (Arrays.equals(changes.key(), key)) {
                    isChanged = true;
                    value = changes.value();
                    changes.next();
                }
            }
            value = isChanged ? value : stored.value();
            if (value != null && !visitor.test(key, value)) {
                return;
            }
            if (Arrays.equals(storedKey, key)) {
                stored.next();
                storedKey = keyAt(stored);
            }
        }
    }

    private byte @Nullable [] firstKey(byte @Nullable [] storedKey) {
        byte[] first = storedKey;
        for (Changes changes : generations) {
            byte[] key = changes.key();
            if (first == null || (key != null && Arrays.compareUnsigned(key, first) < 0)) {
                first = key;
            }
        }
        return first;
    }

    /// Returns the key at the iterator, or null at the end.
    ///
    /// @throws StorageFailure if the iterator has stopped because of damage
    private static byte @Nullable [] keyAt(Rows stored) throws StorageFailure {
        if (stored.isValid()) {
            return stored.key();
        }
        stored.checkStatus();
        return null;
    }
}
