package io.murmur.engine.stream;

import io.murmur.resp.Replies;
import io.murmur.resp.Reply;

/// Tells how many of all entries that were ever added a group has passed. Deleted entries can make that unknown.
///
/// @param firstId of the oldest entry that is left
record ReadCount(StoredStream stream, long length, EntryId firstId) {
    static final long UNKNOWN = -1;

    static ReadCount of(StoredStream stream) {
        return new ReadCount(stream, stream.entries.size(), stream.entries.idAtEnd(true));
    }

    /// The count of a group that had `before` at the id `last`, and now gets the entry `id`.
    long afterReading(EntryId id, EntryId last, long before) {
        return before == UNKNOWN || last.isBefore(firstId) || hasGapFrom(last) ? upTo(id) : before + 1;
    }

    /// How many entries a group has still to read; nil if that is unknown.
    Reply lagOf(Group group) {
        if (length == 0 || (group.lastId().isBefore(firstId) && !hasGap())) {
            // Entries that were trimmed before the group read them do not count.
            return Reply.number(length);
        }
        boolean isCounted = stream.entriesAdded > 0 && group.entriesRead() != UNKNOWN && !hasGapFrom(group.lastId());
        long read = isCounted ? group.entriesRead() : upTo(group.lastId());
        return read == UNKNOWN ? Replies.NULL : Reply.number(stream.entriesAdded - read);
    }

    private boolean hasGapFrom(EntryId id) {
        return length > 0 && hasGap() && !stream.deletedIdMax.isBefore(id);
    }

    private boolean hasGap() {
        return !stream.deletedIdMax.equals(EntryId.MIN) && !stream.deletedIdMax.isBefore(firstId);
    }

    /// The count at an id. Like Redis it tells that only at the ends of the stream.
    private long upTo(EntryId id) {
        if (stream.entriesAdded == 0 || id.equals(stream.lastId) || (length == 0 && id.isBefore(stream.lastId))) {
            return stream.entriesAdded;
        }
        return hasGap() || firstId.isBefore(id) ? UNKNOWN : stream.entriesAdded - length + (id.equals(firstId) ? 1 : 0);
    }
}
