package io.murmur.engine.keyspace;

import io.murmur.bytes.BytesReader;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.nio.ByteBuffer;
import java.util.Arrays;

/// A mutable view of a large string that is stored as a collection of chunks.
///
/// Each chunk is an [Element] whose name is its offset. Trailing zeros of a chunk are not stored, and a chunk that
/// contains only zeros is omitted, so a sparse bitmap takes little space. The head (the row of the key) ends with the
/// length of the string.
///
/// Chunks have two sizes, and start at a multiple of their size. A string that is written as a whole gets large
/// chunks, because a read costs one lookup per chunk. A partial update writes its whole chunk to the log, so it first
/// splits a large chunk into small ones.
final class Chunks {
    // Both sizes are part of the stored format.
    private static final int SMALL_BYTES = 4 << 10;
    static final int LARGE_BYTES = 64 << 10;

    /// The number of copied bytes that count as one step of work; see [Workspace#spendSteps].
    private static final int COPIED_BYTES_PER_STEP = 128;

    private record Chunk(int offset, Value stored) {}

    private final Workspace workspace;
    private final Elements elements;
    private int length;

    private Chunks(Workspace workspace, Elements elements, int length) {
        this.workspace = workspace;
        this.elements = elements;
        this.length = length;
    }

    /// Opens the chunks of a key. The key must hold a string that is split into chunks.
    static Chunks of(Workspace workspace, Key key) {
        Elements elements = Elements.of(workspace, key, CollectionType.STRING);
        return new Chunks(workspace, elements, decode(elements.attributes()));
    }

    /// Splits a string into chunks. When they are saved, they replace the current value of the key.
    static Chunks replacing(Workspace workspace, Key key, byte[] text) {
        Chunks chunks = new Chunks(workspace, Elements.replacing(workspace, key, CollectionType.STRING), text.length);
        chunks.putAll(0, text, LARGE_BYTES);
        return chunks;
    }

    /// Reads the length of a string from its head.
    static int lengthFromHead(Value head) {
        return new BytesReader(head.bytes()).skip(head.length() - Integer.BYTES).i32();
    }

    int length() {
        return length;
    }

    private static byte[] encode(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    private static int decode(byte[] number) {
        return new BytesReader(number).i32();
    }

    /// Passes to `visitor` the chunks that contain the bytes from `from` (inclusive) to `to` (exclusive). The range
    /// must not be empty.
    void visit(int from, int to, StoredString.Visitor visitor) {
        if (from / SMALL_BYTES == (to - 1) / SMALL_BYTES) {
            Chunk singleChunk = chunkContaining(from);
            visitor.visit(singleChunk.offset(), singleChunk.stored().bytes());
            return;
        }
        elements.visit(
                from == 0 ? 0 : elements.rankOf(encode(chunkContaining(from).offset())),
                to >= length ? elements.size() : elements.rankOf(encode(to)),
                false,
                (_, chunk) -> visitor.visit(decode(chunk.name()), chunk.value()));
    }

    /// Returns the chunk that contains a byte, or an empty small chunk if none is stored.
    private Chunk chunkContaining(int offset) {
        Chunk small = chunkStartingAt(offset - offset % SMALL_BYTES);
        if (small.stored().length() > 0) {
            return small;
        }
        Chunk large = chunkStartingAt(offset - offset % LARGE_BYTES);
        // A chunk at this offset that is no longer than a small one does not reach the requested byte.
        return large.stored().length() > SMALL_BYTES ? large : small;
    }

    private Chunk chunkStartingAt(int offset) {
        byte[] stored = offset < length ? elements.get(encode(offset)) : null;
        workspace.spendSteps(stored == null ? 0 : stored.length / COPIED_BYTES_PER_STEP);
        return new Chunk(offset, stored == null ? Value.EMPTY : Value.ofOwned(stored));
    }

    /// Overwrites bytes, starting at `offset`. The string grows if necessary.
    void write(int offset, byte[] part) {
        int writtenBytes = 0;
        while (writtenBytes < part.length) {
            int offsetInChunk = (offset + writtenBytes) % SMALL_BYTES;
            int start = offset + writtenBytes - offsetInChunk;
            int count = Math.min(part.length - writtenBytes, SMALL_BYTES - offsetInChunk);
            byte[] oldChunk = smallChunkStartingAt(start);
            byte[] newChunk = Arrays.copyOf(oldChunk, Math.max(oldChunk.length, offsetInChunk + count));
            System.arraycopy(part, writtenBytes, newChunk, offsetInChunk, count);
            if (!put(start, newChunk, 0, newChunk.length) && oldChunk.length > 0) {
                // The chunk has only zeros after the write, so its old version must be removed.
                elements.remove(encode(start));
            }
            writtenBytes += count;
        }
        length = Math.max(length, offset + part.length);
    }

    /// Returns the bytes of the small chunk at `start`. If a large chunk covers that offset, it is split first.
    private byte[] smallChunkStartingAt(int start) {
        Chunk chunk = chunkContaining(start);
        if (chunk.stored().length() > SMALL_BYTES) {
            putAll(chunk.offset(), chunk.stored().bytes(), SMALL_BYTES);
            if (chunkStartingAt(chunk.offset()).stored().length() > SMALL_BYTES) {
                // The first small chunk has only zeros, so it has not replaced the large one.
                elements.remove(encode(chunk.offset()));
            }
            chunk = chunkStartingAt(start);
        }
        return chunk.stored().bytes();
    }

    private void putAll(int offset, byte[] bytes, int chunkBytes) {
        for (int from = 0; from < bytes.length; from += chunkBytes) {
            put(offset + from, bytes, from, Math.min(bytes.length, from + chunkBytes));
        }
    }

    /// Stores a range of `bytes` as a chunk, unless it has only zeros.
    ///
    /// @return whether it was stored
    private boolean put(int offset, byte[] bytes, int from, int to) {
        workspace.spendSteps((to - from) / COPIED_BYTES_PER_STEP);
        int end = to;
        while (end > from && bytes[end - 1] == 0) {
            end--;
        }
        if (end > from) {
            elements.put(encode(offset), Arrays.copyOfRange(bytes, from, end));
        }
        return end > from;
    }

    /// Stores the changes.
    ///
    /// @param expiresAt the expiry time of the key, or [Item#NEVER]
    void save(long expiresAt) {
        elements.setAttributes(encode(length));
        elements.save();
        if (expiresAt != Item.NEVER) {
            workspace.setExpiry(elements.key(), expiresAt);
        }
    }
}
