package io.murmur.cli.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.http.FakePlans;
import io.murmur.server.http.status.PlanDocument;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Tests the text that `murmur plan` prints.
final class PlanTextTest {

    private static PlanDocument.Draft draft(@Nullable String refusal, int moves, boolean measured) {
        return new PlanDocument.Draft(
                List.of("weight b 50", "balance"),
                refusal,
                moves,
                80 << 20,
                8 << 20,
                10,
                measured,
                1,
                2,
                List.of("mind the gap"));
    }

    private static String lineOf(int moves, int left, boolean paused, String... waitsFor) {
        return PlanText.formatProgress(
                new PlanDocument.Progress(List.of(), moves, left, 0, paused, 1, 8 << 20, 10.0, 2, List.of(waitsFor)));
    }

    private static void assertShows(String part, PlanDocument plan) {
        assertTrue(PlanText.format(plan).contains(part), PlanText.format(plan));
    }

    @Test
    void showsTheMembersAndWhatADraftWouldMove() {
        assertEquals("""
            Epoch 7, 2 replicas of each partition

            NODE  ADDRESS  ZONE  WEIGHT  STATE            REPLICAS
            a     a:1      east  100     active, steward  16
            b     b:1      -     50      active, down     16 -> 8

            Draft: weight b 50, balance
            8 replicas move, about 80.0 MiB: about 10 s at the 8.0 MiB/s of the last moves.
            Reachable copies of each key: 1 now, at least 1 at each step, 2 in the end.
            Note: mind the gap.
            murmur plan commit executes it; murmur plan abort discards it.
            """, PlanText.format(FakePlans.plan(draft(null, 8, true), null)));
    }

    @Test
    void saysWhenADraftIsUnmeasuredEmptyOrImpossible() {
        assertShows(
                "at the limit of 8.0 MiB/s; nothing has been measured yet",
                FakePlans.plan(draft(null, 8, false), null));
        assertShows("No replica moves.", FakePlans.plan(draft(null, 0, false), null));
        assertTrue(PlanText.format(FakePlans.plan(draft("b is away", 0, false), null))
                .endsWith("It cannot be committed at the moment: b is away.\n"));
    }

    @Test
    void saysWhatToDoAboutANodeThatWaitsOrHasLeft() {
        var waiting = List.of(new PlanDocument.Node("c", "c:1", "", 100, "waiting", true, false, 0, 0));
        assertShows(
                "murmur plan join gives them their share",
                new PlanDocument(1, "c", 7, true, 2, waiting, null, null, "", false, List.of(), null, null, null));
        assertShows(
                "This node has left the cluster, and may be stopped",
                new PlanDocument(1, "c", 7, false, 2, waiting, null, null, "", false, List.of(), null, null, null));
    }

    @Test
    void showsProgressOrReasonForWaiting() {
        assertEquals("[#####---------------] 2 of 8 moves, 8.0 MiB/s, about 10 s left", lineOf(8, 6, false));
        assertEquals("[--------------------] 0 of 8 moves, paused", lineOf(8, 8, true, "b"));
        assertEquals("[--------------------] 0 of 0 moves, waits for b; c", lineOf(0, 0, false, "b", "c"));
        assertEquals(
                "[#################---] 7 of 8 moves, waits for a long copy, 8.0 MiB/s, about 10 s left",
                lineOf(8, 1, false, "a long copy"));
    }
}
