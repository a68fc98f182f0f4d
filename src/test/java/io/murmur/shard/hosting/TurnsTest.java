package io.murmur.shard.hosting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/// Runs batches as the shard does, with a clock that only commands advance. A command is identified by its number.
final class TurnsTest {
    private static final long MILLI = 1_000_000;
    private static final GroupId GROUP = new GroupId(0);

    /// The commands with a number from this one on take `bulkNanos`, and all others 10 microseconds.
    private static final long BULK = 100;

    private static final Request LARGE = Request.of("ECHO", "x".repeat(10_000));

    private final Arrivals arrivals = new Arrivals();
    private final List<Long> timers = new ArrayList<>();
    private final Turns turns = new Turns(arrivals, timers::add, 0);
    private long nanos;
    private boolean isCommitted = true;
    private long bulkNanos = 20 * MILLI;
    private Turns.Replication replication = _ -> () -> isCommitted;

    private void pipeline(long node, long first, int count) {
        pipeline(node, first, count, Request.of("PING"));
    }

    private void pipeline(long node, long first, int count, Request request) {
        for (long number = first; number < first + count; number++) {
            arrivals.add(ArrivalsTest.command(node, number, number == first ? 0 : number - 1, request));
        }
    }

    private List<Long> batch() {
        List<Long> handled = new ArrayList<>();
        turns.beginBatch(nanos);
        boolean hasTime = true;
        for (var message = arrivals.poll(true); message != null; message = arrivals.poll(hasTime)) {
            handled.add(message.bytes());
            if (message.isCommand()) {
                if (!turns.continuesTurn(message)) {
                    turns.beginTurn(nanos);
                }
                nanos += message.bytes() >= BULK ? bulkNanos : 10_000;
                hasTime = !turns.endCommand(message, nanos, replication);
            }
        }
        return handled;
    }

    @Test
    void smallPipelinesShareOneBatch() {
        pipeline(1, 1, 3);
        pipeline(1, 4, 2);
        assertEquals(List.of(1L, 2L, 3L, 4L, 5L), batch());
        assertFalse(turns.needsBatch(nanos));
        assertEquals(List.of(), timers);
    }

    @Test
    void smallCommandAndItsAcknowledgementWaitForOneCommandOfALoadOnTheSameNode() {
        pipeline(1, BULK, 10);
        pipeline(1, 1, 1);
        assertEquals(List.of(BULK), batch());
        assertEquals(List.of(1L), batch());
        assertFalse(turns.needsBatch(nanos), "the load pauses");
        assertEquals(List.of(80L, 5L), timers);

        nanos += MILLI;
        arrivals.add(ArrivalsTest.reply(50));
        pipeline(2, 2, 1);
        assertEquals(List.of(50L, 2L), batch());

        nanos += 4 * MILLI;
        assertTrue(turns.needsBatch(nanos));
        pipeline(2, 3, 1);
        assertEquals(List.of(BULK + 1), batch(), "small commands do not starve the load");
        assertEquals(List.of(3L), batch());
    }

    @Test
    void loadWaitsForItsCommitBesideOtherClientsButNotForever() {
        isCommitted = false;
        pipeline(1, 1, 1);
        pipeline(1, BULK, 3);
        assertEquals(List.of(1L, BULK), batch());
        assertEquals(List.of(), batch());
        nanos += 30 * MILLI;
        assertFalse(turns.needsBatch(nanos));
        isCommitted = true;
        assertTrue(turns.needsBatch(nanos));
        assertEquals(List.of(BULK + 1), batch());

        isCommitted = false;
        assertEquals(List.of(), batch());
        nanos += 79 * MILLI;
        assertEquals(List.of(), batch());
        nanos += MILLI;
        assertEquals(List.of(BULK + 2), batch());
    }

    @Test
    void loadAlsoWaitsForTheCommitOfTheCommandsThatWaitedForItButNotOfLaterOnes() {
        List<AtomicBoolean> commits = new ArrayList<>();
        replication = _ -> {
            commits.add(new AtomicBoolean());
            return commits.getLast()::get;
        };
        pipeline(1, 1, 1);
        pipeline(1, BULK, 2);
        assertEquals(List.of(1L, BULK), batch());
        pipeline(1, 2, 1);
        assertEquals(List.of(2L), batch());
        pipeline(1, 3, 1);
        assertEquals(List.of(3L), batch());

        nanos += 10 * MILLI;
        commits.get(0).set(true);
        assertEquals(List.of(), batch());
        commits.get(1).set(true);
        assertEquals(List.of(BULK + 1), batch());
    }

    @Test
    void largeCommandsBelowTheLengthOfATurnRunOneAtATimeBesideOtherClients() {
        bulkNanos = MILLI;
        isCommitted = false;
        pipeline(1, 1, 1);
        pipeline(1, BULK, 10, LARGE);
        assertEquals(List.of(1L, BULK), batch());
        assertEquals(List.of(), batch());
        nanos += 19 * MILLI;
        assertEquals(List.of(), batch());
        isCommitted = true;
        assertEquals(List.of(BULK + 1), batch());
    }

    @Test
    void rareSmallCommandLimitsALoadOnlyBriefly() {
        bulkNanos = MILLI;
        pipeline(1, 1, 1);
        pipeline(1, BULK, 10, LARGE);
        assertEquals(List.of(1L, BULK), batch());

        nanos += 125 * MILLI;
        assertEquals(List.of(BULK + 1, BULK + 2, BULK + 3), batch());
        isCommitted = false;
        assertEquals(List.of(BULK + 4, BULK + 5, BULK + 6), batch());
    }

    @Test
    void clientWithAHundredRequestsASecondStaysProtected() {
        bulkNanos = MILLI;
        pipeline(1, 1, 1);
        pipeline(1, BULK, 50, LARGE);
        assertEquals(List.of(1L, BULK), batch());
        for (long round = 1; round < 50; round++) {
            isCommitted = false;
            nanos += 8 * MILLI;
            pipeline(2, round + 1, 1);
            assertEquals(List.of(round + 1), batch());
            nanos += MILLI;
            assertEquals(List.of(), batch());
            isCommitted = true;
            assertEquals(List.of(BULK + round), batch());
        }
    }

    @Test
    void clientStaysActiveWhileItWaitsForAVeryLongCommand() {
        bulkNanos = 300 * MILLI;
        isCommitted = false;
        pipeline(1, 1, 1);
        pipeline(1, BULK, 2);
        assertEquals(List.of(1L, BULK), batch());
        pipeline(1, 2, 1);
        assertEquals(List.of(2L), batch());
        nanos += 100 * MILLI;
        assertEquals(List.of(), batch());
    }

    @Test
    void smallRequestsKeepTheirWholeTurnBesideOtherClients() {
        bulkNanos = MILLI;
        pipeline(1, 1, 1);
        pipeline(1, BULK, 10);
        assertEquals(List.of(1L, BULK, BULK + 1, BULK + 2), batch());
    }

    @Test
    void shortTurnsOfALoadAreNotTheActivityOfAnotherClient() {
        bulkNanos = MILLI;
        isCommitted = false;
        for (long first = BULK; first < BULK + 14; first += 7) {
            pipeline(1, first, 7, LARGE);
            assertEquals(List.of(3, 3, 1), List.of(batch().size(), batch().size(), batch().size()));
        }
    }

    @Test
    void loadDoesNotPauseWhenItIsAlone() {
        isCommitted = false;
        pipeline(1, BULK, 3);
        assertEquals(List.of(BULK), batch());
        assertTrue(turns.needsBatch(nanos));
        assertEquals(List.of(BULK + 1), batch());
        arrivals.add(ArrivalsTest.reply(50));
        assertEquals(List.of(50L), batch());
        assertTrue(turns.needsBatch(nanos));
        assertEquals(List.of(BULK + 2), batch());
        assertFalse(turns.needsBatch(nanos));
    }

    @Test
    void commandThatArrivesAfterTheLongTurnOfItsPredecessorIsSlowToo() {
        pipeline(1, BULK, 1);
        assertEquals(List.of(BULK), batch());
        arrivals.add(ArrivalsTest.command(1, BULK + 1, BULK));
        pipeline(1, 1, 1);
        assertEquals(List.of(1L), batch());
        nanos += 5 * MILLI;
        assertEquals(List.of(BULK + 1), batch());
    }

    @Test
    void loadsAlternate() {
        pipeline(1, BULK, 3);
        pipeline(1, 2 * BULK, 3);
        List<Long> order = new ArrayList<>();
        while (turns.needsBatch(nanos)) {
            order.addAll(batch());
        }
        assertEquals(List.of(100L, 200L, 101L, 201L, 102L, 202L), order);
    }

    @Test
    void longCommandsWithoutPipelineDoNotStarveALoad() {
        pipeline(1, BULK, 2);
        assertEquals(List.of(BULK), batch());
        pipeline(2, 2 * BULK, 1);
        pipeline(2, 3 * BULK, 1);
        assertEquals(List.of(2 * BULK), batch());
        assertEquals(List.of(BULK + 1), batch());
        assertEquals(List.of(3 * BULK), batch());
    }

    @Test
    void manySmallCommandsOfOneConnectionAreALongTurn() {
        for (int number = 1; number <= 300; number++) {
            var command = ArrivalsTest.command(1, number, number - 1);
            arrivals.add(new Arrivals.AddressedMessage(command.from(), command.group(), command.message(), 1, 0));
        }
        pipeline(2, 2, 1);
        assertEquals(201, batch().size());
        assertEquals(List.of(2L), batch());
    }

    @Test
    void heldCommandsWaitAfterALongTurn() {
        turns.recordHeldTurn(GROUP, Turns.TURN_NANOS, nanos, replication);
        assertTrue(turns.mayResumeHeldCommands(GROUP));
        turns.recordHeldTurn(GROUP, 20 * MILLI, nanos, replication);
        assertFalse(turns.mayResumeHeldCommands(GROUP));
        pipeline(1, 1, 1);
        assertEquals(List.of(1L), batch());
        assertFalse(turns.mayResumeHeldCommands(GROUP));
        nanos += 5 * MILLI;
        assertTrue(turns.needsBatch(nanos));
        assertEquals(List.of(), batch());
        assertTrue(turns.mayResumeHeldCommands(GROUP));
    }

    @Test
    void heldCommandsOfOneGroupDoNotStarveThoseOfAnother() {
        GroupId other = new GroupId(1);
        turns.recordHeldTurn(GROUP, 20 * MILLI, nanos, replication);
        assertTrue(turns.mayResumeHeldCommands(other));

        turns.recordHeldTurn(other, 20 * MILLI, nanos, replication);
        for (GroupId next : List.of(GROUP, other, GROUP, other)) {
            assertTrue(turns.needsBatch(nanos));
            assertEquals(List.of(), batch());
            assertEquals(next.equals(GROUP), turns.mayResumeHeldCommands(GROUP));
            assertEquals(next.equals(other), turns.mayResumeHeldCommands(other));
            turns.recordHeldTurn(next, 20 * MILLI, nanos, replication);
        }
    }
}
