package io.murmur.consensus.raft;

import io.murmur.machine.Invariant;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// The entries of a Raft log that are still in memory. The entries up to the *base* have been discarded, because the
/// rows include them. Only the index and the term of the base are kept. Not thread-safe.
final class RecentEntries {

    /// The placeholder for an entry that has been discarded, but not yet removed from the list.
    private static final LogEntry DISCARDED = new LogEntry(0, 0, Value.EMPTY);

    private long baseIndex;
    private long baseTerm;
    private final List<LogEntry> entries = new ArrayList<>();
    /// The number of placeholders at the front of the list.
    private int discardedCount;
    /// The total payload size of the entries after the base.
    private long payloadBytes;

    long baseIndex() {
        return baseIndex;
    }

    long lastIndex() {
        return baseIndex + entries.size() - discardedCount;
    }

    long lastTerm() {
        return termAt(lastIndex());
    }

    /// Returns the term at `index`, for `baseIndex <= index <= lastIndex`.
    long termAt(long index) {
        return index == baseIndex ? baseTerm : entryAt(index).term();
    }

    LogEntry entryAt(long index) {
        Invariant.check(index > baseIndex && index <= lastIndex(), () -> "no entry " + index + " in " + this);
        return entries.get(positionOf(index));
    }

    private int positionOf(long index) {
        return (int) (index - baseIndex - 1) + discardedCount;
    }

    /// Returns whether [#termAt] knows this index.
    boolean has(long index) {
        return index >= baseIndex && index <= lastIndex();
    }

    void append(LogEntry entry) {
        Invariant.check(entry.index() == lastIndex() + 1, () -> entry + " does not follow " + this);
        entries.add(entry);
        payloadBytes += entry.payload().length();
    }

    /// Removes the entry at `index` and all later entries.
    void truncateFrom(long index) {
        Invariant.check(index > baseIndex, () -> "cannot truncate at checkpointed entry " + index + ": " + this);
        payloadBytes -= bytesBetween(index - 1, lastIndex() + 1);
        entries.subList(positionOf(index), entries.size()).clear();
    }

    /// Returns the entries from `index` on, as many as fit into `bytesMax`. The first entry is returned even if it is
    /// larger.
    List<LogEntry> entriesFrom(long index, int bytesMax) {
        Invariant.check(index > baseIndex, "a discarded entry must not be sent");
        List<LogEntry> batch = new ArrayList<>();
        long bytes = 0;
        for (int i = positionOf(index); i < entries.size(); i++) {
            LogEntry entry = entries.get(i);
            bytes += entry.payload().length();
            if (bytes > bytesMax && !batch.isEmpty()) {
                break;
            }
            batch.add(entry);
        }
        return batch;
    }

    /// Returns the total payload size of the entries with `max(afterIndex, baseIndex) < index < beforeIndex`.
    long bytesBetween(long afterIndex, long beforeIndex) {
        long bytes = 0;
        for (long index = Math.max(afterIndex, baseIndex) + 1; index < beforeIndex; index++) {
            bytes += entryAt(index).payload().length();
        }
        return bytes;
    }

    /// Discards the entries up to `index`, except for a tail that other replicas may need. The tail contains only
    /// entries after `heldByAll`, and at most `bytesMax` bytes.
    void compact(long index, long heldByAll, long bytesMax) {
        // Do not visit the tail. It is long while a follower is down, and this method runs many times a second.
        long tailBytes = payloadBytes - bytesBetween(index, lastIndex() + 1);
        long newBaseIndex = baseIndex;
        while (newBaseIndex < index && (newBaseIndex < heldByAll || tailBytes > bytesMax)) {
            newBaseIndex++;
            tailBytes -= entryAt(newBaseIndex).payload().length();
        }
        discardUpTo(newBaseIndex);
    }

    private void discardUpTo(long index) {
        baseTerm = termAt(index);
        payloadBytes -= bytesBetween(baseIndex, index + 1);
        int discardedEnd = positionOf(index) + 1;
        Collections.fill(entries.subList(discardedCount, discardedEnd), DISCARDED);
        discardedCount = discardedEnd;
        baseIndex = index;
        Invariant.check(baseIndex < lastIndex() || payloadBytes == 0, "an empty log must have no bytes");
        // Removing from the front copies the rest of the list, so wait until the rest is the smaller part.
        if (discardedCount > entries.size() / 2) {
            entries.subList(0, discardedCount).clear();
            discardedCount = 0;
        }
    }

    /// Removes all entries, and makes the last entry of a checkpoint or snapshot the new base.
    void resetTo(long index, long term) {
        entries.clear();
        payloadBytes = 0;
        discardedCount = 0;
        baseIndex = index;
        baseTerm = term;
    }

    @Override
    public String toString() {
        return "entries " + (baseIndex + 1) + " to " + lastIndex();
    }
}
