package io.murmur.sim.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.ring.Partitions;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.sim.Fact;
import io.murmur.sim.History;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SessionsAreMonotonicTest {

    private static final Key KEY = Key.of("k");
    private static final ActorId WRITER = new ActorId(new NodeId(1), 1);

    private static VersionVector upTo(long counter) {
        return VersionVector.of(new Dot(WRITER, counter));
    }

    /// The session sees event 9 at time 20, and reads again from time 40 to 50.
    @ParameterizedTest
    @CsvSource({
        "the only copy is corrupt,            k,     9, 8, 30, 8, 0",
        "another disk has the event,          k,     9, 9, 30, 8, 1",
        "the read also misses an older event, k,     9, 8, 30, 7, 1",
        "the row did not have the event,      k,     8, 7, 30, 8, 1",
        "the row becomes corrupt later,       k,     9, 8, 60, 8, 1",
        "another key is corrupt,              other, 9, 8, 30, 8, 1"
    })
    void sessionMayMissOnlyEventsOfWhichNoCopyIsLeft(
            String description, String key, long held, long elsewhere, long nanos, long shown, int violations) {
        History history = new History(new Partitions(2));
        history.note(new Fact.Shown(1, KEY, upTo(9), 10, 20));
        history.note(new Fact.Corrupted(Key.of(key), upTo(held), upTo(elsewhere), nanos));
        history.note(new Fact.Shown(1, KEY, upTo(shown), 40, 50));

        new SessionsAreMonotonic().check(history);

        assertEquals(violations, history.violations().size(), description);
    }
}
