package io.murmur.consensus.group;

import io.murmur.machine.Key;
import io.murmur.machine.LookupTable;
import java.util.ArrayDeque;

/// Which keys were deleted lately, for clients that watch a key which does not exist: it may come and go before
/// their `EXEC`. Belongs to a leader for one term. Mutable.
final class DeletedKeys {

    private static final int KEYS_MAX = 10_000;

    private record Deleted(Key key, long index) {}

    private final ArrayDeque<Deleted> inOrder = new ArrayDeque<>();
    private final LookupTable<Key, Long> last = new LookupTable<>();
    /// What was deleted up to this entry is forgotten.
    private long floor;

    /// @param floor the last entry before the term
    DeletedKeys(long floor) {
        this.floor = floor;
    }

    void add(Key key, long index) {
        inOrder.add(new Deleted(key, index));
        last.put(key, index);
        if (inOrder.size() > KEYS_MAX) {
            Deleted oldest = inOrder.remove();
            floor = oldest.index();
            Long known = last.get(oldest.key());
            if (known != null && known == oldest.index()) {
                last.remove(oldest.key());
            }
        }
    }

    /// The lowest index for which [#isUntouchedSince] can be true.
    long floor() {
        return floor;
    }

    /// Whether a key was surely not deleted behind an entry.
    boolean isUntouchedSince(long index, Key key) {
        Long deleted = last.get(key);
        return index >= floor && (deleted == null || deleted <= index);
    }
}
