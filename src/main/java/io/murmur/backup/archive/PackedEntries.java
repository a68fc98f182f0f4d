package io.murmur.backup.archive;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.engine.keyspace.Cause;
import io.murmur.engine.stream.FeedEntry;
import io.murmur.machine.Value;

/// A cursor over entries in the form of `XREAD PACKED`, in which a [FeedPage] also stores them. Moving it allocates
/// little, because a follower passes over every change of a cluster. Not thread-safe.
public final class PackedEntries {

    private final byte[] bytes;
    private final BytesReader in;
    private EntryPosition id = new EntryPosition(0, 0);
    private int storedOffset;

    public PackedEntries(Value packed) {
        this.bytes = packed.bytes();
        this.in = new BytesReader(bytes);
    }

    /// Appends an entry.
    ///
    /// @param stored the result of [FeedEntry#toStored]
    public static void write(BytesWriter out, EntryPosition id, byte[] stored) {
        out.i64(id.millis()).i64(id.sequence()).bytes(stored);
    }

    /// Moves to the next entry, and returns whether there is one.
    public boolean next() {
        if (in.isAtEnd()) {
            return false;
        }
        id = new EntryPosition(in.i64(), in.i64());
        int length = in.count(in.remaining());
        storedOffset = in.position();
        in.skip(length);
        return true;
    }

    public EntryPosition id() {
        return id;
    }

    /// Returns the number of bytes up to the end of the current entry.
    public int endOffset() {
        return in.position();
    }

    public long millis() {
        return FeedEntry.millisIn(stored());
    }

    /// Returns whether the entry is the marker of a flush, or one of its deletions.
    public boolean isOfFlush() {
        return FeedEntry.causeIn(stored()) == Cause.FLUSHED;
    }

    public FeedEntry entry() {
        return FeedEntry.readFrom(stored());
    }

    private BytesReader stored() {
        return new BytesReader(bytes, storedOffset, in.position() - storedOffset);
    }
}
