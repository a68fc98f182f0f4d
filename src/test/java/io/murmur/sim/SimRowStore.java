package io.murmur.sim;

import io.murmur.leaderless.rows.RowStore;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Reads the rows of large collections from a simulated disk.
///
/// @param objects returns an object, or null if it is damaged
record SimRowStore(SimDisk disk, Function<Key, @Nullable StoredObject> objects) implements RowStore {
    @Override
    public StoredObject object(int partition, Key key) {
        StoredObject object = objects.apply(key);
        if (object == null) {
            throw new Damaged();
        }
        return object;
    }

    @Override
    public byte @Nullable [] local(int partition, byte[] key) {
        Value row = disk.local().get(Value.ofOwned(key));
        return row == null ? null : row.bytes();
    }

    @Override
    public void scanLocal(int partition, byte[] from, byte[] end, BiPredicate<byte[], byte[]> visitor) {
        boolean _ = disk.local().subMap(Value.ofOwned(from), Value.ofOwned(end)).entrySet().stream()
                .allMatch(
                        row -> visitor.test(row.getKey().bytes(), row.getValue().bytes()));
    }
}
