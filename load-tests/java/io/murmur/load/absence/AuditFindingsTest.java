package io.murmur.load.absence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.load.absence.Findings.Durations;
import io.murmur.load.absence.Findings.NodeUse;
import io.murmur.load.absence.Findings.Traffic;
import io.murmur.load.absence.KeyCheck.Verdict;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Tests which results of the catch-up drill [Findings] reports as failures.
final class AuditFindingsTest {

    private static final WriteSchedule STORY = new WriteSchedule(30, 300, 60);
    private static final CatchUpPlan PLAN = new CatchUpPlan(true, STORY, 5, 8, 100, 50, 1, 1, 60_000, 512);
    private static final Durations WELL =
            new Durations(2, OptionalDouble.of(3), OptionalDouble.of(4), OptionalDouble.of(5), OptionalDouble.of(6));

    private static Findings findings(Durations course, long peakMib) {
        return findings(course, peakMib, STORY.keys());
    }

    private static Findings findings(Durations course, long peakMib, long keysJudged) {
        NodeUse use = new NodeUse(List.of(1L, 1L, -1L), List.of(2L, peakMib, -1L), List.of(3L, 3L, 3L));
        return new Findings(
                PLAN,
                course,
                List.of(use),
                new Traffic(10, 0, 1_000, 2_000, 300, 1, 0),
                Map.of(),
                Map.of(),
                writers(),
                writers(),
                keyCheck(keysJudged));
    }

    private static KeyCheck keyCheck(long keys) {
        KeyCheck keyCheck = new KeyCheck(STORY, Set.of());
        for (long key = 0; key < keys; key++) {
            keyCheck.count(Verdict.RIGHT, key, "");
        }
        return keyCheck;
    }

    private static ScriptClients writers() {
        return new ScriptClients(STORY, new ScriptClients.Style(List.of(), 5, 8, 1_000));
    }

    @Test
    void reportsNoFaultAfterCorrectRun() {
        Findings findings = findings(WELL, 512);
        assertEquals(List.of(), findings.faults());
        assertTrue(findings.lines().contains("all guarantees held"));
    }

    @Test
    void reportsReplicasThatNeverAgree() {
        Durations never = new Durations(
                2, OptionalDouble.of(3), OptionalDouble.of(4), OptionalDouble.empty(), OptionalDouble.of(6));
        Findings findings = findings(never, 512);
        assertEquals(List.of("replicas did not agree again within 60000 ms"), findings.faults());
        assertFalse(findings.allKept());
    }

    @Test
    void reportsDeletedKeysThatAreNotPurged() {
        Durations stays = new Durations(
                2, OptionalDouble.of(3), OptionalDouble.of(4), OptionalDouble.of(5), OptionalDouble.empty());
        assertFalse(findings(stays, 512).allKept());
    }

    @Test
    void reportsNodeWithTooMuchMemory() {
        assertEquals(
                List.of("a node took 513 MiB of memory, 512 are allowed"),
                findings(WELL, 513).faults());
    }

    @Test
    void reportsKeysThatWereNotRead() {
        assertEquals(
                List.of("only 329 of 330 keys were checked"),
                findings(WELL, 512, 329).faults());
    }
}
