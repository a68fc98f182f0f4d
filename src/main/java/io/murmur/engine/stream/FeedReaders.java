package io.murmur.engine.stream;

import io.murmur.resp.CommandError;

/// The rules that give a reader of a change feed the error `TRIMMED` where an ordinary stream would skip entries. They
/// do nothing for other streams. [PageBudget] limits the size of replies, and `FeedAccess` reports a feed that is off.
///
/// A feed loses entries only at its start, so an entry is missing exactly if its id is not after the stream's greatest
/// deleted id.
final class FeedReaders {

    private static final String TRIMMED = "TRIMMED";

    private FeedReaders() {}

    /// Returns the id after which a reader continues. In a feed, 0 stands for the position before the oldest entry.
    ///
    /// An id beyond the end is accepted, because this replica may be behind. Once the feed has grown past that id,
    /// the id is refused unless it belongs to an entry.
    ///
    /// @throws CommandError if a reader of a feed would miss entries
    static EntryId checkedPosition(StoredStream stream, EntryId id) {
        if (!FeedStream.isFeed(stream)
                || id.equals(stream.deletedIdMax)
                || !id.isBefore(stream.lastId)
                || stream.contains(id)) {
            return id;
        } else if (id.equals(EntryId.MIN)) {
            return stream.deletedIdMax;
        }
        throw trimmed(stream, id);
    }

    /// Refuses a range of a feed that begins among the trimmed entries, unless it begins with `-`.
    static void checkRangeStart(StoredStream stream, EntryId first) {
        if (FeedStream.isFeed(stream) && !first.equals(EntryId.MIN) && !stream.deletedIdMax.isBefore(first)) {
            throw trimmed(stream, first);
        }
    }

    /// Refuses to deliver or claim entries while the group has a pending entry that was trimmed. The consumer of that
    /// entry may be dead, so all consumers get the error. It ends with `XACK`, or with [#moveGroup].
    static void checkPending(ConsumerGroup group) {
        if (!FeedStream.isFeed(group.stream)) {
            return;
        }
        EntryId oldest = group.pending.idAtEnd(true);
        if (!oldest.equals(EntryId.MIN) && !group.stream.deletedIdMax.isBefore(oldest)) {
            throw new CommandError(
                    TRIMMED,
                    "the change feed no longer has the pending entry " + oldest.text() + ", so changes are missing."
                            + " Read the keys again, and continue with XGROUP SETID. If the entry was processed,"
                            + " send XACK");
        }
    }

    /// Executes `XGROUP SETID`. In a feed, the client thereby accepts the loss of the trimmed pending entries.
    static void moveGroup(ConsumerGroup group, EntryId id, long entriesRead) {
        group.setPosition(checkedPosition(group.stream, id), entriesRead);
        if (FeedStream.isFeed(group.stream)) {
            group.dropPendingUpTo(group.stream.deletedIdMax);
        }
    }

    private static CommandError trimmed(StoredStream stream, EntryId id) {
        return new CommandError(
                TRIMMED,
                "the change feed does not have the position " + id.text() + ", so changes are missing. It begins after "
                        + stream.deletedIdMax.text() + ". Read the keys again, and continue from a new position");
    }
}
