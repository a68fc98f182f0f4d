package io.murmur.leaderless.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.Now;
import io.murmur.machine.RecordedOutputs;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// The table of requests in flight.
class RequestTableTest {

    private static final Now NOW = new Now(0, 0);

    private static ForwardMachine machine() {
        var message = new PeerMessage.Forward(
                1, new PeerMessage.Serial(7, 1), new ClientOperation.Get(OperationHarness.KEY, 0), 10);
        var way = new ForwardMachine.Route(List.of(OperationHarness.B), false);
        ForwardMachine machine =
                new ForwardMachine(way, OperationHarness.ticket(), message, new OperationHarness.Listening());
        machine.begin(new Now(0, 0), new RecordedOutputs<>());
        return machine;
    }

    private static void end(RequestMachine machine) {
        ((ForwardMachine) machine)
                .onResult(OperationHarness.B, new Outcome.Counted(0), false, new Now(0, 0), new RecordedOutputs<>());
    }

    @Test
    void findsEachRequestByItsCorrelationInEveryPhaseAndNoOther() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            RequestTable table = new RequestTable(1 + random.nextInt(5), random.nextLong());
            TreeMap<Long, RequestMachine> live = new TreeMap<>();
            TreeSet<Long> gone = new TreeSet<>();
            for (int step = 0; step < 200; step++) {
                if (!table.isFull() && random.nextBoolean()) {
                    long correlation = table.nextCorrelation();
                    assertFalse(live.containsKey(correlation) || gone.contains(correlation), "seed " + seed);
                    RequestMachine machine = machine();
                    table.add(machine);
                    live.put(correlation, machine);
                } else if (!live.isEmpty()) {
                    long correlation = live.firstKey();
                    live.remove(correlation);
                    table.remove(correlation);
                    gone.add(correlation);
                }
                assertEquals(live.size(), table.size(), "seed " + seed);
                int phase = random.nextInt(16);
                live.forEach((correlation, machine) -> assertSame(machine, table.find(correlation | phase)));
                gone.forEach(correlation -> assertNull(table.find(correlation | phase)));
            }
        }
    }

    @Test
    void replyForOtherBootOrSlotFindsNothing() {
        RequestTable table = new RequestTable(4, 1);
        long correlation = table.nextCorrelation();
        table.add(machine());
        assertNull(table.find(correlation ^ 1L << 52));
        assertNull(table.find(correlation ^ 1L << 20));
        assertNull(table.find(correlation ^ 1L << 4));
        assertNull(table.find(correlation ^ 1L << 19));
        assertNotEquals(correlation, new RequestTable(4, 2).nextCorrelation());
    }

    @Test
    void leavesTheBitsOfThePhaseFree() {
        RequestTable table = new RequestTable(RequestTable.CAPACITY_MAX, -1);
        for (int i = 0; i < RequestTable.CAPACITY_MAX; i++) {
            assertEquals(0, table.nextCorrelation() & 15);
            table.add(machine());
        }
        assertTrue(table.isFull());
    }

    @Test
    void sweepVisitsAllRequestsAndFreesFinishedOnes() {
        RequestTable table = new RequestTable(4, 1);
        List<Long> correlations = new ArrayList<>();
        List<RequestMachine> machines = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            correlations.add(table.nextCorrelation());
            machines.add(machine());
            table.add(machines.getLast());
        }
        List<RequestMachine> shown = new ArrayList<>();
        table.sweep(NOW, machine -> {
            shown.add(machine);
            if (machine == machines.get(1) || machine == machines.get(3)) {
                end(machine);
            }
        });
        assertEquals(machines, shown);
        assertEquals(2, table.size());
        assertNull(table.find(correlations.get(1)));
        assertSame(machines.get(2), table.find(correlations.get(2)));
        table.sweep(NOW, RequestTableTest::end);
        assertEquals(0, table.size());
        table.sweep(NOW, _ -> {
            throw new AssertionError("nothing is left");
        });
    }

    @Test
    void sweepSkipsARequestOnlyWhileItRests() {
        RequestTable table = new RequestTable(1, 1);
        long correlation = table.nextCorrelation();
        table.add(machine());
        table.rest(correlation, 10);
        assertFalse(isVisited(table, 9));
        assertTrue(isVisited(table, 10));

        table.endRests();
        assertTrue(isVisited(table, 9));

        table.rest(correlation, 10);
        table.replace(correlation, machine());
        assertTrue(isVisited(table, 9));

        table.rest(correlation, 10);
        table.remove(correlation);
        table.add(machine());
        assertTrue(isVisited(table, 9));
    }

    private static boolean isVisited(RequestTable table, long nanos) {
        List<RequestMachine> visited = new ArrayList<>();
        table.sweep(new Now(nanos, 0), visited::add);
        return !visited.isEmpty();
    }

    @Test
    void rejectsCapacityOutOfRange() {
        assertThrows(InvariantViolation.class, () -> new RequestTable(0, 1));
        assertThrows(InvariantViolation.class, () -> new RequestTable(RequestTable.CAPACITY_MAX + 1, 1));
    }
}
