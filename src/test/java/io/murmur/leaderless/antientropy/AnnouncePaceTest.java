package io.murmur.leaderless.antientropy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests that announcements become less frequent only while all replicas agree.
final class AnnouncePaceTest {

    private static final NodeId A = new NodeId(1);
    private static final NodeId B = new NodeId(2);
    private static final long TICK_MILLIS = 100;

    private final AnnouncePace pace = new AnnouncePace(1_000);
    private long millis;
    private long changes;

    @BeforeEach
    void begin() {
        pace.begin(0, now());
    }

    private Now now() {
        return new Now(millis * 1_000_000, 0);
    }

    /// Returns the seconds at which an announcement was due.
    private List<Long> turnsUntil(long seconds) {
        List<Long> turns = new ArrayList<>();
        for (; millis <= seconds * 1_000; millis += TICK_MILLIS) {
            if (pace.pollDue(changes, List.of(A, B), now())) {
                turns.add(millis / 1_000);
            }
        }
        return turns;
    }

    @Test
    void announcesEachIntervalUntilAllPeersAgree() {
        pace.recordAgreement(A);
        assertEquals(List.of(0L, 1L, 2L, 3L, 4L, 5L), turnsUntil(5));
    }

    @Test
    void backsOffWhenAllPeersAgree() {
        pace.recordAgreement(A);
        pace.recordAgreement(B);
        assertEquals(List.of(0L, 2L, 6L, 14L, 22L, 30L), turnsUntil(30));
    }

    @Test
    void resetsIntervalWhenReplicaChanges() {
        pace.recordAgreement(A);
        pace.recordAgreement(B);
        turnsUntil(15);
        changes++;
        assertEquals(List.of(16L, 17L, 18L), turnsUntil(19));
    }

    @Test
    void resetsIntervalWhenPeerDiffers() {
        pace.recordAgreement(A);
        pace.recordAgreement(B);
        turnsUntil(15);
        pace.recordDifference(now());
        pace.recordAgreement(A);
        assertEquals(List.of(16L, 17L, 18L), turnsUntil(19));
    }
}
