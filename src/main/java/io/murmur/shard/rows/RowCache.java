package io.murmur.shard.rows;

import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.rows.Row;
import io.murmur.machine.Invariant;
import io.murmur.machine.Key;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// A write-back cache of rows outside the heap, shared by all groups of a shard. Used on the shard's thread.
///
/// RocksDB needs several microseconds to read or write a row, even in its own memory. This cache answers repeated
/// reads, and combines the changes of a row between two checkpoints into one write.
///
/// Rows are appended to [Chunks], and a [SlotTable] finds the newest entry of a key. An entry may also say that its key
/// has no row. Each replica is an *owner* with its own keys.
///
/// A changed row is *dirty* until a checkpoint has written it. Its chunk is held that long, and its replica lists it in
/// [ChangedRows], because the slot table may forget any key. After the checkpoint the entry stays, as a clean row,
/// until the [Evictor] removes it.
///
/// A change overwrites the entry of its key if it can, so that it leaves no dead entry. It needs a new entry if the row
/// does not fit, if too many chunks are held, or if the entry is *sealed* because a checkpoint or a backup reads it.
///
/// A dirty row stays in the heap if it is too large for a chunk, or if all chunks are held.
public final class RowCache implements AutoCloseable {

    /// The address that stands for no entry.
    static final long NONE = 0;

    private static final int CHUNK_BYTES_MIN = 512;
    /// A small cache gets smaller chunks, so that it has about this number of them.
    private static final int CHUNKS_MIN = 64;
    private static final int ENTRY_BYTES_MAX = 32 << 10;
    /// The upper bound for the fields of an encoded row that the weight of its item does not cover.
    private static final int ROW_OVERHEAD_BYTES = 16;
    /// The slot table gets the size of the cache divided by this number, which is one slot for 64 bytes of rows.
    private static final int SLOT_TABLE_DIVISOR = 9;

    /// The size of dirty rows at which even a large cache needs a checkpoint.
    private static final long DIRTY_BYTES_MAX = 32L << 20;
    /// The size of dirty rows in the heap at which a checkpoint is needed. Every garbage collection copies them.
    private static final long HEAP_BYTES_MAX = 1 << 20;
    /// The size of dirty rows in the heap at which changes wait for the running checkpoint, if all chunks are held.
    private static final long OVERFLOW_BYTES_MAX = 8 << 20;
    /// The approximate memory of the objects of a dirty row in the heap.
    private static final int HEAP_ROW_BYTES = 128;
    /// The number of deletions at which a checkpoint is needed. Listings have to step over them. Deletions among
    /// many new rows do not count, or a full cache would write small checkpoints all the time.
    private static final int DELETIONS_MAX = 10_000;
    /// The limit for the rows that readers have read, and that wait in the heap until the shard's thread caches them.
    private static final long INCOMING_BYTES_MAX = 4 << 20;

    /// The most chunks that the changes between two checkpoints may hold in order to overwrite clean entries. Each
    /// needs 2 KiB of heap.
    private static final int REOPENED_CHUNKS_MAX = 1_024;

    /// The changes of all owners between two checkpoints.
    private static final class Generation {
        private final List<Chunk> heldChunks = new ArrayList<>();
        /// The number of held chunks that were not taken for new entries, but to overwrite clean ones.
        private int reopenedChunks;
        private long bytes;
        /// The part of `bytes` that was appended to cold chunks.
        private long coldBytes;
        private long heapBytes;
        private int deletions;
        /// See [ChangedKeys#weighChange].
        private int unmatchedDeletions;
    }

    private final Chunks chunks;
    private final SlotTable slots;
    private final Evictor evictor;
    private final int entryBytesMax;
    private final long dirtyBytesMax;
    private final BytesWriter encodedRow = new BytesWriter(256);
    private final byte[] buffer;
    private final CRC32C checksum = new CRC32C();
    private final ArrayDeque<long[]> blockPool = new ArrayDeque<>();
    private final AtomicLong incomingBytes = new AtomicLong();

    private Generation changed = new Generation();
    /// The changes that the running checkpoint is writing.
    private Generation writing = new Generation();

    // The chunks to which dirty entries are appended. `changed` holds them.
    private @Nullable Chunk hotChunk;
    private @Nullable Chunk coldChunk;

    private int ownerCount;

    /// Creates a cache that grows to `bytes` as it is filled.
    public RowCache(long bytes) {
        int chunkBytes = Math.clamp(Long.highestOneBit(bytes / CHUNKS_MIN), CHUNK_BYTES_MIN, Chunk.BYTES_MAX);
        int slotPages = Math.toIntExact(Math.max(1, bytes / SLOT_TABLE_DIVISOR / chunkBytes));
        long rowBytes = Math.max(0, bytes - (long) slotPages * chunkBytes);
        this.entryBytesMax = Math.min(ENTRY_BYTES_MAX, chunkBytes / 4);
        this.chunks = new Chunks(rowBytes, chunkBytes, slotPages);
        this.slots = new SlotTable(chunks, slotPages, chunkBytes);
        this.evictor = new Evictor(chunks, slots);
        this.dirtyBytesMax = Math.min(DIRTY_BYTES_MAX, rowBytes / 3);
        this.buffer = newBuffer();
    }

    /// Returns the number of a new owner. The rows of an owner that is no longer used are evicted in due course.
    int newOwner() {
        return ++ownerCount;
    }

    SortedPairs newSortedPairs() {
        return new SortedPairs(blockPool);
    }

    ChangedKeys newChangedKeys() {
        return new ChangedKeys(blockPool);
    }

    // Reading.

    /// Returns the address of the current entry of a key, or [#NONE]. It is valid until the cache changes.
    long search(int owner, Key key) {
        return slots.find(owner, key);
    }

    /// See [SlotTable#prefetch].
    void prefetch(int owner, Collection<Key> keys) {
        slots.prefetch(owner, keys);
    }

    /// See [Chunks#touch]. May be called from any thread while the chunks are held.
    long touch(long[] addresses, int count) {
        return chunks.touch(addresses, count);
    }

    /// Returns the row at an address that [#search] has just returned, or null if the key has no row.
    @Nullable
    Row use(long address) {
        Chunk chunk = chunks.of(address);
        chunk.markUsed(address);
        return chunk.rowAt(address, buffer);
    }

    /// Like [#use], but returns only the [checksum][Row#checksumOf] of the row.
    int checksumAt(long address) {
        Chunk chunk = chunks.of(address);
        chunk.markUsed(address);
        return chunk.checksumAt(address, buffer, checksum);
    }

    /// Returns the chunk of an address. May be called from any thread while that chunk is held.
    Chunk chunkOf(long address) {
        return chunks.of(address);
    }

    /// Returns the scratch space with which the shard's thread reads a [Chunk].
    byte[] buffer() {
        return buffer;
    }

    /// Returns scratch space for another thread.
    byte[] newBuffer() {
        return new byte[entryBytesMax];
    }

    // Writing.

    /// Returns whether a row is small enough for a chunk. May be called from any thread.
    boolean accepts(Key key, @Nullable Row row) {
        long rowBytes = row == null ? 0 : row.item().weight() + ROW_OVERHEAD_BYTES;
        return Chunk.HEADER_BYTES + key.length() + rowBytes <= entryBytesMax;
    }

    /// Reserves heap for a row on its way from a reader to this cache. Returns false if too many rows are on their
    /// way. May be called from any thread.
    boolean reserveIncoming(Row row) {
        boolean fits = incomingBytes.addAndGet(HEAP_ROW_BYTES + row.item().weight()) <= INCOMING_BYTES_MAX;
        if (!fits) {
            releaseIncoming(row);
        }
        return fits;
    }

    /// Ends a reservation of [#reserveIncoming].
    void releaseIncoming(Row row) {
        incomingBytes.addAndGet(-(HEAP_ROW_BYTES + row.item().weight()));
    }

    /// Caches the stored row of a key that is not dirty, if there is space for it.
    ///
    /// @param row the row, or null if the key has none
    void add(int owner, Key key, @Nullable Row row) {
        if (!accepts(key, row)) {
            return;
        }
        Chunk.encode(row, encodedRow);
        int length = Chunk.HEADER_BYTES + key.length() + encodedRow.size();
        Chunk chunk = evictor.cleanChunkFor(length);
        if (chunk != null) {
            forget(owner, key, search(owner, key));
            slots.add(owner, key, chunk.append(owner, key, encodedRow, length));
        }
    }

    private void forget(int owner, Key key, long address) {
        if (address != NONE) {
            slots.remove(SlotTable.setHashOf(owner, key), address);
            chunks.markDead(address);
        }
    }

    /// Replaces the row of an entry if that is possible, and returns whether it did. The entry is then dirty.
    ///
    /// @param address the result of [#search] for the key
    boolean overwrite(long address, Key key, @Nullable Row row) {
        if (address == NONE || chunks.of(address).isSealed(address) || !accepts(key, row)) {
            return false;
        }
        Chunk chunk = chunks.of(address);
        Chunk.encode(row, encodedRow);
        int length = Chunk.HEADER_BYTES + key.length() + encodedRow.size();
        int entryLength = chunk.entryLengthAt(address);
        if (length > entryLength) {
            return false;
        }
        chunk.markUsed(address);
        if (!chunk.isChanged(address)) {
            // A row that has shrunk a lot gives up its entry, or the unused space would never be reclaimed.
            if (length < entryLength / 2 || !(chunk.takesChanges() || reopen(chunk))) {
                return false;
            }
            chunk.markChanged(address);
            changed.bytes += length;
        }
        changed.deletions += row == null ? 1 : 0;
        chunk.overwrite(address, encodedRow);
        return true;
    }

    /// Holds a chunk so that its clean entries can be overwritten, unless too few chunks would be left for new entries.
    private boolean reopen(Chunk chunk) {
        int half = chunks.countMax() / 2;
        if (changed.reopenedChunks >= Math.min(REOPENED_CHUNKS_MAX, half)
                || (chunk.holds == 0 && chunks.heldCount() >= half)) {
            return false;
        }
        changed.reopenedChunks++;
        chunks.hold(chunk);
        beginChanges(chunk);
        return true;
    }

    /// Passes the caller's hold on a chunk to `changed`.
    private void beginChanges(Chunk chunk) {
        chunk.beginChanges();
        changed.heldChunks.add(chunk);
    }

    /// Stores a changed row in a new entry. Returns its address, or [#NONE] if the caller must keep it in the heap.
    ///
    /// @param row the new row, or null if the row was deleted
    /// @param oldAddress the result of [#search] for the key
    /// @param isHot whether the row will probably be read, even if its key is not cached
    long append(int owner, Key key, @Nullable Row row, long oldAddress, boolean isHot) {
        changed.deletions += row == null ? 1 : 0;
        boolean isReused = oldAddress != NONE && isReused(oldAddress);
        forget(owner, key, oldAddress);
        if (accepts(key, row)) {
            Chunk.encode(row, encodedRow);
            int length = entryLengthFor(key, oldAddress);
            Chunk chunk = dirtyChunkFor(length, row != null && (isHot || isReused));
            if (chunk != null) {
                long address = chunk.append(owner, key, encodedRow, length);
                chunk.markChanged(address);
                if (isReused) {
                    chunk.markUsed(address);
                }
                slots.add(owner, key, address);
                changed.bytes += length;
                changed.coldBytes += chunk.isHot ? 0 : length;
                return address;
            }
        }
        changed.heapBytes +=
                HEAP_ROW_BYTES + key.length() + (row == null ? 0 : row.item().weight());
        return NONE;
    }

    /// Returns whether a change of an entry shows that its row is used repeatedly. See [Chunk#markUsed].
    private boolean isReused(long address) {
        Chunk chunk = chunks.of(address);
        return chunk.rowLengthAt(address) > 0 && (chunk.isHot || chunk.isUsed(address) || !chunk.isChanged(address));
    }

    /// Returns the length of a new entry for the encoded row. A row that has grown gets space to grow further, and more
    /// of it if the row is new.
    private int entryLengthFor(Key key, long oldAddress) {
        int length = Chunk.HEADER_BYTES + key.length() + encodedRow.size();
        if (oldAddress == NONE) {
            return length;
        }
        Chunk old = chunks.of(oldAddress);
        int oldRowLength = old.rowLengthAt(oldAddress);
        if (oldRowLength == 0) {
            return length;
        } else if (encodedRow.size() <= oldRowLength) {
            return Math.min(old.entryLengthAt(oldAddress), length + length / 8);
        }
        boolean isNew = !old.isHot && old.isChanged(oldAddress);
        return Math.min(entryBytesMax, length + length / (isNew ? 2 : 6));
    }

    private @Nullable Chunk dirtyChunkFor(int entryLength, boolean isHot) {
        Chunk chunk = isHot ? hotChunk : coldChunk;
        if (chunk != null && chunk.hasSpaceFor(entryLength)) {
            return chunk;
        }
        chunk = evictor.takeEmptyChunk(isHot);
        if (chunk != null) {
            beginChanges(chunk);
        }
        if (isHot) {
            hotChunk = chunk;
        } else {
            coldChunk = chunk;
        }
        return chunk;
    }

    /// Counts a pair that [ChangedRows] has added to one of its indexes.
    void countPair() {
        changed.bytes += SortedPairs.PAIR_BYTES;
    }

    /// Counts the result of [ChangedKeys#weighChange].
    void countUnmatchedDeletions(int count) {
        changed.unmatchedDeletions += count;
    }

    // Checkpoints and backups.

    /// Returns whether so many rows are dirty that a checkpoint should begin.
    public boolean needsCheckpoint() {
        return changed.bytes > dirtyBytesMax
                || changed.heapBytes > HEAP_BYTES_MAX
                || Math.min(changed.deletions, changed.unmatchedDeletions) > DELETIONS_MAX
                || (changed.reopenedChunks > 0 && changed.heldChunks.size() > chunks.countMax() * 2 / 3)
                || areNewRowsDisplacingHotOnes();
    }

    /// Returns whether most changes are new rows, and further ones would evict hot rows. After a checkpoint they reuse
    /// their own chunks instead.
    private boolean areNewRowsDisplacingHotOnes() {
        return changed.coldBytes > Math.max(dirtyBytesMax / 5, changed.bytes / 2) && chunks.hasOnlyHotChunks();
    }

    /// Returns whether changes must wait for the running checkpoint.
    public boolean isFull() {
        // A few overwritten rows can hold many chunks, so the chunks may run out before the size reaches its limit.
        boolean isOverflowing = changed.heapBytes > OVERFLOW_BYTES_MAX && chunks.heldCount() == chunks.countMax();
        return isOverflowing || changed.bytes + writing.bytes > dirtyBytesMax * 9 / 4;
    }

    /// Returns the approximate size of the dirty rows that are in the heap.
    public long heapBytes() {
        return changed.heapBytes + writing.heapBytes;
    }

    /// Seals the dirty rows. Every owner that has dirty rows must begin its checkpoint at the same time.
    public void beginCheckpoint() {
        Invariant.check(writing.heldChunks.isEmpty(), "a checkpoint must end before the next one begins");
        writing = changed;
        changed = new Generation();
        for (Chunk chunk : writing.heldChunks) {
            chunk.beginCheckpoint();
            // Keep filling the open chunks, so that a small checkpoint does not use up whole chunks.
            if (chunk.equals(hotChunk) || chunk.equals(coldChunk)) {
                chunks.hold(chunk);
                beginChanges(chunk);
            }
        }
    }

    /// Makes the rows of the checkpoint clean, because RocksDB has them.
    public void endCheckpoint() {
        for (Chunk chunk : writing.heldChunks) {
            chunk.endCheckpoint();
            chunks.release(chunk);
        }
        writing = new Generation();
    }

    /// Seals the dirty rows, and keeps their entries until the returned action has run. Further runs do nothing.
    Runnable holdDirtyRows() {
        List<Chunk> held = new ArrayList<>(writing.heldChunks);
        held.addAll(changed.heldChunks);
        for (Chunk chunk : held) {
            chunk.beginBackup();
            chunks.hold(chunk);
        }
        return () -> {
            held.forEach(Chunk::endBackup);
            held.forEach(chunks::release);
            held.clear();
        };
    }

    /// Frees the memory. No checkpoint may be reading it.
    @Override
    public void close() {
        chunks.close();
    }
}
