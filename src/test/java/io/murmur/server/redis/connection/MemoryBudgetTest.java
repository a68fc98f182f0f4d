package io.murmur.server.redis.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests which connection is closed when all connections together hold too much memory.
final class MemoryBudgetTest {

    private static final int KIB = 1024;

    private final MemoryBudget budget = new MemoryBudget(100 * KIB);
    private final List<String> ended = new ArrayList<>();

    private MemoryBudget.Share share(String name, long bytes) {
        MemoryBudget.Share share = budget.newShare(() -> ended.add(name));
        share.setHeldBytes(bytes);
        return share;
    }

    @Test
    void closesConnectionThatHoldsMostMemory() {
        MemoryBudget.Share modest = share("modest", 10 * KIB);
        share("greedy", 60 * KIB);
        share("other", 25 * KIB);
        assertEquals(List.of(), ended);
        modest.setHeldBytes(20 * KIB);
        assertEquals(List.of("greedy"), ended);
    }

    @Test
    void closesLargestConnectionToFreeMemoryForReply() {
        share("greedy", 95 * KIB);
        assertTrue(share("modest", 0).tryAdmit(10 * KIB));
        assertEquals(List.of("greedy"), ended);
    }

    @Test
    void rejectsLargeRepliesWhenConnectionsHoldEqualMemory() {
        share("one", 48 * KIB);
        MemoryBudget.Share other = share("other", 48 * KIB);
        assertFalse(other.tryAdmit(10 * KIB));
        assertTrue(other.tryAdmit(KIB));
        assertEquals(List.of(), ended);
    }

    @Test
    void reusesReleasedMemory() {
        share("one", 95 * KIB).release();
        assertTrue(share("other", 0).tryAdmit(90 * KIB));
        assertEquals(List.of(), ended);
    }

    @Test
    void isBusyUntilOperationsEnd() {
        MemoryBudget.Share share = share("one", 0);
        int begun = 0;
        for (; !budget.isAtOperationLimit() && begun < 10_000; begun++) {
            share.beginOperation();
        }
        assertEquals(1_024, begun);
        share.end();
        assertFalse(budget.isAtOperationLimit());
    }
}
