package io.murmur.leaderless.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Checks that the steps of a script stay in proportion to its real work, which is measured as allocated memory.
final class ScriptCostTest {

    private static final int ELEMENTS = 2_000;

    private final MemoryReplica replica = new MemoryReplica(1, Safeguards.ALL);

    private Reply eval(String script) {
        return replica.run(1_000, List.of(Request.of("EVAL", script, "1", "key", "" + ELEMENTS)));
    }

    private long bytesOfLookups(int count) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        assertEquals(
                Reply.number(count),
                eval("local n = 0 for i = 1, " + count
                        + " do n = n + redis.call('sismember', KEYS[1], i) end return n"));
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    @Test
    void lookupDoesNotReadTheWholeCollectionAgain() {
        eval("for i = 1, ARGV[1] do redis.call('sadd', KEYS[1], i) end");
        long bytesPerLookup = (bytesOfLookups(1_001) - bytesOfLookups(1)) / 1_000;
        // Reading the collection needs an offset for each element.
        assertTrue(bytesPerLookup < ELEMENTS * Integer.BYTES / 2, bytesPerLookup + " bytes");
    }

    @Test
    void lookupSeesTheChangesAfterAnEarlierLookup() {
        eval("for i = 1, ARGV[1] do redis.call('sadd', KEYS[1], i) end");
        assertEquals(Reply.array(Reply.number(1), Reply.number(0), Reply.number(0)), eval("""
            local function has(member) return redis.call('sismember', KEYS[1], member) end
            local first = has(7)
            redis.call('srem', KEYS[1], 7)
            local second = has(7)
            redis.call('del', KEYS[1])
            return {first, second, has(8)}
            """));
    }
}
