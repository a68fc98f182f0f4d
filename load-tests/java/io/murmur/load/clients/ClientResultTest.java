package io.murmur.load.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ClientResultTest {

    private static final double GAP_MAX = 3;

    /// The node is killed in second 10 and serves again in second 20. The client ends in second 30.
    private static final ClientResult.Outage TIMES = new ClientResult.Outage(at(10), at(20), at(30));

    @Test
    void acceptsClientThatContinues() {
        ClientResult result = result(ClientResult.STEPS, 9, 12, 14, 16, 18, 21, 23, 26, 28, 29);
        assertTrue(result.hasPassed(), result.fault());
        assertEquals("1.2.3", result.version());
        assertEquals(3, result.outage(), "a gap counts whole if it begins before the kill, or ends after the return");
        assertEquals(3, result.comeback());
    }

    @Test
    void rejectsClientThatStopsWhileNodeIsDown() {
        assertFalse(result(ClientResult.STEPS, 9, 14, 16, 18, 20, 22, 24, 26, 28, 30)
                .hasPassed());
    }

    @Test
    void rejectsClientThatNeverContinues() {
        ClientResult result = result(ClientResult.STEPS, 8, 9);
        assertFalse(result.hasPassed());
        assertEquals(11, result.outage());
    }

    @Test
    void rejectsClientThatSkipsStep() {
        assertFalse(
                result(ClientResult.STEPS - 1, IntStream.range(8, 31).toArray()).hasPassed());
    }

    private static ClientResult result(int steps, int... turnSeconds) {
        List<ClientProcess.Line> lines = new ArrayList<>(List.of(new ClientProcess.Line("client a-client 1.2.3", 0)));
        IntStream.range(0, steps).forEach(step -> lines.add(new ClientProcess.Line("passed step-" + step, 0)));
        for (int second : turnSeconds) {
            lines.add(new ClientProcess.Line("turn", at(second)));
        }
        return ClientResult.of("a", lines, TIMES, GAP_MAX, "");
    }

    private static long at(int second) {
        return TimeUnit.SECONDS.toNanos(second);
    }
}
