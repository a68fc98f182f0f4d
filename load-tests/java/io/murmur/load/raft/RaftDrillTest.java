package io.murmur.load.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.linear.HistoryFile;
import io.murmur.linear.LinearizabilityChecker;
import io.murmur.linear.Verdict;
import io.murmur.load.fake.EngineFleet;
import io.murmur.load.fake.EngineFleet.Lie;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs the whole drill against a fake in-memory store. The drill must detect each deliberate bug ([Lie]), and must
/// pass a correct store.
@Timeout(60)
final class RaftDrillTest {

    /// A plan without limits on waiting times, because a busy machine might exceed them.
    private static final RaftPlan QUICK = new RaftPlan(2, 500, 150, 100, 20_000, 0, 0, 0);

    @TempDir
    private Path folder = Path.of("");

    @Test
    void reportsNoFaultOfCorrectStore() throws IOException {
        RaftReport report = run(Lie.NONE);
        assertTrue(report.allKept() && report.isDecided(), () -> textOf(report));
        assertTrue(report.results().getFirst().answered() > 100, () -> textOf(report));
        assertEquals("all guarantees held", report.lines("histories").getLast());
    }

    @Test
    void keepsHistoryThatOthersCanCheck() throws IOException {
        run(Lie.NONE);
        var history = HistoryFile.read(folder.resolve("02-all-killed.jsonl"));
        assertEquals(new Verdict.Right(), new LinearizabilityChecker(LinearizabilityChecker.RUNS_MAX).check(history));
    }

    @Test
    void countsLostOperations() throws IOException {
        RaftReport report = run(Lie.FORGETS);
        assertTrue(report.results().stream().anyMatch(result -> result.marks().lost() > 0), () -> textOf(report));
        assertFalse(report.allKept());
    }

    @Test
    void countsOperationsDoneTwice() throws IOException {
        RaftReport report = run(Lie.REPEATS);
        assertTrue(report.results().stream().anyMatch(result -> result.marks().twice() > 0), () -> textOf(report));
        assertFalse(report.allKept());
    }

    @Test
    void noticesThatWatchedKeyHadChanged() throws IOException {
        RaftReport report = run(Lie.IGNORES_WATCH);
        assertTrue(textOf(report).contains("since WATCH"), () -> textOf(report));
    }

    private RaftReport run(Lie lie) throws IOException {
        try (EngineFleet fleet = new EngineFleet(lie)) {
            RaftDrill drill = new RaftDrill(new HittableNodes(fleet, _ -> -1, null), QUICK, folder, _ -> {});
            drill.begin();
            drill.run(Hit.KILLED, 1);
            drill.run(Hit.ALL_KILLED, 0);
            return RaftReport.of(drill.finish(), QUICK);
        }
    }

    private static String textOf(RaftReport report) {
        return String.join("\n", report.lines("histories"));
    }
}
