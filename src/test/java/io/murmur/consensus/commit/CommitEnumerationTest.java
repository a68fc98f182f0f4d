package io.murmur.consensus.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.testing.Full;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Injects each fault, and each pair of nearby faults, before each message and sync of a transaction with three
/// participants.
@Execution(ExecutionMode.CONCURRENT)
final class CommitEnumerationTest {

    private static final int PAIR_DISTANCE_MAX = 4;
    /// The number of deliveries before which faults are injected. A transaction without faults has fewer
    /// deliveries.
    private static final int DELIVERIES = 24;

    private record Case(
            CommitProtocol protocol, boolean runsAtCoordinator, Map<Integer, Scene.Fault> faults, Scene.Return back) {

        Scene run(Safeguards safeguards) {
            Scene scene = new Scene(safeguards);
            scene.run(protocol, runsAtCoordinator, faults, back);
            return scene;
        }
    }

    private static List<Map<Integer, Scene.Fault>> faultsUpTo(boolean pairs) {
        List<Map<Integer, Scene.Fault>> all = new ArrayList<>();
        for (int at = 0; at < DELIVERIES; at++) {
            for (Scene.Fault first : Scene.Fault.values()) {
                all.add(Map.of(at, first));
                all.addAll(pairs ? pairsWith(at, first) : List.of());
            }
        }
        return all;
    }

    private static List<Map<Integer, Scene.Fault>> pairsWith(int at, Scene.Fault first) {
        List<Map<Integer, Scene.Fault>> all = new ArrayList<>();
        for (int later = at + 1; later <= at + PAIR_DISTANCE_MAX; later++) {
            for (Scene.Fault second : Scene.Fault.values()) {
                all.add(Map.of(at, first, later, second));
            }
        }
        return all;
    }

    private static Stream<Case> cases(CommitProtocol protocol, boolean pairs) {
        return faultsUpTo(pairs).stream()
                .flatMap(faults -> Stream.of(Scene.Return.values())
                        .filter(back -> back == Scene.Return.WITH_DISK
                                || (protocol == CommitProtocol.TWO_PHASE && faults.containsValue(Scene.Fault.CRASH)))
                        .flatMap(back -> Stream.of(false, true).map(here -> new Case(protocol, here, faults, back))));
    }

    @ParameterizedTest
    @EnumSource(names = {"TWO_PHASE", "THREE_PHASE"})
    void commitsWithoutFaults(CommitProtocol protocol) {
        for (boolean here : List.of(false, true)) {
            Scene scene = new Case(protocol, here, Map.of(), Scene.Return.WITH_DISK).run(Safeguards.ALL);
            assertEquals("committed", scene.told);
            assertNull(scene.violation());
            assertTrue(scene.deliveries <= DELIVERIES, scene.deliveries + " deliveries");
        }
    }

    @Full
    @ParameterizedTest
    @EnumSource(names = {"TWO_PHASE", "THREE_PHASE"})
    void endsAtomicallyAndAsTheClientWasTold(CommitProtocol protocol) {
        Map<String, Integer> told = checkAndCountReplies(cases(protocol, true));
        assertTrue(told.values().stream().allMatch(count -> count > 200), told::toString);
    }

    @ParameterizedTest
    @EnumSource(names = {"TWO_PHASE", "THREE_PHASE"})
    void endsAtomicallyAfterOneFault(CommitProtocol protocol) {
        checkAndCountReplies(cases(protocol, false));
    }

    private static Map<String, Integer> checkAndCountReplies(Stream<Case> cases) {
        Map<String, Integer> told = new TreeMap<>();
        cases.forEach(one -> {
            Scene scene = one.run(Safeguards.ALL);
            assertNull(scene.violation(), one::toString);
            told.merge(scene.told, 1, Integer::sum);
        });
        assertEquals(Set.of("aborted", "committed", "unknown"), told.keySet());
        return told;
    }

    @ParameterizedTest
    @EnumSource(names = {"TWO_PHASE", "THREE_PHASE"})
    void blocksWithoutItsCoordinatorOnlyInTwoPhases(CommitProtocol protocol) {
        List<Scene> scenes =
                cases(protocol, false).map(one -> one.run(Safeguards.ALL)).toList();
        assertEquals(protocol == CommitProtocol.TWO_PHASE, scenes.stream().anyMatch(scene -> scene.wasBlocked));
        assertTrue(scenes.stream().allMatch(scene -> scene.wasListed == scene.wasBlocked));
    }

    @ParameterizedTest
    @EnumSource(names = {"TWO_PHASE", "THREE_PHASE"})
    void countsATransactionAsRecoveredAtMostOnce(CommitProtocol protocol) {
        assertEquals(
                Set.of(0L, 1L),
                cases(protocol, false)
                        .filter(one -> one.back() == Scene.Return.WITH_DISK)
                        .map(one -> one.run(Safeguards.ALL).count(CommitMeter.Event.RECOVERED))
                        .collect(Collectors.toSet()));
    }

    @Full
    @ParameterizedTest
    @CsvSource({
        "REFUSE_LATE_PREPARE, THREE_PHASE, split",
        "DECIDE_AT_HOME, THREE_PHASE, split",
        "KEEP_DECISION, THREE_PHASE, split",
        "DECISION_IS_SYNCED, TWO_PHASE, the client was told committed",
        "PRESUME_ABORT_IN_OWN_LINEAGE, TWO_PHASE, the client was told committed"
    })
    void noticesWhenSafeguardIsOff(Safeguard off, CommitProtocol protocol, String violation) {
        assertTrue(Stream.concat(cases(protocol, false), cases(protocol, true))
                .map(one -> one.run(Safeguards.without(off)).violation())
                .anyMatch(found -> found != null && found.startsWith(violation)));
    }
}
