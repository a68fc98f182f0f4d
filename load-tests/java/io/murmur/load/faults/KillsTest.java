package io.murmur.load.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.load.drill.Findings;
import io.murmur.load.fake.FakeFleet;
import io.murmur.load.fake.FakeFleet.Defect;
import io.murmur.load.history.Checker;
import io.murmur.load.history.Event;
import io.murmur.load.history.Service;
import io.murmur.load.history.Values;
import io.murmur.load.history.Violation;
import io.murmur.load.history.Violation.Kind;
import io.murmur.load.scene.FaultInjector;
import io.murmur.testing.Full;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import picocli.CommandLine;

/// Runs the whole kill test against a fake in-memory store. The test must detect each deliberate bug ([Defect]), and
/// must pass a correct store.
@Timeout(60)
@Full
final class KillsTest {

    private static final String QUICK =
            "--keys=200 --clients=2 --think=500 --steady=0.1 --seconds=0.2 --away=0.3 --limit=1 --gap=2";

    private final Findings findings = new Findings();

    @Test
    void reportsNoFaultOfCorrectStore() throws IOException {
        Checker.Verdict verdict = run(Defect.NONE);
        assertTrue(findings.allKept(), () -> String.join("\n", findings.report()));
        assertTrue(verdict.reads() > 3 * 201 * 4, () -> String.join("\n", findings.report()));
    }

    @ParameterizedTest
    @EnumSource(names = {"FORGETS", "RESURRECTS", "LOSES_ALL"})
    void detectsLostAndReturnedValues(Defect defect) throws IOException {
        Checker.Verdict verdict = run(defect);
        Kind expected = switch (defect) {
            case RESURRECTS -> Kind.DELETED_CAME_BACK;
            case LOSES_ALL -> Kind.LOST;
            case FORGETS, NONE, REFUSES -> Kind.SUPERSEDED_CAME_BACK;
        };
        List<Kind> broken = verdict.violations().stream().map(Violation::kind).toList();
        assertTrue(broken.contains(expected), () -> String.join("\n", findings.report()));
        assertFalse(findings.allKept());
    }

    @Test
    void failsWhenStoreNeverServesAgain() {
        assertThrows(IOException.class, () -> run(Defect.REFUSES));
    }

    @Test
    void measuresLongestTimeWithoutServiceInOutage() {
        Service outage = new Service("node 1 down", List.of(1), 100, 200);
        List<Event> history = List.of(write(0, 90), write(0, 110), write(0, 170), write(2, 120), write(0, 230));
        assertEquals(60, outage.longestGapNanos(0, history));
        assertEquals(80, outage.longestGapNanos(2, history));
        assertEquals(100, outage.longestGapNanos(1, history));
        assertTrue(outage.wasServed(2, history));
        assertFalse(outage.wasServed(1, history));
    }

    @Test
    void distinguishesOwnValuesFromForeignOnes() {
        Values values = new Values("kill:", 20);
        assertEquals(20, values.text(77).length());
        assertEquals(77, Values.number(values.text(77)));
        assertEquals(Event.NOTHING, Values.number(null));
        assertEquals(Event.FOREIGN, Values.number("something else"));
        assertEquals(Event.FOREIGN, Values.number(""));
    }

    private Checker.Verdict run(Defect defect) throws IOException {
        try (FakeFleet fleet = new FakeFleet(defect)) {
            Kills kills = CommandLine.populateCommand(new Kills(), QUICK.split(" ", -1));
            return Checker.check(
                    kills.run(new Runner(new FaultInjector(fleet, _ -> -1, null), kills.timing(), findings)));
        }
    }

    private static Event write(int node, long end) {
        return new Event(Event.Kind.SET, 0, 1, end - 5, end, Event.Outcome.ACKNOWLEDGED, node);
    }
}
