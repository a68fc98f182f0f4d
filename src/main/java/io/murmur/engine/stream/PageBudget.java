package io.murmur.engine.stream;

import io.murmur.engine.collection.Ranks;
import io.murmur.engine.keyspace.Element;
import io.murmur.engine.keyspace.Workspace;
import java.util.ArrayList;
import java.util.List;

/// Decides how many entries of a change feed one reply holds, so that a backlog gives a shorter page instead of
/// `TOOLARGE`. The first entry always fits. Other streams have no budget, because Redis promises all entries up to
/// `COUNT`. Use one instance for one stream of one command.
final class PageBudget {

    /// A reader with a position gets this fraction of the command's memory. The same limit must also cover the new
    /// pending entries, and the copy of the reply that is stored for a retry.
    private static final int READER_DIVISOR = 3;

    /// The size of an entry's id and arrays in a reply.
    private static final int ENTRY_BYTES = 4 * Workspace.OVERHEAD_BYTES + 8;

    /// The size of the two elements that make an entry pending, without the name of its consumer.
    private static final int PENDING_BYTES = 128;

    private final StoredStream stream;
    private final boolean isLimited;
    private final boolean isPacked;
    private final long bytesPerEntry;
    private long remainingBytes;
    private boolean isEmpty = true;
    private boolean isFull;

    private PageBudget(StoredStream stream, int divisor, boolean isPacked, long bytesPerEntry) {
        this.stream = stream;
        this.isLimited = FeedStream.isFeed(stream);
        this.isPacked = isPacked;
        this.bytesPerEntry = bytesPerEntry;
        this.remainingBytes = stream.workspace.availableMemoryBytes() / divisor;
    }

    static PageBudget forRead(StoredStream stream, boolean isPacked) {
        return new PageBudget(stream, READER_DIVISOR, isPacked, isPacked ? Workspace.OVERHEAD_BYTES : ENTRY_BYTES);
    }

    static PageBudget forConsumer(StoredStream stream, byte[] consumerName) {
        return new PageBudget(stream, READER_DIVISOR, false, (long) ENTRY_BYTES + PENDING_BYTES + consumerName.length);
    }

    /// A range is cut only if it would exceed the limit of the command.
    static PageBudget forRange(StoredStream stream) {
        return new PageBudget(stream, 1, false, ENTRY_BYTES);
    }

    /// Returns whether an entry was left out.
    boolean isFull() {
        return isFull;
    }

    /// Returns up to `count` entries from the start of a range, or from its end in reverse order.
    List<Element> take(long count, Ranks range, boolean isBackward) {
        long taken = Math.min(count, range.count());
        long from = isBackward ? range.to() - taken : range.from();
        List<Element> found = new ArrayList<>();
        stream.elements.visit(from, from + taken, isBackward, (_, entry) -> {
            if (isLimited && !admit(entry.value())) {
                return false;
            }
            stream.workspace.reserveMemory(entry.sizeBytes());
            return found.add(entry);
        });
        return found;
    }

    /// Counts an entry, unless it no longer fits. Returns whether it may join the reply.
    boolean admit(EntryId id) {
        byte[] stored = isLimited ? stream.entries.get(id.bytes()) : null;
        return stored == null || admit(stored);
    }

    private boolean admit(byte[] stored) {
        isFull = isFull || (!fits(stored) && !isEmpty);
        isEmpty = false;
        return !isFull;
    }

    private boolean fits(byte[] stored) {
        remainingBytes -= bytesPerEntry;
        if (isPacked) {
            remainingBytes -= stored.length;
        } else {
            for (byte[] field : FeedEntry.ofStored(stored).fields()) {
                remainingBytes -= Workspace.OVERHEAD_BYTES + field.length;
            }
        }
        return remainingBytes >= 0;
    }
}
