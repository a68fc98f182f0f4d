package io.murmur.cluster.selfrepair;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguards;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the timers for a missing member with heartbeats that arrive at awkward times.
final class AbsenceTest {

    private final Absence absence = new Absence(Safeguards.ALL);

    private static Now at(long millis) {
        return new Now(millis * 1_000_000, millis);
    }

    /// The checks run once a second, and an inquiry notices a heartbeat between two of them.
    @Test
    void countsSilenceOnlyFromTheLastHeartbeat() {
        absence.observe(false, 1, at(700));
        absence.addSilence(1_000, at(1_000));
        assertEquals(300, absence.silentMillis());

        absence.addSilence(1_000, at(2_000));
        assertEquals(1_300, absence.silentMillis());
    }

    @ParameterizedTest
    @CsvSource({"4000, true", "9500, true", "10000, false"})
    void takesOnlyALongOverlapForASecondProcess(long heartbeatMillis, boolean mayReplace) {
        for (long millis = 0; millis <= heartbeatMillis; millis += 500) {
            absence.onJoinRequest(new NodeId(9), at(millis));
        }
        absence.observe(false, 1, at(heartbeatMillis));
        assertEquals(mayReplace, absence.emptyNode(at(heartbeatMillis)) != null);
    }
}
