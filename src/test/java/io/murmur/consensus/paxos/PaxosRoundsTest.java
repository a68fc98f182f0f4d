package io.murmur.consensus.paxos;

import static io.murmur.consensus.paxos.PlayedGroup.A;
import static io.murmur.consensus.paxos.PlayedGroup.B;
import static io.murmur.consensus.paxos.PlayedGroup.C;
import static io.murmur.consensus.paxos.PlayedGroup.UPKEEP_MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.snapshot.KeyPages;
import io.murmur.consensus.paxos.PaxosMeter.Event;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Reply;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests how many rounds commands need in a Paxos group, and the group's background work.
final class PaxosRoundsTest {

    private final PlayedGroup group = new PlayedGroup(Safeguards.ALL);

    private List<Event> roundsOf(NodeId proposer, String... command) {
        group.events.clear();
        assertNotNull(group.ask(proposer, command));
        return List.copyOf(group.events);
    }

    @Test
    void repeatedWriteAndUncontendedReadTakeOneRound() {
        assertEquals(List.of(Event.PREPARE, Event.ACCEPT), roundsOf(A, "INCR", "k"));
        assertEquals(List.of(Event.ACCEPT), roundsOf(A, "INCR", "k"));
        assertEquals(List.of(Event.READ), roundsOf(B, "GET", "k"));
        assertEquals(List.of(Event.READ), roundsOf(B, "GET", "absent"));
        assertEquals(List.of(Event.ACCEPT), roundsOf(A, "INCR", "k"));
        assertEquals(List.of(Event.PREPARE, Event.ACCEPT), roundsOf(B, "INCR", "k"));
    }

    /// Returns whether B sends a sample of a key to A.
    private boolean sendsSampleOf(String key) {
        group.sent.clear();
        group.node(B).replica().sendSample(A, group.command("GET", key).attemptId(), Key.of(key));
        return !group.sent.isEmpty();
    }

    /// Only the disk knows that a key is absent.
    @Test
    void sampleReadsDiskOnlyOverFarLink() {
        group.ask(A, "SET", "k", "1");
        assertTrue(sendsSampleOf("k"));
        assertFalse(sendsSampleOf("absent"));

        group.hasFarLinks = true;
        assertTrue(sendsSampleOf("absent"));
    }

    @Test
    void slowRowIsNotSampled() {
        group.hasFarLinks = true;
        group.ask(A, "SET", "k", "1");
        group.node(B).isOnDisk = _ -> true;
        assertFalse(sendsSampleOf("k"));
    }

    @Test
    void purgeCostsOtherKeysNoRound() {
        group.ask(A, "SET", "k", "1");
        group.ask(A, "SET", "deleted", "1");
        group.ask(A, "DEL", "deleted");
        group.pass(UPKEEP_MILLIS);

        assertEquals(Set.of(Key.of("k")), group.node(C).rows.keySet());
        assertEquals(List.of(Event.ACCEPT), roundsOf(A, "INCR", "k"));
    }

    @Test
    void commandsThatWaitForOneKeyShareOneRound() {
        group.ask(A, "SET", "k", "0");
        group.events.clear();
        group.connect(A);
        List<GroupMessage.Submit> all =
                Stream.generate(() -> group.submit(A, "INCR", "k")).limit(100).toList();
        group.heal();

        assertEquals(List.of(Event.ACCEPT, Event.ACCEPT), group.events);
        assertEquals(
                LongStream.rangeClosed(1, 100).mapToObj(Reply::number).toList(),
                all.stream().map(group::replyTo).toList());
    }

    /// The time is simulated.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void callerTakesOverFromSilentProposerAndCommandRunsOnce(boolean hasRun) {
        PlayedCaller caller = new PlayedCaller(group);
        group.hold(one -> hasRun
                ? one.from().equals(A) && one.to().equals(PlayedCaller.SELF)
                : one.from().equals(A) || one.to().equals(A));

        assertEquals(Reply.number(1), caller.ask(150, "INCR", "k"));
        assertEquals(Reply.number(2), caller.ask(PlayedGroup.TICK_MILLIS, "INCR", "k"));
        group.heal();
        assertEquals(Reply.number(3), caller.ask(1_000, "INCR", "k"));
        assertEquals(1, Collections.frequency(group.events, Event.TAKEOVER));
    }

    /// The time is simulated.
    @ParameterizedTest
    @CsvSource({"0, 1", "6000, 0"})
    void callerTakesOverFromReachableProposerOnlyIfItJustReturned(int backMillis, int takeovers) {
        PlayedCaller caller = new PlayedCaller(group);
        group.node(A).stop();
        assertEquals(Reply.number(1), caller.ask(150, "INCR", "k"));
        group.restart(A);
        group.pass(backMillis);
        caller.hearAll();
        group.hold(one -> one.from().equals(PlayedCaller.SELF) && one.to().equals(A));

        assertEquals(takeovers > 0, caller.ask(150, "INCR", "k").equals(Reply.number(2)));
        assertEquals(takeovers, Collections.frequency(group.events, Event.TAKEOVER));
    }

    @Test
    void expiredKeyIsPurgedWithoutAnyCommand() {
        group.ask(A, "SET", "k", "1", "PX", "100");
        group.pass(UPKEEP_MILLIS);

        group.replicas.voters().forEach(id -> assertEquals(Map.of(), group.node(id).rows));
    }

    @Test
    void purgeWaitsForReplicaThatIsDown() {
        group.ask(A, "SET", "k", "1");
        group.node(C).stop();
        group.ask(A, "DEL", "k");
        group.pass(UPKEEP_MILLIS);
        assertEquals(1, group.node(A).rows.size());

        group.restart(C);
        group.pass(2 * UPKEEP_MILLIS);
        group.replicas.voters().forEach(id -> assertEquals(Map.of(), group.node(id).rows));
    }

    @Test
    void idleReplicasSendNothing() {
        group.ask(A, "SET", "k", "1");
        group.pass(UPKEEP_MILLIS);
        group.sent.clear();
        group.pass(UPKEEP_MILLIS);

        assertEquals(List.of(), group.sent);
    }

    @Test
    void blankReplicaIsFilledWithoutDecidingKeysAgain() {
        IntStream.range(0, 500).forEach(key -> group.submit(A, "SET", "k" + key, "v"));
        group.node(C).loseDisk();
        group.restart(C);
        group.events.clear();
        group.settle();

        assertTrue(group.node(C).replica().isVoter());
        assertEquals(group.node(A).rows, group.node(C).rows);
        assertEquals(Collections.nCopies(500, Event.REPAIR), group.events);
    }

    @Test
    void blankReplicaIsFilledAtAnOperatorsRate() {
        group.ask(A, "SET", "k", "v");
        group.node(C).loseDisk();
        group.node(C).isThrottled = true;
        group.restart(C);
        group.settle();
        assertFalse(group.node(C).replica().isVoter());

        group.node(C).isThrottled = false;
        group.node(C).endBatch();
        group.settle();
        assertTrue(group.node(C).replica().isVoter());
    }

    @Test
    void keyCannotOutgrowItsLimit() {
        String part = "v".repeat((int) Register.BYTES_MAX / 3);
        group.ask(A, "RPUSH", "k", part, part);

        Reply refused = group.ask(A, "RPUSH", "k", part, part);

        assertEquals("TOOLARGE", assertInstanceOf(Reply.Failure.class, refused).code());
        assertEquals(Reply.number(2), group.ask(B, "LLEN", "k"));
    }

    @Test
    void fullCollectionCanBeDeletedOrReplaced() {
        String[] push = Stream.concat(Stream.of("RPUSH", "k"), Collections.nCopies(2_000, "v".repeat(100)).stream())
                .toArray(String[]::new);
        for (List<String> last : List.of(List.of("DEL", "k"), List.of("SET", "k", "v".repeat(1 << 20)))) {
            for (int words = push.length; words > 2; words = 1 + words / 2) {
                fill(Arrays.copyOf(push, words));
            }

            assertFalse(group.ask(A, last.toArray(String[]::new)) instanceof Reply.Failure);
        }
    }

    private void fill(String... push) {
        Reply reply;
        do {
            reply = group.ask(A, push);
        } while (reply instanceof Reply.Int);
    }

    @Test
    void roundsOnLargeRegistersWaitForEachOtherAndSmallOnesPass() {
        String value = "v".repeat(1 << 20);
        IntStream.range(0, 12).forEach(key -> group.submit(A, "SET", "k" + key, value));
        group.connect(A);
        group.events.clear();
        List<GroupMessage.Submit> all = IntStream.range(0, 12)
                .mapToObj(key -> group.submit(A, "APPEND", "k" + key, "v"))
                .toList();
        group.submit(A, "GET", "small");

        assertEquals(PaxosNode.ROUND_BYTES_MAX / value.length(), Collections.frequency(group.events, Event.ACCEPT));
        assertEquals(Event.READ, group.events.getLast());
        group.heal();
        all.forEach(one -> assertEquals(Reply.number(value.length() + 1L), group.replyTo(one)));
    }

    @Test
    void slowCommandsOnOneKeyAreSplitIntoBatchesInTheirOrder() {
        group.connect(A);
        List<GroupMessage.Submit> all =
                Stream.generate(() -> group.submit(A, "INCR", "k")).limit(10).toList();
        group.node(A).nanosPerLook = 50_000_000;
        group.heal();

        assertEquals(10, Collections.frequency(group.events, Event.ACCEPT));
        assertEquals(
                LongStream.rangeClosed(1, 10).mapToObj(Reply::number).toList(),
                all.stream().map(group::replyTo).toList());
    }

    @Test
    void repairCopiesValuesEvenIfPageHasFewRegisters() {
        group.ask(A, "SET", "k", "v");
        group.node(C).stop();
        group.ask(A, "SET", "k", "w");
        group.restart(C);
        group.events.clear();
        group.pass(UPKEEP_MILLIS);

        assertEquals(group.node(A).rows, group.node(C).rows);
        assertEquals(List.of(Event.REPAIR), group.events);
    }

    @Test
    void pipelinedReadsOfOneKeyDoNotGoBack() {
        PlayedCaller caller = new PlayedCaller(group);
        group.ask(A, "SET", "k", "1");
        group.hold(one -> one.from().equals(PlayedCaller.SELF));
        long first = caller.submit(5_000, "GET", "k");
        group.loseHeld();
        group.heal();
        long second = caller.submit(5_000, "GET", "k");
        group.ask(A, "SET", "k", "2");

        assertEquals("2 2", caller.await(first) + " " + caller.await(second));
    }

    /// The caller sends the request again after a second.
    @Test
    void slowListingIsNotRestartedAndItsReplyCounts() {
        PlayedCaller caller = new PlayedCaller(group);
        group.node(B).stop();
        group.hold(one -> one.message() instanceof PaxosMessage.Page);
        long id = caller.submit(5_000, "KV.LIST", "0", "10", "0");
        caller.pass(1_500);
        group.heal();

        assertEquals(KeyPages.answer(0, true, true, List.of(), new long[0]), caller.await(id));
        assertEquals(
                1,
                group.sent.stream()
                        .filter(one -> one.from().equals(A) && one.message() instanceof PaxosMessage.AskPage)
                        .map(one -> ((PaxosMessage.AskPage) one.message()).requestId())
                        .distinct()
                        .count());
    }
}
