package io.murmur.consensus.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.machine.Value;
import org.junit.jupiter.api.Test;

/// Every entry has ten bytes.
final class RecentEntriesTest {

    private final RecentEntries entries = new RecentEntries();

    @Test
    void keepsOnlyTheTailThatFitsAndThatAReplicaLacks() {
        appendUpTo(10);
        assertEquals(0, baseAfterCompacting(8, 0, 80));
        assertEquals(5, baseAfterCompacting(8, 0, 39));
        assertEquals(5, baseAfterCompacting(6, 0, 10));
        assertEquals(7, baseAfterCompacting(9, 7, 100));
        assertEquals(9, baseAfterCompacting(9, 10, 100));
    }

    @Test
    void doesNotCountRemovedEntries() {
        appendUpTo(10);
        entries.truncateFrom(7);
        assertEquals(3, baseAfterCompacting(6, 0, 30));

        entries.resetTo(20, 1);
        appendUpTo(25);
        assertEquals(22, baseAfterCompacting(25, 0, 30));
    }

    private void appendUpTo(long index) {
        while (entries.lastIndex() < index) {
            entries.append(new LogEntry(entries.lastIndex() + 1, 1, Value.of("0123456789")));
        }
    }

    private long baseAfterCompacting(long index, long heldByAll, long bytesMax) {
        entries.compact(index, heldByAll, bytesMax);
        return entries.baseIndex();
    }
}
