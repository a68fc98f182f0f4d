package io.murmur.leaderless.eviction;

import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/// Reads the durable rows of a lane.
public interface LaneRows {

    /// Passes the keys of a partition and their index rows to `visitor` until it returns false. The keys are sorted by
    /// unsigned hash, starting at `fromHash`. Corrupt rows are skipped.
    ///
    /// @return false if the scan has ended because the index cannot be read
    boolean scan(int partition, long fromHash, BiPredicate<Key, IndexRow> visitor);

    /// Returns the object of a key, or null if it cannot be read.
    @Nullable
    StoredObject object(int partition, Key key);
}
