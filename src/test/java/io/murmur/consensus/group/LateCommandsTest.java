package io.murmur.consensus.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.consensus.group.message.GroupMessage.Submit;
import io.murmur.consensus.group.state.Caller;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Commands that are resent, overtaken or abandoned, between a real caller and real replicas.
final class LateCommandsTest {

    private static final NodeId CLIENT = new NodeId(7);
    private static final long OTHER_NODE = 8;
    private static final int RESEND_MILLIS = 3_100;

    private List<TestGroup> all = List.of();
    private PlayedCalls calls = begin(Safeguards.ALL);
    private long numbers;

    private PlayedCalls begin(Safeguards safeguards) {
        all = TestGroup.three(safeguards);
        elect(0);
        return new PlayedCalls(new Caller(CLIENT, 1), safeguards);
    }

    private void elect(int place) {
        all.get(place).lead(all.get((place + 1) % 3), all.get((place + 2) % 3));
    }

    private TestGroup leader() {
        return all.stream().filter(TestGroup::isLeader).findFirst().orElseThrow();
    }

    private void settle() {
        TestGroup.settle(all.toArray(TestGroup[]::new));
    }

    private void arrive(Submit submit) {
        leader().submit(submit);
        settle();
    }

    private void exchange(Submit submit) {
        arrive(submit);
        calls.hear(leader());
    }

    private @Nullable Reply atOtherNode(String... command) {
        leader().submit(OTHER_NODE, ++numbers, command);
        settle();
        return leader().answer(OTHER_NODE, numbers);
    }

    @Test
    void resentCommandDoesNotRunAfterItsSuccessorInALaterTerm() {
        assertEquals(List.of(Replies.NULL, Reply.bulk("theirs")), overtakeResent(Safeguards.ALL));
        assertEquals(
                List.of(Replies.OK, Reply.bulk("theirs")),
                overtakeResent(Safeguards.without(Safeguard.LOG_BEHIND_RESENT)));
    }

    private List<@Nullable Reply> overtakeResent(Safeguards safeguards) {
        calls = begin(safeguards);
        atOtherNode("SET", "lock", "theirs");
        long set = calls.ask(1, "SET", "lock", "mine", "NX");
        arrive(calls.take());
        leader().takeReplies(CLIENT);
        calls.pass(RESEND_MILLIS);
        Submit resent = calls.take();
        long get = calls.ask(1, "GET", "lock");
        exchange(calls.take());
        atOtherNode("DEL", "lock");
        elect(1);
        exchange(resent);
        return Arrays.asList(calls.told(set), calls.told(get));
    }

    @Test
    void resentCommandKeepsReplyConsistentWithItsSuccessor() {
        assertEquals(List.of(Replies.NULL, Reply.bulk("theirs")), resendPipeline(Safeguards.ALL));
        assertEquals(
                List.of(Replies.OK, Reply.bulk("theirs")),
                resendPipeline(Safeguards.without(Safeguard.RUN_ONCE_PER_TERM)));
    }

    /// The third command overtakes the second one, and carries the second command's first reply into the log.
    private List<@Nullable Reply> resendPipeline(Safeguards safeguards) {
        calls = begin(safeguards);
        atOtherNode("SET", "lock", "theirs");
        long set = calls.ask(1, "SET", "lock", "mine", "NX");
        long get = calls.ask(1, "GET", "lock");
        arrive(calls.take());
        arrive(calls.take());
        leader().takeReplies(CLIENT);
        atOtherNode("DEL", "lock");
        calls.pass(RESEND_MILLIS);
        calls.ask(1, "INCR", "n");
        exchange(calls.take());
        Submit overtaken = calls.take();
        exchange(calls.take());
        exchange(overtaken);
        return Arrays.asList(calls.told(set), calls.told(get));
    }

    /// Abandons an increment and returns its first attempt, which is still in flight.
    private Submit abandonIncrement() {
        long id = calls.ask(1, "INCR", "n");
        Submit late = calls.take();
        calls.pass(PlayedCalls.TIMEOUT_MILLIS);
        calls.sent.clear();
        assertEquals(PlayedCalls.UNKNOWN, calls.told(id));
        return late;
    }

    @Test
    void abandonedCommandNeverRunsAfterAReadThroughItsNode() {
        assertEquals(Replies.NULL, afterReadThroughSameNode(Safeguards.ALL));
        assertEquals(Reply.bulk("1"), afterReadThroughSameNode(Safeguards.without(Safeguard.FENCE_AFTER_TIMEOUT)));
    }

    private @Nullable Reply afterReadThroughSameNode(Safeguards safeguards) {
        calls = begin(safeguards);
        Submit late = abandonIncrement();
        long read = calls.ask(2, "GET", "n");
        exchange(calls.take());
        assertEquals(Replies.NULL, calls.told(read));
        elect(1);
        arrive(late);
        return atOtherNode("GET", "n");
    }

    /// This is why the manual asks for the same connection, or for `KV.ONCE`.
    @Test
    void abandonedCommandMayRunAfterAReadThroughAnotherNode() {
        Submit late = abandonIncrement();
        assertEquals(Replies.NULL, atOtherNode("GET", "n"));
        arrive(late);
        assertEquals(Reply.bulk("1"), atOtherNode("GET", "n"));
    }

    @Test
    void readsAreLoggedOnlyUntilOneIsAnswered() {
        abandonIncrement();
        long before = leader().entries();
        for (int i = 0; i < 3; i++) {
            calls.ask(1, "GET", "n");
            exchange(calls.take());
        }
        assertEquals(before + 1, leader().entries());
    }

    @Test
    void progressingPipelineNeitherTimesOutNorIsResent() {
        long[] ids = LongStream.range(0, 20).map(_ -> calls.ask(1, "INCR", "n")).toArray();
        for (long id : ids) {
            calls.pass(900);
            exchange(calls.take());
            assertEquals(Reply.number(id), calls.told(id));
        }
        assertEquals(List.of(), List.copyOf(calls.sent));
    }

    /// A replica that restarts or is re-created between two copies of a message can decline one and execute the other.
    /// Two objects stand for the replica before and after.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void declinedPipelineRunsOnceIfItsDuplicateIsExecuted(boolean isExecutedFirst) {
        long first = calls.ask(1, "INCR", "n");
        long second = calls.ask(1, "INCR", "n");
        List<Submit> pipeline = List.of(calls.take(), calls.take());
        calls.ask(2, "GET", "other");
        exchange(calls.take());
        if (isExecutedFirst) {
            pipeline.forEach(this::arrive);
        }

        TestGroup blank = leader().withBlankDisk();
        pipeline.forEach(blank::submit);
        calls.hear(blank);
        calls.pass(10);
        if (!isExecutedFirst) {
            pipeline.forEach(this::arrive);
        }
        leader().takeReplies(CLIENT);
        exchange(calls.take());
        exchange(calls.take());

        assertEquals(Reply.number(1), calls.told(first));
        assertEquals(Reply.number(2), calls.told(second));
        assertEquals(Reply.bulk("2"), atOtherNode("GET", "n"));
    }

    @Test
    void waitsForABusyLeaderUpToALimitAndSendsNothingElsewhere() {
        calls.isLeaderBusy = true;
        long id = calls.ask(1, "INCR", "n");
        calls.take();
        calls.pass(PlayedCalls.TIMEOUT_MILLIS + PlayedCalls.BUSY_MILLIS_MAX - 10);
        assertNull(calls.told(id));
        calls.pass(10);
        assertEquals(PlayedCalls.UNKNOWN, calls.told(id));
        assertEquals(List.of(), List.copyOf(calls.sent));
    }

    /// The leader knows the earlier process from memory, or only from its log.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void servesANodeWhoseEarlierProcessHadAGreaterStartNumber(boolean isNewLeader) {
        calls = new PlayedCalls(new Caller(CLIENT, 86_400_000), Safeguards.ALL);
        calls.ask(1, "INCR", "n");
        exchange(calls.take());
        if (isNewLeader) {
            elect(1);
        }
        calls = new PlayedCalls(new Caller(CLIENT, 5), Safeguards.ALL);
        long id = calls.ask(1, "INCR", "n");
        exchange(calls.take());
        exchange(calls.take());
        assertEquals(Reply.number(2), calls.told(id));
    }
}
