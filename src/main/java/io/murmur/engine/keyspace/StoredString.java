package io.murmur.engine.keyspace;

import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A mutable view of the string of one key, which a command uses to read or change parts of it.
///
/// A short string is stored in the row of its key. A large string is split into [Chunks], if the cluster [allows
/// that][CommandEnvironment#maySplitStrings]. Changes reach the workspace only in [#save].
public final class StoredString {
    /// The maximum length of a string, which is the same as in Redis.
    static final int LENGTH_MAX = 512 << 20;

    /// A string that is written as a whole stays in one row up to this length, because one row is the fastest to
    /// read.
    private static final int WHOLE_ROW_BYTES_MAX = 128 << 10;

    /// A string that is partially updated stays in one row up to this length.
    private static final int EDITED_ROW_BYTES_MAX = 16 << 10;

    /// The length that every node can read at once, even if its own limit is lower. A node with a larger heap may
    /// have accepted the value.
    private static final int READABLE_BYTES = 16 << 20;

    /// The number of scanned bytes that count as one step of work; see [Workspace#spendSteps].
    private static final int SCANNED_BYTES_PER_STEP = 16;

    /// Receives the stored pieces of a string in ascending order, and must not modify them. All bytes between the
    /// pieces are 0.
    @FunctionalInterface
    public interface Visitor {
        /// Returns whether to continue.
        boolean visit(int offset, byte[] piece);
    }

    private final Workspace workspace;
    private final Key key;
    private final int valueBytesMax;
    private final boolean exists;
    private final long expiresAt;

    /// The bytes of the string, unless it is split into chunks.
    private byte[] unsplitBytes = Value.EMPTY.bytes();

    private @Nullable Chunks chunks;
    private boolean isChanged;

    /// Opens the string of a key. The string is empty if the key does not exist.
    ///
    /// @param valueBytesMax the maximum length of a value; see [Invocation]
    /// @throws CommandError if the key holds another type
    public StoredString(Workspace workspace, Key key, int valueBytesMax) {
        Item item = workspace.find(key);
        this.workspace = workspace;
        this.key = key;
        this.valueBytesMax = valueBytesMax;
        this.exists = item != null;
        this.expiresAt = item == null ? Item.NEVER : item.expiresAt();
        if (item != null) {
            switch (item.content()) {
                case Content.Text(var value) -> unsplitBytes = value.bytes();
                case Content.Head _ -> chunks = Chunks.of(workspace, key);
            }
        }
    }

    /// Sets a key to a string, whatever type the key held before. The caller publishes the keyspace event.
    ///
    /// @param expiresAt the expiry time of the key, or [Item#NEVER]
    public static void put(Workspace workspace, Key key, byte[] text, long expiresAt) {
        if (needsChunks(workspace, text)) {
            // First drop a value that this command wrote earlier, so that it does not count against the size limit.
            if (workspace.hasChanged(key)) {
                workspace.put(key, Item.text(Value.EMPTY.bytes()));
            }
            Chunks.replacing(workspace, key, text).save(expiresAt);
        } else {
            workspace.put(key, LockText.plainItem(workspace, text, expiresAt));
        }
    }

    /// Like [#put], for a key whose item has just been looked up. The key keeps its expiry time.
    static void replace(Workspace workspace, Key key, @Nullable Item oldItem, byte[] text) {
        long expiresAt = oldItem == null ? Item.NEVER : oldItem.expiresAt();
        if (oldItem == null || oldItem.content().hasPages() || needsChunks(workspace, text)) {
            put(workspace, key, text, expiresAt);
        } else {
            // The key is not new and has no pages to free, so it need not be looked up again.
            workspace.write(key, LockText.plainItem(workspace, text, expiresAt));
        }
    }

    private static boolean needsChunks(Workspace workspace, byte[] text) {
        return text.length > WHOLE_ROW_BYTES_MAX && workspace.environment().maySplitStrings();
    }

    /// Splits a large string that an earlier release has stored in one row. Call this method when that row is about
    /// to be written anyway.
    public static void splitIfLarge(Workspace workspace, Key key) {
        Item item = workspace.find(key);
        if (item != null
                && item.content() instanceof Content.Text(var value)
                && needsChunks(workspace, value.bytes())
                && !LockText.mayBeLock(item)) {
            put(workspace, key, value.bytes(), item.expiresAt());
        }
    }

    /// Returns the length of a string. For a collection, returns the length of its head.
    public static int lengthOf(Content content) {
        return content instanceof Content.Head(var type, var head) && type == CollectionType.STRING
                ? Chunks.lengthFromHead(head)
                : content.value().length();
    }

    /// Returns whether the key existed when it was read.
    public boolean exists() {
        return exists;
    }

    public int length() {
        return chunks == null ? unsplitBytes.length : chunks.length();
    }

    /// Returns a copy of the bytes from `from` (inclusive) to `to` (exclusive). Bytes after the end of the string
    /// are 0.
    ///
    /// @throws Aborted if the range is too large to hold in memory
    public byte[] read(int from, int to) {
        long readLimitBytes = Math.min(Math.max(valueBytesMax, READABLE_BYTES), workspace.bytesMax());
        if (chunks != null && to - from > readLimitBytes) {
            if (workspace.isAcrossGroups()) {
                throw workspace.tooLargeError();
            }
            throw new Aborted(
                    "TOOLARGE",
                    "the command needs " + (to - from) + " bytes of a string at once, and the limit is "
                            + readLimitBytes
                            + " (murmur.redis.value-bytes-max); nothing was done. Read it in parts with GETRANGE");
        }
        byte[] bytes = new byte[to - from];
        visit(from, to, (offset, piece) -> {
            // Copy the part of the piece that overlaps the range. Gaps between the pieces stay 0.
            int start = Math.max(from, offset);
            int end = Math.min(to, offset + piece.length);
            if (start < end) {
                System.arraycopy(piece, start - offset, bytes, start - from, end - start);
            }
            return true;
        });
        return bytes;
    }

    /// Passes to `visitor` the pieces that contain the bytes from `from` (inclusive) to `to` (exclusive), without
    /// keeping them in memory. A piece may extend beyond that range.
    public void scan(int from, int to, Visitor visitor) {
        visit(from, to, (offset, piece) -> {
            // For a string in one row, the script package estimates the cost itself.
            workspace.spendSteps(chunks == null ? 0 : piece.length / SCANNED_BYTES_PER_STEP);
            return visitor.visit(offset, piece);
        });
    }

    private void visit(int from, int to, Visitor visitor) {
        if (chunks == null) {
            visitor.visit(0, unsplitBytes);
        } else if (from < to) {
            chunks.visit(from, to, visitor);
        }
    }

    /// Overwrites bytes, starting at `offset`. The string is padded with zeros if necessary.
    ///
    /// @throws CommandError if the string would become too long
    public void write(long offset, byte[] part) {
        boolean maySplit = chunks != null || workspace.environment().maySplitStrings();
        if (offset > (maySplit ? LENGTH_MAX : valueBytesMax) - part.length) {
            // The offset is limited first, so that the sum cannot overflow.
            throw Invocation.tooLongError(Math.min(offset, LENGTH_MAX + 1L) + part.length);
        }
        int newLength = Math.max(length(), (int) offset + part.length);
        if (chunks == null && maySplit && newLength > EDITED_ROW_BYTES_MAX) {
            chunks = Chunks.replacing(workspace, key, unsplitBytes);
        }
        if (chunks == null) {
            // Copy before the first change, because the array of the stored row must not be modified.
            unsplitBytes = isChanged && newLength == unsplitBytes.length
                    ? unsplitBytes
                    : Arrays.copyOf(unsplitBytes, newLength);
            System.arraycopy(part, 0, unsplitBytes, (int) offset, part.length);
        } else {
            chunks.write((int) offset, part);
        }
        isChanged = true;
    }

    /// Stores the string and publishes a keyspace event, if [#write] was called. This must be the last call on this
    /// object. The key keeps its expiry time.
    public void save(String event) {
        if (!isChanged) {
            return;
        }
        if (chunks == null) {
            workspace.put(key, LockText.plainItem(workspace, unsplitBytes, expiresAt));
        } else {
            chunks.save(expiresAt);
        }
        workspace.emitEvent(Notice.TEXT, event, key);
    }
}
