package io.murmur.leaderless.rows;

import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/// Reads a lane's table while the lane decides. Which rows and pages a command needs is not known before it runs. No
/// batch is being written meanwhile. All methods throw [Damaged] if the data cannot be read.
public interface RowStore {
    /// The table of a lane without large collections.
    RowStore EMPTY = new RowStore() {
        @Override
        public StoredObject object(int partition, Key key) {
            return StoredObject.ABSENT;
        }

        @Override
        public byte @Nullable [] local(int partition, byte[] key) {
            return null;
        }

        @Override
        public void scanLocal(int partition, byte[] from, byte[] end, BiPredicate<byte[], byte[]> visitor) {}
    };

    /// Returns the object of a key, or [StoredObject#ABSENT].
    StoredObject object(int partition, Key key);

    /// Returns the value of a [LocalRow], or null if there is none.
    byte @Nullable [] local(int partition, byte[] key);

    /// Passes the keys and values of the [LocalRow]s before `end` to `visitor`, in order, until it returns false.
    void scanLocal(int partition, byte[] from, byte[] end, BiPredicate<byte[], byte[]> visitor);

    /// A row cannot be read. The store has already reported it.
    final class Damaged extends RuntimeException {
        private static final long serialVersionUID = 1;

        public Damaged() {
            super("a row of a large collection is damaged", null, false, false);
        }
    }
}
