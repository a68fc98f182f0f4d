package io.murmur.actor.replica;

import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.type.DataTypes;
import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Decodes stored objects. Concurrent and repeated requests for one large object share a single decoded copy.
/// Thread-safe.
final class ObjectDecoder implements Function<byte[], StoredObject> {
    private static final int LARGE_BYTES = 64 << 10;

    private volatile WeakReference<@Nullable StoredObject> lastLarge = new WeakReference<>(null);

    /// See [DataTypes#readObject].
    @Override
    public StoredObject apply(byte[] row) {
        if (row.length < LARGE_BYTES) {
            return DataTypes.readObject(row);
        }
        StoredObject object = lastLarge.get();
        if (object == null || !Arrays.equals(object.encoded(), row)) {
            object = DataTypes.readObject(row);
            lastLarge = new WeakReference<>(object);
        }
        return object;
    }
}
