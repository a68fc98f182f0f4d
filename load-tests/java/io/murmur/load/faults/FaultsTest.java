package io.murmur.load.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.load.drill.Findings;
import io.murmur.load.fake.FakeFleet;
import io.murmur.load.history.Event;
import io.murmur.load.history.Load;
import io.murmur.load.history.Service;
import io.murmur.load.scene.FaultInjector;
import io.murmur.load.scene.NodeFault;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests that invalid options are rejected, and that missed limits and impossible faults are reported.
final class FaultsTest {

    private final Findings findings = new Findings();

    @ParameterizedTest
    @CsvSource({
        "flood, flood",
        "consensus --faults=flood, cut-off",
        "consensus --rounds=0, --rounds must",
        "kills --seconds=0, must be positive",
        "leaderless --nodes=2, --nodes must",
        "sequential --faults=clock-ahead, --faults takes",
        "membership --cut-off=6, --cut-off takes",
        "catch-up --protocol=paxos, --protocol must"
    })
    void rejectsInvalidOptions(String arguments, String message) {
        StringWriter errors = new StringWriter();
        assertEquals(
                2, Faults.commandLine(false).setErr(new PrintWriter(errors)).execute(arguments.split(" ", -1)));
        assertTrue(errors.toString().lines().findFirst().orElseThrow().contains(message), errors::toString);
    }

    @Test
    void reportsConditionThatNeverHolds() throws IOException {
        runner(60).await("the replicas agree", () -> true);
        assertTrue(findings.allKept());
        runner(0.001).await("deleted keys are purged", () -> false);
        assertTrue(findings.report().contains("BROKEN: not within 1 ms: deleted keys are purged"));
    }

    @Test
    void reportsImpossibleFaultsAsNotShown() throws IOException {
        assertEquals(
                List.of(NodeFault.KILLED, NodeFault.RESTARTED, NodeFault.PAUSED, NodeFault.ALL_KILLED),
                runner(1).possible(List.of(NodeFault.values())));
        assertEquals(Findings.INCOMPLETE, findings.exitCode());
    }

    @Test
    void reportsNodeThatPausesOrNeverServes() throws IOException {
        Registers keys = new Registers(runner(1), new Load("", 1, 1, 1, 1, 1));
        keys.history().add(new Event(Event.Kind.SET, 0, 1, 0, 1_000_000_000, Event.Outcome.ACKNOWLEDGED, 0));
        keys.checkService(new Service("kill", List.of(2), 0, 4_000_000_000L), 2);
        assertEquals(
                List.of(
                        "BROKEN: kill: node 0 acknowledged no write for more than 2.0 s",
                        "BROKEN: kill: node 1 acknowledged no write at all"),
                findings.report().stream()
                        .filter(line -> line.startsWith("BROKEN"))
                        .toList());
    }

    @Test
    void reportsNodeWithTooMuchMemory() {
        CatchUp.checkMemory(512, 512, findings);
        assertTrue(findings.allKept());
        CatchUp.checkMemory(513, 512, findings);
        assertTrue(findings.report().contains("BROKEN: a node took 513 MiB of memory, 512 are allowed"));
    }

    @Test
    void reportsKeysThatWereNotRead() {
        KeyCheck check = new KeyCheck(new WriteSchedule(30, 300, 60), Set.of());
        IntStream.range(0, 329).forEach(key -> check.count(KeyCheck.Verdict.RIGHT, key, ""));
        assertEquals(List.of("only 329 of 330 keys were checked"), check.faults());
        check.count(KeyCheck.Verdict.RIGHT, 329, "");
        assertEquals(List.of(), check.faults());
    }

    /// Returns a runner whose nodes are never started.
    private Runner runner(double limitSeconds) throws IOException {
        FaultInjector injector = new FaultInjector(new FakeFleet(FakeFleet.Defect.NONE), _ -> -1, null);
        return new Runner(injector, new Timing(1, 1, limitSeconds), findings);
    }
}
