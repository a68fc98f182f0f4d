package io.murmur.storage.tables;

import io.murmur.bytes.ByteSlice;
import io.murmur.storage.memory.Slabs;
import io.murmur.storage.rocks.Family;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the small objects that RocksDB has, and that were recently written or read. Thread-safe.
///
/// Every write of a key first reads its object. RocksDB's block cache helps little with these reads. Rows are sorted
/// by hash, so a block with one hot key is mostly filled with cold ones. Also, finding a cached block takes several
/// searches.
///
/// The objects are in chunks of the [ChunkPool], so a written object stays where its generation has put it. The hash of
/// a key selects a set of slots, each with a hash and an address. The cache may forget any object, and two keys with
/// the same hash evict each other.
///
/// A write leaves a dead entry behind. A sparse chunk is therefore compacted instead of evicted, so that dead
/// entries do not displace live objects.
final class ObjectCache implements AutoCloseable {

    /// A set is one line of the CPU's cache.
    private static final int SET_SLOTS = 8;

    /// The slots take this fraction of the memory, which gives one slot for 128 bytes.
    private static final int SLOTS_DIVISOR = 17;

    private static final int LOCKS = 64;
    private static final long EMPTY = 0;

    private final ChunkPool pool;
    private final Slabs slotMemory;
    private final int sets;
    /// A set uses the lock with its number, modulo their count.
    private final List<Object> locks = Stream.generate(Object::new).limit(LOCKS).toList();

    /// The slots are allocated when the first object arrives, because many nodes have no leaderless keys.
    private volatile @Nullable ByteBuffer slots;

    /// The chunk to which objects are appended that were read or moved.
    private @Nullable Chunk open;

    ObjectCache(long bytes) {
        this.sets = Math.toIntExact(Math.max(1, bytes / SLOTS_DIVISOR / (SET_SLOTS * Long.BYTES)));
        int slotBytes = sets * SET_SLOTS * Long.BYTES;
        this.slotMemory = new Slabs(1, slotBytes, slotBytes, true);
        this.pool = new ChunkPool(Math.max(0, bytes - slotBytes), this::evict);
    }

    ChunkPool pool() {
        return pool;
    }

    /// Returns an object, or null if it is not cached.
    byte @Nullable [] get(int hash, ByteSlice key) {
        ByteBuffer table = slots;
        if (table == null) {
            return null;
        }
        synchronized (lockOf(hash)) {
            int address = addressIn(table.getLong(positionOf(table, hash)), hash);
            return address != 0 && pool.of(address).hasKeyAt(Chunk.offsetIn(address), key)
                    ? pool.of(address).copyValue(Chunk.offsetIn(address), Family.OBJECTS)
                    : null;
        }
    }

    /// Reads the set of a hash, without a lock.
    long touchSet(int hash) {
        ByteBuffer table = slots;
        return table == null ? 0 : table.getLong(setOf(hash) * SET_SLOTS * Long.BYTES);
    }

    /// Returns the address that the object with this hash has had a moment ago, or 0.
    int likelyAddress(int hash) {
        ByteBuffer table = slots;
        return table == null ? 0 : addressIn(table.getLong(positionOf(table, hash)), hash);
    }

    /// Copies an object into the cache. If that is not possible, it removes the earlier object of its key.
    synchronized void put(Entry object) {
        boolean isWanted = object.isSmall() && object.value().length() >= 0;
        if (isWanted && !hasSpaceFor(object)) {
            Chunk empty = pool.take(true);
            // A compaction may have made space meanwhile.
            if (empty != null && hasSpaceFor(object)) {
                empty.reset(false);
                pool.giveBack(empty);
            } else if (empty != null) {
                continueIn(empty);
            }
        }
        if (isWanted && open != null && hasSpaceFor(object)) {
            link(object.hash(), open, open.append(object));
        } else {
            remove(object.hash());
        }
    }

    private boolean hasSpaceFor(Entry object) {
        return open != null && open.hasSpaceFor(object);
    }

    private void continueIn(Chunk empty) {
        if (open != null) {
            pool.giveBack(open);
        }
        open = empty;
    }

    /// Makes an entry the object of its key. The chunk must not return to the pool meanwhile.
    void link(int hash, Chunk chunk, int offset) {
        if (!chunk.isCacheable()) {
            remove(hash);
            return;
        }
        ByteBuffer allocated = slots;
        ByteBuffer table = allocated == null ? allocateSlots() : allocated;
        synchronized (lockOf(hash)) {
            setSlot(table, positionOf(table, hash), DirtyRows.slotOf(hash, Chunk.addressOf(chunk.number(), offset)));
        }
    }

    private void setSlot(ByteBuffer table, int position, long slot) {
        long old = table.getLong(position);
        if (old != EMPTY) {
            pool.of((int) old).countLive(-1);
        }
        if (slot != EMPTY) {
            pool.of((int) slot).countLive(1);
        }
        table.putLong(position, slot);
    }

    private synchronized ByteBuffer allocateSlots() {
        ByteBuffer table = Objects.requireNonNullElseGet(slots, slotMemory::next);
        slots = table;
        return table;
    }

    void remove(int hash) {
        remove(hash, 0);
    }

    /// @param onlyAddress the address that the slot must have, or 0 for any
    private void remove(int hash, int onlyAddress) {
        ByteBuffer table = slots;
        if (table != null) {
            synchronized (lockOf(hash)) {
                int position = positionOf(table, hash);
                int address = addressIn(table.getLong(position), hash);
                if (address != 0 && (onlyAddress == 0 || address == onlyAddress)) {
                    setSlot(table, position, EMPTY);
                }
            }
        }
    }

    /// Empties a chunk. Returns false if it has become the open one instead.
    private synchronized boolean evict(Chunk chunk) {
        int end = chunk.end();
        boolean isSparse = chunk.liveShare() <= ChunkPool.SPARSE_SHARE;
        for (int offset = 0, next; offset < end; offset = next) {
            next = offset + chunk.sizeAt(offset);
            if (isSparse) {
                move(chunk, offset);
            } else {
                remove(chunk.hashAt(offset), Chunk.addressOf(chunk.number(), offset));
            }
        }
        return !chunk.equals(open);
    }

    private boolean isLive(Chunk chunk, int offset) {
        ByteBuffer table = slots;
        int hash = chunk.hashAt(offset);
        synchronized (lockOf(hash)) {
            return table != null
                    && addressIn(table.getLong(positionOf(table, hash)), hash)
                            == Chunk.addressOf(chunk.number(), offset);
        }
    }

    /// Moves a live entry to the open chunk. If that is full, the entry's own chunk becomes the open one, and is
    /// filled again from its beginning.
    private void move(Chunk chunk, int offset) {
        int hash = chunk.hashAt(offset);
        synchronized (lockOf(hash)) {
            if (isLive(chunk, offset)) {
                var key = ByteSlice.ofOwned(chunk.copyKey(offset, 0));
                var object = new Entry(key, hash, chunk.copyCell(offset, Family.OBJECTS), Cell.UNCHANGED);
                if (!hasSpaceFor(object)) {
                    chunk.reset(true);
                    continueIn(chunk);
                }
                link(hash, Objects.requireNonNull(open), open.append(object));
            }
        }
    }

    /// Returns the position of the slot that has a hash, or else of the one that it would get.
    private int positionOf(ByteBuffer table, int hash) {
        int first = setOf(hash) * SET_SLOTS * Long.BYTES;
        int vacant = first + (hash & (SET_SLOTS - 1)) * Long.BYTES;
        for (int position = first; position < first + SET_SLOTS * Long.BYTES; position += Long.BYTES) {
            long slot = table.getLong(position);
            if (addressIn(slot, hash) != 0) {
                return position;
            }
            vacant = slot == EMPTY ? position : vacant;
        }
        return vacant;
    }

    /// Returns the address in a slot, or 0 if the slot has another hash.
    private static int addressIn(long slot, int hash) {
        return DirtyRows.hashIn(slot) == hash ? (int) slot : 0;
    }

    private int setOf(int hash) {
        // Multiplying and shifting avoids a division.
        return (int) ((Integer.toUnsignedLong(hash) * sets) >>> Integer.SIZE);
    }

    private Object lockOf(int hash) {
        return locks.get(setOf(hash) % LOCKS);
    }

    @Override
    public synchronized void close() {
        slotMemory.close();
        pool.close();
    }
}
