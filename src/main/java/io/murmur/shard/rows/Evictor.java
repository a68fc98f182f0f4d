package io.murmur.shard.rows;

import org.jspecify.annotations.Nullable;

/// Makes space in the [RowCache]. It empties the chunks that [Chunks] chooses, and saves the rows that are worth
/// keeping. Used on the shard's thread.
///
/// A row survives if it was used since it was stored or last saved. All rows of a sparse chunk survive, because its
/// dead entries yield enough space. Survivors move to the *clean chunk*, which also takes the rows that were read from
/// RocksDB. When the clean chunk is full, the chunk that is being emptied takes its place.
final class Evictor {

    /// The number of chunks whose rows one request for space may save. This bounds the pause of the shard.
    private static final int SAVED_CHUNKS_MAX = 5;

    private final Chunks chunks;
    private final SlotTable slots;
    /// The hot chunk to which clean rows are appended. This class holds it.
    private @Nullable Chunk cleanChunk;

    Evictor(Chunks chunks, SlotTable slots) {
        this.chunks = chunks;
        this.slots = slots;
    }

    /// Returns an empty chunk that the caller holds, or null if all chunks are held.
    @Nullable
    Chunk takeEmptyChunk(boolean isHot) {
        for (int saved = 0; ; saved++) {
            Chunk chunk = chunks.take();
            if (chunk == null) {
                return null;
            }
            evict(chunk, saved < SAVED_CHUNKS_MAX);
            if (!chunk.equals(cleanChunk)) {
                chunk.isHot = isHot;
                return chunk;
            }
        }
    }

    /// Returns a chunk that has space for a clean entry, or null if all chunks are held.
    @Nullable
    Chunk cleanChunkFor(int entryLength) {
        for (int saved = 0; cleanChunk == null || !cleanChunk.hasSpaceFor(entryLength); saved++) {
            replaceCleanChunk(null);
            Chunk chunk = chunks.take();
            if (chunk == null) {
                return null;
            }
            evict(chunk, saved < SAVED_CHUNKS_MAX);
            if (cleanChunk == null) {
                replaceCleanChunk(chunk);
            }
        }
        return cleanChunk;
    }

    private void replaceCleanChunk(@Nullable Chunk chunk) {
        if (cleanChunk != null) {
            chunks.release(cleanChunk);
        }
        cleanChunk = chunk;
        if (chunk != null) {
            chunk.isHot = true;
        }
    }

    /// Removes all entries from a chunk. If it becomes the clean chunk, some of them move to its beginning.
    private void evict(Chunk chunk, boolean savesRows) {
        boolean isSparse = chunk.isSparse();
        long end = chunk.endAddress();
        chunk.clear();
        for (long address = chunk.firstAddress(); address < end; ) {
            long next = address + chunk.entryLengthAt(address);
            if (!chunk.isDead(address)) {
                boolean isUsed = chunk.isUsed(address);
                if (savesRows && (isSparse || isUsed)) {
                    save(chunk, address, isSparse && isUsed);
                } else {
                    slots.remove(chunk.setHashAt(address), address);
                }
            }
            address = next;
        }
    }

    private void save(Chunk chunk, long address, boolean staysUsed) {
        int length = chunk.trimmedLengthAt(address);
        Chunk target = cleanChunk;
        if (target == null || !target.hasSpaceFor(length)) {
            target = chunk;
            replaceCleanChunk(chunk);
        }
        // An entry that has lost its slot may be outdated.
        if (slots.move(chunk.setHashAt(address), address, target.endAddress())) {
            target.appendCopy(chunk, address, length, staysUsed);
        }
    }
}
