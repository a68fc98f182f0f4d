package io.murmur.consensus.raft;

import io.murmur.machine.Invariant;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// The newest entries of a log. Those up to the *base* are in a checkpoint, and dropped here. Mutable.
final class RecentEntries {

    /// In the place of an entry that is forgotten, but not removed yet.
    private static final LogEntry FORGOTTEN = new LogEntry(0, 0, Value.EMPTY);

    private long baseIndex;
    private long baseTerm;
    private final List<LogEntry> entries = new ArrayList<>();
    /// How many of the first ones are [#FORGOTTEN].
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

    /// The term of an entry that is not forgotten, or of the base.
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

    boolean has(long index) {
        return index >= baseIndex && index <= lastIndex();
    }

    void append(LogEntry entry) {
        Invariant.check(entry.index() == lastIndex() + 1, () -> entry + " does not follow " + this);
        entries.add(entry);
    }

    /// Removes all entries from `index` on.
    void cutFrom(long index) {
        Invariant.check(index > baseIndex, () -> "cuts settled entries from " + index + " on: " + this);
        entries.subList(place(index), entries.size()).clear();
    }

    /// The entries from `index` on, at least one, and more while they have at most `bytesMax` bytes together.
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

    /// How long the entries between two others are together; forgotten ones do not count.
    long bytesBetween(long before, long behind) {
        long bytes = 0;
        for (long index = Math.max(before, baseIndex) + 1; index < behind; index++) {
            bytes += at(index).payload().length();
        }
        return bytes;
    }

    /// Forgets the entries up to `index`, except for the last ones behind `held` that are not longer than
    /// `bytesMax` together.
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
        // Removing from the front costs as much as what is left, so it waits until that is less.
        if (forgotten > entries.size() / 2) {
            entries.subList(0, forgotten).clear();
            forgotten = 0;
        }
    }

    /// Begins anew behind the last entry of a checkpoint.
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
