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
    private static final int LARGE_BYTES = 64 << 10;

    /// The number of copied bytes that count as one step of work; see [Workspace#spend].
    private static final int COPIED_BYTES_PER_STEP = 128;

    private record Chunk(int offset, Value stored) {}

    private final Workspace keys;
    private final Elements elements;
    private int length;

    private Chunks(Workspace keys, Elements elements, int length) {
        this.keys = keys;
        this.elements = elements;
        this.length = length;
    }

    /// Opens the chunks of a key. The key must hold a string that is split into chunks.
    static Chunks of(Workspace keys, Key key) {
        Elements elements = Elements.of(keys, key, CollectionType.STRING);
        return new Chunks(keys, elements, decode(elements.attributes()));
    }

    /// Splits a string into chunks. When they are saved, they replace the current value of the key.
    static Chunks replacing(Workspace keys, Key key, byte[] text) {
        Chunks chunks = new Chunks(keys, Elements.replacing(keys, key, CollectionType.STRING), text.length);
        chunks.putAll(0, text, LARGE_BYTES);
        return chunks;
    }

    /// Reads the length of a string from its head.
    static int lengthIn(Value head) {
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
            Chunk only = chunkAt(from);
            visitor.take(only.offset(), only.stored().bytes());
            return;
        }
        elements.visit(
                from == 0 ? 0 : elements.rankOf(encode(chunkAt(from).offset())),
                to >= length ? elements.size() : elements.rankOf(encode(to)),
                false,
                (_, chunk) -> visitor.take(decode(chunk.name()), chunk.value()));
    }

    /// Returns the chunk that contains a byte, or an empty small chunk if none is stored.
    private Chunk chunkAt(int offset) {
        Chunk small = chunkFrom(offset - offset % SMALL_BYTES);
        if (small.stored().length() > 0) {
            return small;
        }
        Chunk large = chunkFrom(offset - offset % LARGE_BYTES);
        // A chunk at this offset that is no longer than a small one does not reach the requested byte.
        return large.stored().length() > SMALL_BYTES ? large : small;
    }

    private Chunk chunkFrom(int offset) {
        byte[] stored = offset < length ? elements.get(encode(offset)) : null;
        keys.spend(stored == null ? 0 : stored.length / COPIED_BYTES_PER_STEP);
        return new Chunk(offset, stored == null ? Value.EMPTY : Value.ofOwned(stored));
    }

    /// Overwrites bytes, starting at `offset`. The string grows if necessary.
    void write(int offset, byte[] part) {
        int done = 0;
        while (done < part.length) {
            int within = (offset + done) % SMALL_BYTES;
            int start = offset + done - within;
            int count = Math.min(part.length - done, SMALL_BYTES - within);
            byte[] before = smallChunkFrom(start);
            byte[] after = Arrays.copyOf(before, Math.max(before.length, within + count));
            System.arraycopy(part, done, after, within, count);
            if (!put(start, after, 0, after.length) && before.length > 0) {
                // The chunk has only zeros after the write, so its old version must be removed.
                elements.remove(encode(start));
            }
            done += count;
        }
        length = Math.max(length, offset + part.length);
    }

    /// Returns the bytes of the small chunk at `start`. If a large chunk covers that offset, it is split first.
    private byte[] smallChunkFrom(int start) {
        Chunk chunk = chunkAt(start);
        if (chunk.stored().length() > SMALL_BYTES) {
            putAll(chunk.offset(), chunk.stored().bytes(), SMALL_BYTES);
            if (chunkFrom(chunk.offset()).stored().length() > SMALL_BYTES) {
                // The first small chunk has only zeros, so it has not replaced the large one.
                elements.remove(encode(chunk.offset()));
            }
            chunk = chunkFrom(start);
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
        keys.spend((to - from) / COPIED_BYTES_PER_STEP);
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
            keys.setExpiry(elements.key(), expiresAt);
        }
    }
}
