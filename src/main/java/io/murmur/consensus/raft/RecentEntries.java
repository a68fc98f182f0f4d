package io.murmur.consensus.raft;

import io.murmur.machine.Invariant;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// The entries of a Raft log that are still in memory. The entries up to the *base* have been discarded, because a
/// checkpoint includes them. Only the index and the term of the base are kept. Not thread-safe.
final class RecentEntries {

    /// The placeholder for an entry that has been discarded, but not yet removed from the list.
    private static final LogEntry FORGOTTEN = new LogEntry(0, 0, Value.EMPTY);

    private long baseIndex;
    private long baseTerm;
    private final List<LogEntry> entries = new ArrayList<>();
    /// The number of placeholders at the front of the list.
    private int forgotten;

    long baseIndex() {
        return baseIndex;
    }

    long lastIndex() {
        return baseIndex + entries.size() - forgotten;
    }

    long lastTerm() {
        return termAt(lastIndex());
    }

    /// Returns the term of the base or of an entry after it.
    long termAt(long index) {
        return index == baseIndex ? baseTerm : at(index).term();
    }

    LogEntry at(long index) {
        Invariant.check(index > baseIndex && index <= lastIndex(), () -> "no entry " + index + " in " + this);
        return entries.get(place(index));
    }

    private int place(long index) {
        return (int) (index - baseIndex - 1) + forgotten;
    }

    /// Returns whether [#termAt] knows this index.
    boolean has(long index) {
        return index >= baseIndex && index <= lastIndex();
    }

    void append(LogEntry entry) {
        Invariant.check(entry.index() == lastIndex() + 1, () -> entry + " does not follow " + this);
        entries.add(entry);
    }

    /// Removes the entry at `index` and all later entries.
    void cutFrom(long index) {
        Invariant.check(index > baseIndex, () -> "cannot truncate at checkpointed entry " + index + ": " + this);
        entries.subList(place(index), entries.size()).clear();
    }

    /// Returns the entries from `index` on, as many as fit into `bytesMax`. The first entry is returned even if it is
    /// larger.
    List<LogEntry> from(long index, int bytesMax) {
        List<LogEntry> some = new ArrayList<>();
        long bytes = 0;
        for (int i = place(index); i < entries.size(); i++) {
            LogEntry entry = entries.get(i);
            bytes += entry.payload().length();
            if (bytes > bytesMax && !some.isEmpty()) {
                break;
            }
            some.add(entry);
        }
        return some;
    }

    /// Returns the total payload size of the entries between two indexes, both exclusive. Discarded entries do not
    /// count.
    long bytesBetween(long before, long behind) {
        long bytes = 0;
        for (long index = Math.max(before, baseIndex) + 1; index < behind; index++) {
            bytes += at(index).payload().length();
        }
        return bytes;
    }

    /// Discards the entries up to `index`, except for a tail that other replicas may need. The tail contains only
    /// entries after `held`, and at most `bytesMax` bytes.
    void compact(long index, long held, long bytesMax) {
        long last = index;
        long bytes = 0;
        while (last > Math.max(held, baseIndex)) {
            bytes += at(last).payload().length();
            if (bytes > bytesMax) {
                break;
            }
            last--;
        }
        forget(last);
    }

    private void forget(long index) {
        baseTerm = termAt(index);
        int settled = place(index) + 1;
        Collections.fill(entries.subList(forgotten, settled), FORGOTTEN);
        forgotten = settled;
        baseIndex = index;
        // Removing from the front copies the rest of the list, so wait until the rest is the smaller part.
        if (forgotten > entries.size() / 2) {
            entries.subList(0, forgotten).clear();
            forgotten = 0;
        }
    }

    /// Removes all entries, and makes the last entry of a checkpoint or snapshot the new base.
    void restart(long index, long term) {
        entries.clear();
        forgotten = 0;
        baseIndex = index;
        baseTerm = term;
    }

    @Override
    public String toString() {
        return "entries " + (baseIndex + 1) + " to " + lastIndex();
    }
}
