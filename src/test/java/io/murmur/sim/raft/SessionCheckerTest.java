package io.murmur.sim.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.sim.raft.SessionChecker.Access;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class SessionCheckerTest {
    private static final int NONE = SessionChecker.NO_SESSION;

    private static Access increment(int session, long value, long nanos) {
        return new Access(session, "k", true, value, nanos, nanos + 1, 0);
    }

    private static Access read(int session, long value, long nanos, long boundNanos) {
        return new Access(session, "k", false, value, nanos, nanos + 1, boundNanos);
    }

    private static int violationsIn(Access... history) {
        return SessionChecker.check(List.of(history), Map.of("k", 5)).size();
    }

    @Test
    void acceptsOldValuesThatNoGuaranteeForbids() {
        assertEquals(0, violationsIn(increment(1, 2, 0), read(2, 1, 10, 0), read(2, 1, 20, 0), read(1, 2, 30, 0)));
        assertEquals(0, violationsIn(increment(NONE, 2, 0), read(NONE, 2, 10, 0), read(NONE, 0, 900, 0)));
        assertEquals(0, violationsIn(increment(1, 2, 0), read(NONE, 1, 51, 50)));
    }

    @Test
    void rejectsReadThatMissesWriteOfItsSession() {
        assertEquals(1, violationsIn(increment(1, 2, 0), read(1, 1, 10, 0)));
    }

    @Test
    void rejectsReadThatGoesBack() {
        assertEquals(1, violationsIn(read(1, 3, 0, 0), read(1, 2, 10, 0)));
    }

    @Test
    void rejectsReadThatSeesLaterWriteOfItsPipeline() {
        assertEquals(1, violationsIn(read(1, 3, 0, 0), increment(1, 3, 0)));
    }

    @Test
    void rejectsValueThatIsOlderThanTheBound() {
        assertEquals(1, violationsIn(increment(1, 2, 0), read(NONE, 1, 52, 50)));
    }

    @Test
    void rejectsValueThatWasNeverWritten() {
        assertEquals(1, violationsIn(read(NONE, 6, 0, 0)));
    }
}
