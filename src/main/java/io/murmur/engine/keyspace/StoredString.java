package io.murmur.engine.keyspace;

import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The string of one key, while a command reads or changes parts of it. Mutable.
///
/// A short string is in the row of its key. A large one is split into [Chunks], if the cluster
/// [allows that][Surroundings#maySplitStrings]. Nothing reaches the workspace before [#save].
public final class StoredString {
    /// The limit of Redis.
    private static final int LENGTH_MAX = 512 << 20;

    /// A string that is written whole stays in one row up to this length, where it is fastest to read whole.
    private static final int WHOLE_ROW_BYTES_MAX = 128 << 10;

    /// The same for a string of which a part is changed.
    private static final int EDITED_ROW_BYTES_MAX = 16 << 10;

    /// Every node reads this much at once: a node with a larger heap may have accepted the value.
    private static final int READABLE_BYTES = 16 << 20;

    /// See [Workspace#spend].
    private static final int SCANNED_BYTES_PER_STEP = 16;

    /// Takes the stored pieces of a string in ascending order, and changes none. All bytes between them are 0.
    @FunctionalInterface
    public interface Visitor {
        /// Returns whether to continue.
        boolean take(int offset, byte[] piece);
    }

    private final Workspace keys;
    private final Key key;
    private final int valueBytesMax;
    private final boolean exists;
    private final long expiresAt;

    /// The string, unless it has chunks.
    private byte[] whole = Value.EMPTY.bytes();

    private @Nullable Chunks chunks;
    private boolean isChanged;

    /// The string that a key holds; an empty one if the key does not exist.
    ///
    /// @param valueBytesMax see [Invocation]
    /// @throws CommandError when the key holds another type
    public StoredString(Workspace keys, Key key, int valueBytesMax) {
        Item item = keys.find(key);
        this.keys = keys;
        this.key = key;
        this.valueBytesMax = valueBytesMax;
        this.exists = item != null;
        this.expiresAt = item == null ? Item.NEVER : item.expiresAt();
        if (item != null) {
            switch (item.content()) {
                case Content.Text(var value) -> whole = value.bytes();
                case Content.Head _ -> chunks = Chunks.of(keys, key);
            }
        }
    }

    /// Replaces whatever a key holds by a string, without an event.
    ///
    /// @param expiresAt see [Item]
    public static void put(Workspace keys, Key key, byte[] text, long expiresAt) {
        if (needsChunks(keys, text)) {
            // An earlier value that this command has written must not count against its limit any more.
            if (keys.hasChanged(key)) {
                keys.put(key, Item.text(Value.EMPTY.bytes()));
            }
            Chunks.replacing(keys, key, text).save(expiresAt);
        } else {
            keys.put(key, Item.text(text).until(expiresAt));
        }
    }

    private static boolean needsChunks(Workspace keys, byte[] text) {
        return text.length > WHOLE_ROW_BYTES_MAX && keys.surroundings().maySplitStrings();
    }

    /// Splits a large string that an earlier release has stored in one row. Call it when that row is written anyway.
    public static void splitIfLarge(Workspace keys, Key key) {
        if (keys.find(key) instanceof Item(Content.Text(var value), var end, _)
                && needsChunks(keys, value.bytes())) {
            put(keys, key, value.bytes(), end);
        }
    }

    /// The length of a string, or of the head of a collection.
    public static int lengthOf(Content content) {
        return content instanceof Content.Head(var type, var head) && type == CollectionType.STRING
                ? Chunks.lengthIn(head)
                : content.value().length();
    }

    /// Whether the key existed when it was read.
    public boolean exists() {
        return exists;
    }

    public int length() {
        return chunks == null ? whole.length : chunks.length();
    }

    /// A copy of the bytes from `from` to `to`, exclusive. Behind the end of the string all bytes are 0.
    ///
    /// @throws Aborted when they are too many to hold in memory
    public byte[] read(int from, int to) {
        long readable = Math.min(Math.max(valueBytesMax, READABLE_BYTES), keys.bytesMax());
        if (chunks != null && to - from > readable) {
            if (keys.isAcrossGroups()) {
                throw keys.tooLarge();
            }
            throw new Aborted(
                    "TOOLARGE",
                    "the command needs " + (to - from) + " bytes of a string at once, and the limit is " + readable
                            + " (murmur.redis.value-bytes-max); nothing was done. Read it in parts with GETRANGE");
        }
        byte[] bytes = new byte[to - from];
        visit(from, to, (offset, piece) -> {
            int start = Math.max(from, offset);
            int end = Math.min(to, offset + piece.length);
            if (start < end) {
                System.arraycopy(piece, start - offset, bytes, start - from, end - start);
            }
            return true;
        });
        return bytes;
    }

    /// Shows the pieces that hold the bytes from `from` to `to`, exclusive, without keeping them in memory. Pieces
    /// may reach beyond that range.
    public void scan(int from, int to, Visitor visitor) {
        visit(from, to, (offset, piece) -> {
            // Scripts estimate the cost of a string in one row by themselves.
            keys.spend(chunks == null ? 0 : piece.length / SCANNED_BYTES_PER_STEP);
            return visitor.take(offset, piece);
        });
    }

    private void visit(int from, int to, Visitor visitor) {
        if (chunks == null) {
            visitor.take(0, whole);
        } else if (from < to) {
            chunks.visit(from, to, visitor);
        }
    }

    /// Overwrites the bytes from `offset` on. The string is padded with zeros as far as that needs.
    ///
    /// @throws CommandError when it would become too long
    public void write(long offset, byte[] part) {
        boolean maySplit = chunks != null || keys.surroundings().maySplitStrings();
        if (offset > (maySplit ? LENGTH_MAX : valueBytesMax) - part.length) {
            throw Invocation.tooLongError();
        }
        int newLength = Math.max(length(), (int) offset + part.length);
        if (chunks == null && maySplit && newLength > EDITED_ROW_BYTES_MAX) {
            chunks = Chunks.replacing(keys, key, whole);
        }
        if (chunks == null) {
            // The array of the stored row must not change.
            whole = isChanged && newLength == whole.length ? whole : Arrays.copyOf(whole, newLength);
            System.arraycopy(part, 0, whole, (int) offset, part.length);
        } else {
            chunks.write((int) offset, part);
        }
        isChanged = true;
    }

    /// Stores the string with a keyspace event, if [#write] was called. Call it last. The key keeps its expiry time.
    public void save(String event) {
        if (!isChanged) {
            return;
        }
        if (chunks == null) {
            keys.put(key, Item.text(whole).until(expiresAt));
        } else {
            chunks.save(expiresAt);
        }
        keys.tell(Notice.TEXT, event, key);
    }
}
