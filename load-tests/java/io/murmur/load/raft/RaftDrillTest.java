package io.murmur.load.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.lab.linear.HistoryFile;
import io.murmur.lab.linear.LinearizabilityChecker;
import io.murmur.lab.linear.Verdict;
import io.murmur.load.fake.EngineFleet;
import io.murmur.load.fake.EngineFleet.Defect;
import io.murmur.load.scene.FaultInjector;
import io.murmur.load.scene.NodeFault;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs the whole drill against a fake in-memory store. The drill must detect each deliberate bug ([Defect]), and must
/// pass a correct store.
@Timeout(60)
@Full
final class RaftDrillTest {

    /// A plan without limits on waiting times, because a busy machine might exceed them.
    private static final RaftPlan QUICK = new RaftPlan(2, 500, 150, 100, 20_000, 0, 0, 0);

    @TempDir
    private Path folder = Path.of("");

    @Test
    void reportsNoFaultOfCorrectStore() throws IOException {
        RaftReport report = run(Defect.NONE);
        assertTrue(report.allKept() && report.isDecided(), () -> textOf(report));
        assertTrue(report.results().getFirst().answered() > 100, () -> textOf(report));
        assertEquals("all guarantees held", report.lines("histories").getLast());
    }

    @Test
    void keepsHistoryThatOthersCanCheck() throws IOException {
        run(Defect.NONE);
        var history = HistoryFile.read(folder.resolve("02-all-killed.jsonl"));
        assertEquals(
                new Verdict.Linearizable(), new LinearizabilityChecker(LinearizabilityChecker.RUNS_MAX).check(history));
    }

    @Test
    void countsLostOperations() throws IOException {
        RaftReport report = run(Defect.FORGETS);
        assertTrue(report.results().stream().anyMatch(result -> result.marks().lost() > 0), () -> textOf(report));
        assertFalse(report.allKept());
    }

    @Test
    void countsOperationsDoneTwice() throws IOException {
        RaftReport report = run(Defect.REPEATS);
        assertTrue(report.results().stream().anyMatch(result -> result.marks().twice() > 0), () -> textOf(report));
        assertFalse(report.allKept());
    }

    @Test
    void noticesThatWatchedKeyHadChanged() throws IOException {
        RaftReport report = run(Defect.IGNORES_WATCH);
        assertTrue(textOf(report).contains("since WATCH"), () -> textOf(report));
    }

    private RaftReport run(Defect defect) throws IOException {
        try (EngineFleet fleet = new EngineFleet(defect)) {
            RaftDrill drill = new RaftDrill(new FaultInjector(fleet, _ -> -1, null), QUICK, folder, _ -> {});
            drill.begin();
            drill.run(NodeFault.KILLED, 1);
            drill.run(NodeFault.ALL_KILLED, 0);
            return RaftReport.of(drill.finish(), QUICK);
        }
    }

    private static String textOf(RaftReport report) {
        return String.join("\n", report.lines("histories"));
    }
}
