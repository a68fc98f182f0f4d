package io.murmur.shard;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.GroupId;
import io.murmur.consensus.group.Row;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Small rows that were read lately, of all groups of a shard. For one thread.
///
/// RocksDB takes several microseconds for a row even from its own cache, which is most of what a read costs a leader.
/// Rows are written one behind the other into a ring outside the heap, so the oldest ones are overwritten, and no
/// collection has to look at them. A table says where they are; each key has two places in it.
final class RowCache {

    private static final int ENTRY_BYTES_MAX = 2 << 10;
    /// The ring has so many bytes for each place of the table.
    private static final int BYTES_PER_PLACE = 64;
    /// A place has the first bits of the key's hash, and below them how much was written before its entry.
    private static final long POSITION_MASK = (1L << 48) - 1;

    private final int capacity;
    private final BytesWriter entry = new BytesWriter(ENTRY_BYTES_MAX);
    /// Both take memory from the first row on: replicas that follow read none.
    private ByteBuffer ring = ByteBuffer.allocate(0);
    private long[] places = new long[2];
    /// Begins behind one round, so that a place with 0 counts as overwritten.
    private long written;

    RowCache(long bytes) {
        this.capacity = Math.clamp(bytes, 2 * ENTRY_BYTES_MAX, 1 << 30);
        this.written = capacity + 1L;
    }

    /// The first of the two places of a key.
    private int placeOf(GroupId group, Key key) {
        return 2 * Math.floorMod((int) key.hash() + group.number(), places.length / 2);
    }

    private boolean mayHold(int place, Key key) {
        return ((places[place] ^ key.hash()) & ~POSITION_MASK) == 0 && positionAt(place) + capacity >= written;
    }

    private long positionAt(int place) {
        return places[place] & POSITION_MASK;
    }

    @Nullable
    Row find(GroupId group, Key key) {
        int first = placeOf(group, key);
        for (int place = first; place < first + 2; place++) {
            if (mayHold(place, key)) {
                int at = (int) (positionAt(place) % capacity);
                byte[] bytes = new byte[ring.getShort(at)];
                ring.get(at + Short.BYTES, bytes);
                BytesReader in = new BytesReader(bytes);
                if (in.varint() == group.number() && Arrays.equals(in.bytes(), key.bytes())) {
                    long index = in.varint();
                    return new Row(Item.readFrom(in), index);
                }
            }
        }
        return null;
    }

    /// Forgets all rows.
    void clear() {
        Arrays.fill(places, 0);
    }

    /// Keeps a row that [#find] has missed, unless it is large.
    void add(GroupId group, Key key, Row row) {
        // The weight of an item has room for what stands beside it here.
        if (key.length() + row.item().weight() > ENTRY_BYTES_MAX) {
            return;
        }
        if (ring.capacity() == 0) {
            ring = ByteBuffer.allocateDirect(capacity);
            places = new long[capacity / BYTES_PER_PLACE];
        }
        row.item()
                .writeTo(entry.reset().varint(group.number()).bytes(key.bytes()).varint(row.index()));
        int length = Short.BYTES + entry.size();
        long left = capacity - written % capacity;
        written += left < length ? left : 0;
        int at = (int) (written % capacity);
        ring.putShort(at, (short) entry.size()).put(at + Short.BYTES, entry.buffer(), 0, entry.size());
        int first = placeOf(group, key);
        int older = positionAt(first) <= positionAt(first + 1) ? first : first + 1;
        places[older] = (key.hash() & ~POSITION_MASK) | written;
        written += length;
    }

    /// A row has changed. If it was read lately it will be read again, so its new state is kept.
    ///
    /// @param row null if it was deleted
    void replace(GroupId group, Key key, @Nullable Row row) {
        boolean wasHeld = false;
        int first = placeOf(group, key);
        for (int place = first; place < first + 2; place++) {
            if (mayHold(place, key)) {
                places[place] = 0;
                wasHeld = true;
            }
        }
        if (wasHeld && row != null) {
            add(group, key, row);
        }
    }
}
