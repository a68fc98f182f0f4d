package io.murmur.engine.stream;

import io.murmur.resp.Replies;
import io.murmur.resp.Reply;

/// Computes the `entries-read` counter and the lag of a consumer group. The counter says how many of all entries ever
/// added to the stream the group has passed. Deleted entries can make it unknown.
///
/// @param firstId the id of the oldest remaining entry
record ReadCount(StoredStream stream, long length, EntryId firstId) {
    static final long UNKNOWN = -1;

    static ReadCount of(StoredStream stream) {
        return new ReadCount(stream, stream.entries.size(), stream.entries.idAtEnd(true));
    }

    /// Returns the counter after the group reads the entry `id`. Its previous counter was `previousCount`, at the id
    /// `previousId`.
    long afterReading(EntryId id, EntryId previousId, long previousCount) {
        // Counting on is valid only if no entry was trimmed or deleted since the previous read.
        return previousCount == UNKNOWN || previousId.isBefore(firstId) || hasGapFrom(previousId)
                ? countUpTo(id)
                : previousCount + 1;
    }

    /// Returns the number of entries that a group has yet to read, or nil if that number is unknown.
    Reply lagOf(ConsumerGroup group) {
        if (length == 0 || (group.lastId().isBefore(firstId) && !hasGap())) {
            // Entries that were trimmed before the group read them do not count.
            return Reply.number(length);
        }
        boolean isCounterValid =
                stream.entriesAdded > 0 && group.entriesRead() != UNKNOWN && !hasGapFrom(group.lastId());
        long entriesRead = isCounterValid ? group.entriesRead() : countUpTo(group.lastId());
        return entriesRead == UNKNOWN ? Replies.NULL : Reply.number(stream.entriesAdded - entriesRead);
    }

    private boolean hasGapFrom(EntryId id) {
        return length > 0 && hasGap() && !stream.deletedIdMax.isBefore(id);
    }

    /// Returns whether `XDEL` has removed an entry from between the remaining entries, or after them.
    private boolean hasGap() {
        return !stream.deletedIdMax.equals(EntryId.MIN) && !stream.deletedIdMax.isBefore(firstId);
    }

    /// Returns the counter at an id. As in Redis, it is known only at the two ends of the stream.
    private long countUpTo(EntryId id) {
        if (stream.entriesAdded == 0 || id.equals(stream.lastId) || (length == 0 && id.isBefore(stream.lastId))) {
            return stream.entriesAdded;
        }
        return hasGap() || firstId.isBefore(id) ? UNKNOWN : stream.entriesAdded - length + (id.equals(firstId) ? 1 : 0);
    }
}
