package io.murmur.load.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.lab.linear.HistoryFile;
import io.murmur.lab.linear.LinearizabilityChecker;
import io.murmur.lab.linear.Verdict;
import io.murmur.load.drill.Findings;
import io.murmur.load.fake.EngineFleet;
import io.murmur.load.fake.EngineFleet.Defect;
import io.murmur.load.scene.FaultInjector;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// Runs the whole drill against a fake in-memory store. The drill must detect each deliberate bug ([Defect]), and must
/// pass a correct store.
@Timeout(60)
@Full
final class ConsensusTest {

    /// Options without limits on waiting times, because a busy machine might exceed them.
    private static final String QUICK = "--faults=killed,all-killed --rounds=1 --leader-only --clients=2 --think=500"
            + " --steady=0.15 --seconds=0.1 --limit=20 --wait-ended=0 --wait-paxos=0";

    @TempDir
    private Path folder = Path.of("");

    @Test
    void reportsNoFaultOfCorrectStore() throws IOException {
        Findings report = run(Defect.NONE);
        assertEquals(0, report.exitCode(), () -> textOf(report));
        assertTrue(numbers(report, "answered").findFirst().orElseThrow() > 100, () -> textOf(report));
        assertEquals("0 faults: all guarantees held", report.report().getLast());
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
        Findings report = run(Defect.FORGETS);
        assertTrue(numbers(report, "acknowledged operations are lost").sum() > 0, () -> textOf(report));
        assertFalse(report.allKept());
    }

    @Test
    void countsOperationsDoneTwice() throws IOException {
        Findings report = run(Defect.REPEATS);
        assertTrue(numbers(report, "were done twice").sum() > 0, () -> textOf(report));
        assertFalse(report.allKept());
    }

    @Test
    void noticesThatWatchedKeyHadChanged() throws IOException {
        Findings report = run(Defect.IGNORES_WATCH);
        assertTrue(textOf(report).contains("since WATCH"), () -> textOf(report));
    }

    private Findings run(Defect defect) throws IOException {
        try (EngineFleet fleet = new EngineFleet(defect)) {
            Consensus consensus = CommandLine.populateCommand(new Consensus(), QUICK.split(" ", -1));
            Runner runner = new Runner(new FaultInjector(fleet, _ -> -1, null), consensus.timing(), new Findings());
            runner.startAll(List.of("probe"));
            consensus.injectAll(runner, 1, folder);
            return runner.findings();
        }
    }

    /// Returns the numbers that precede `words` in the report.
    private static IntStream numbers(Findings report, String words) {
        return Pattern.compile("(\\d+) " + words)
                .matcher(textOf(report))
                .results()
                .mapToInt(match -> Integer.parseInt(match.group(1)));
    }

    private static String textOf(Findings report) {
        return String.join("\n", report.report());
    }
}
