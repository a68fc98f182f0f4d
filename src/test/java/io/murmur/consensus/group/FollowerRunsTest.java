package io.murmur.consensus.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.group.message.FlushStep;
import io.murmur.consensus.group.message.GroupMessage.AttemptId;
import io.murmur.consensus.group.message.GroupMessage.Submit;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.state.Caller;
import io.murmur.engine.keyspace.Client;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// A follower answers runs of reads from its own rows, with one request to the leader.
final class FollowerRunsTest {
    private static final Reply OLD = Reply.bulk("old");
    private static final Reply NEW = Reply.bulk("new");
    private static final int FORWARDED = 4;

    private final RunCaller node = followerOf(Safeguards.ALL);

    private static RunCaller followerOf(Safeguards safeguards) {
        RunCaller node = new RunCaller(safeguards, 1);
        // The next entry tells the follower that the first write is committed.
        ask(node, "SET", "other", "1");
        return node;
    }

    private static void ask(RunCaller node, String... command) {
        node.leader.ask(new GroupOperation.Command(Request.of(command)), node.all);
    }

    /// Lets the leader answer, also the reads of a run that is dissolved.
    private static List<Reply> finish(RunCaller node) {
        node.settle();
        node.settle();
        return node.replies();
    }

    @Test
    void answersOnlyAfterTheReadIndexHasArrived() {
        node.readOnSeveralConnections("GET", "k", "missing", "k", "k");
        assertEquals(Map.of(), node.replies);

        assertEquals(List.of(OLD, Replies.NULL, OLD, OLD), finish(node));
        assertEquals(1, node.submitCount);
        assertFalse(node.caller.needsTicks());
    }

    @Test
    void writesOfOtherKeysNeitherDelayNorDissolveARun() {
        ask(node, "SET", "other", "2");
        node.leader.submit(50, 1, "SET", "unsynced", "1");
        node.read("k", "k", "k", "k");
        node.deliverCommands();
        node.leader.deliver(node.local);
        node.local.deliver(node.leader);
        node.deliverReplies();

        assertEquals(Collections.nCopies(4, OLD), node.replies());
        assertEquals(1, node.submitCount);
    }

    @Test
    void readsSeeAWriteThatTheFollowerHasNotApplied() {
        assertEquals(NEW, readAfterWrite(Safeguards.ALL));
        assertEquals(OLD, readAfterWrite(Safeguards.without(Safeguard.FOLLOWER_RUN_CHECKS_LOG)));
    }

    private static Reply readAfterWrite(Safeguards safeguards) {
        RunCaller node = followerOf(safeguards);
        ask(node, "SET", "k", "new");
        node.read("k", "k", "k", "k");
        return finish(node).getFirst();
    }

    @Test
    void readsSeeAWriteThatTheFollowerLacks() {
        node.leader.ask(
                new GroupOperation.Command(Request.of("SET", "k", "new")), List.of(node.leader, node.all.get(2)));
        node.read("k", "k", "k", "k");
        node.deliverCommands();
        node.leader.deliver(node.all.get(2));
        node.all.get(2).deliver(node.leader);
        node.deliverReplies();

        assertEquals(1 + FORWARDED, node.submitCount);
        assertEquals(Collections.nCopies(4, NEW), finish(node));
    }

    @Test
    void readsSeeAWriteWithAnEarlyReply() {
        assertEquals(NEW, readAfterEarlyReply(Safeguards.ALL));
        assertEquals(OLD, readAfterEarlyReply(Safeguards.without(Safeguard.READ_INDEX_COVERS_EARLY_REPLIES)));
    }

    /// The third node delivers the reply to a write, but its acknowledgement is still on its way to the leader.
    private static Reply readAfterEarlyReply(Safeguards safeguards) {
        RunCaller node = followerOf(safeguards);
        TestGroup far = node.all.get(2);
        node.leader.roundTripNanos = 50 * RunCaller.MILLI_NANOS;
        var write = new GroupOperation.Command(Request.of("SET", "k", "new"));
        node.leader.submit(new Submit(
                new AttemptId(new Caller(far.node, 1), 1, 1),
                1,
                0,
                false,
                Client.forDatabase(0),
                null,
                write,
                far.witness()));
        node.leader.sync();
        node.leader.deliver(far);
        far.sync();
        assertEquals(Replies.OK, far.answer(far.node.bits(), 1));

        node.read("k", "k", "k", "k");
        node.deliverCommands();
        node.leader.deliver(node.local);
        node.local.deliver(node.leader);
        node.deliverReplies();
        return finish(node).getFirst();
    }

    @Test
    void theLeadersClockDecidesWhetherAKeyHasExpired() {
        ask(node, "PEXPIRE", "k", "1000");
        ask(node, "SET", "other", "2");
        node.leader.wallMillis += 1_000;
        node.read("k", "k", "k", "k");

        assertEquals(Collections.nCopies(4, Replies.NULL), finish(node));
        assertFalse(node.leader.has("k"));
    }

    @Test
    void theLeaderAnswersWhatDependsOnTheTime() {
        ask(node, "PEXPIRE", "k", "1000");
        ask(node, "SET", "other", "2");
        node.leader.wallMillis += 400;
        node.readOnSeveralConnections("PTTL", "k", "k", "k", "k");

        assertEquals(Collections.nCopies(4, Reply.number(600)), finish(node));
        assertEquals(FORWARDED, node.submitCount);
    }

    @Test
    void readsDoNotSeeKeysThatAFlushHides() {
        Reply token = node.leader.ask(new FlushStep(FlushStep.Kind.BEGIN, 0, 1), node.all);
        node.leader.ask(new FlushStep(FlushStep.Kind.MARK, ((Reply.Int) token).value(), 0), node.all);
        node.read("k", "k", "k", "k");

        assertEquals(Collections.nCopies(4, Replies.NULL), finish(node));
    }

    @Test
    void aFollowerWithMuchToApplyForwardsAtOnce() {
        ask(node, "SET", "large", "x".repeat(10_000));
        node.read("k", "k", "k", "k");

        assertEquals(FORWARDED, node.submitCount);
        assertEquals(Collections.nCopies(4, OLD), finish(node));
    }

    @Test
    void runsPauseAfterAFailure() {
        ask(node, "SET", "k", "new");
        node.read("k", "k", "k", "k");
        finish(node);
        node.submitCount = 0;

        node.read("a", "a", "a", "a");
        finish(node);
        assertEquals(FORWARDED, node.submitCount);

        node.passMillis(1);
        node.read("a", "a", "a", "a");
        finish(node);
        assertEquals(FORWARDED + 1, node.submitCount);
    }

    @Test
    void aLostRequestForTheIndexFailsOnlyTheReads() {
        node.read("k", "k", "k", "k");

        node.passSeconds(3);

        assertEquals(List.of(1L, 2L, 3L, 4L), node.abandoned);
    }

    @Test
    void asksNoEarlierReleaseForAReadIndex() {
        node.local.hasReadIndex = false;
        node.read("k", "k", "k", "k");

        assertTrue(node.submits.stream().allMatch(submit -> submit.operation() instanceof GroupOperation.Command));
        assertEquals(Collections.nCopies(4, OLD), finish(node));
    }
}
