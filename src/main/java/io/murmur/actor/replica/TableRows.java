package io.murmur.actor.replica;

import io.murmur.leaderless.rows.RowStore;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.storage.ObjectTable;
import java.io.IOException;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Reads the rows of large collections from the table. Reads may block.
///
/// @param objects returns the object of a key in a partition, or null if it is damaged
/// @param onDamage gets the error if local rows cannot be read
record TableRows(
        ObjectTable table, BiFunction<Integer, Key, @Nullable StoredObject> objects, Consumer<IOException> onDamage)
        implements RowStore {
    @Override
    public StoredObject object(int partition, Key key) {
        StoredObject object = objects.apply(partition, key);
        if (object == null) {
            throw new Damaged();
        }
        return object;
    }

    @Override
    public byte @Nullable [] local(int partition, byte[] key) {
        try {
            return table.local(partition, key);
        } catch (IOException corrupt) {
            onDamage.accept(corrupt);
            throw new Damaged();
        }
    }

    @Override
    public void scanLocal(int partition, byte[] from, byte[] end, BiPredicate<byte[], byte[]> visitor) {
        try {
            table.scanLocal(partition, from, end, visitor);
        } catch (IOException corrupt) {
            onDamage.accept(corrupt);
            throw new Damaged();
        }
    }
}
