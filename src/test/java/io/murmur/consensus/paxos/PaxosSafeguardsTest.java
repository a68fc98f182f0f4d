package io.murmur.consensus.paxos;

import static io.murmur.consensus.paxos.PlayedGroup.A;
import static io.murmur.consensus.paxos.PlayedGroup.B;
import static io.murmur.consensus.paxos.PlayedGroup.C;
import static io.murmur.consensus.paxos.PlayedGroup.D;
import static io.murmur.consensus.paxos.PlayedGroup.UPKEEP_MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.snapshot.KeyPages;
import io.murmur.consensus.paxos.PaxosMessage.Accept;
import io.murmur.consensus.paxos.PaxosMessage.Prepare;
import io.murmur.consensus.paxos.PlayedGroup.Sent;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.opentest4j.AssertionFailedError;

/// Runs, for each safety rule of Paxos groups, a scenario that fails without the rule.
final class PaxosSafeguardsTest {

    private static final Reply ONE = text("1");

    private static Arguments rule(Safeguard safeguard, Consumer<PlayedGroup> script) {
        return Arguments.argumentSet(safeguard.name(), safeguard, script);
    }

    static Stream<Arguments> rules() {
        return Stream.of(
                rule(Safeguard.ANSWER_AFTER_SYNC, PaxosSafeguardsTest::acceptorLosesPower),
                rule(Safeguard.KEEP_PROMISE, group -> acceptArrivesAfterPromise(group, false)),
                rule(Safeguard.PROMISE_OUTLIVES_PROCESS, group -> acceptArrivesAfterPromise(group, true)),
                rule(Safeguard.PROPOSE_LATEST_ACCEPTED, PaxosSafeguardsTest::replicaThatIsBehindReads),
                rule(Safeguard.READ_FROM_MAJORITY, PaxosSafeguardsTest::replicaThatIsBehindReads),
                rule(Safeguard.REACCEPT_FOUND_VALUE, PaxosSafeguardsTest::readFindsUnfinishedWrite),
                rule(Safeguard.LIST_FROM_ENOUGH, PaxosSafeguardsTest::replicaThatIsBehindLists),
                rule(Safeguard.REMEMBER_RESULTS, PaxosSafeguardsTest::commandReachesTwoProposers),
                rule(Safeguard.LOG_BEHIND_RESENT, PaxosSafeguardsTest::firstAttemptArrivesLast),
                rule(Safeguard.FENCE_AFTER_TIMEOUT, PaxosSafeguardsTest::abandonedWriteArrivesAfterRead),
                rule(Safeguard.EXCHANGE, PaxosSafeguardsTest::replicaMissesWrite),
                rule(Safeguard.COPY_ONLY_CHOSEN, PaxosSafeguardsTest::repairFindsUnfinishedWrite),
                rule(Safeguard.PURGE_NEEDS_ALL, PaxosSafeguardsTest::replicaMissesDelete),
                rule(Safeguard.PURGE_RAISES_FLOOR, PaxosSafeguardsTest::acceptArrivesAfterPurge),
                rule(Safeguard.REMEMBER_PURGED, PaxosSafeguardsTest::commandArrivesAfterPurge),
                rule(Safeguard.REMEMBER_PURGED, PaxosSafeguardsTest::lockIsTakenAfterPurge),
                rule(Safeguard.RAISE_AT_ALL_REPLICAS, PaxosSafeguardsTest::proposerMissesRaise),
                rule(Safeguard.PROPOSE_LATEST_ACCEPTED, PaxosSafeguardsTest::replicaThatIsBehindListsFences),
                rule(Safeguard.PROPOSE_LATEST_ACCEPTED, PaxosSafeguardsTest::replicaThatIsBehindDumpsRegisters),
                rule(Safeguard.REFUSE_SEEN_BEFORE, PaxosSafeguardsTest::pageArrivesAfterPurge),
                rule(Safeguard.BLANK_REPLICA_GIVES_NO_VOTE, PaxosSafeguardsTest::acceptorLosesValue),
                rule(Safeguard.NEW_ERA_BEFORE_FILL, PaxosSafeguardsTest::acceptorLosesPromise),
                rule(Safeguard.RECOVER_FROM_ALL, PaxosSafeguardsTest::backupsDiffer),
                rule(Safeguard.COMMIT_WHILE_MOVING, PaxosSafeguardsTest::joinerMissesWrite),
                rule(Safeguard.REFUSE_OTHER_EPOCH, PaxosSafeguardsTest::proposerMissesMove),
                rule(Safeguard.FILL_FROM_SCRATCH, PaxosSafeguardsTest::formerReplicaReturns),
                rule(Safeguard.SEARCH_AFTER_WRITES, PaxosSafeguardsTest::namespaceChangesDuringWrite),
                rule(Safeguard.PAIR_HAS_SYNCED, group -> ShortcutScenes.readMeetsUnsyncedValue(group, A)),
                rule(Safeguard.PAIR_HAS_SYNCED, group -> ShortcutScenes.readMeetsUnsyncedValue(group, B)),
                rule(Safeguard.PAIR_HAS_SYNCED, group -> ShortcutScenes.writeIsNotSynced(group, A)),
                rule(Safeguard.PAIR_HAS_SYNCED, group -> ShortcutScenes.writeIsNotSynced(group, B)),
                rule(Safeguard.PAIR_HOLDS_SAME_STEP, ShortcutScenes::proposerMissesStep),
                rule(Safeguard.PAIR_HOLDS_SAME_STEP, ShortcutScenes::callerMissesStep),
                rule(Safeguard.PAIR_IS_MAJORITY, ShortcutScenes::learnerReads),
                rule(Safeguard.PAIR_IS_MAJORITY, ShortcutScenes::leavingReplicaWrites),
                rule(Safeguard.SAMPLE_PER_ATTEMPT, ShortcutScenes::oldSampleMeetsNewRead),
                rule(Safeguard.OFFER_IS_FINAL, ShortcutScenes::failedConditionIsRetried),
                rule(Safeguard.BLANK_REPLICA_GIVES_NO_VOTE, ShortcutScenes::blankReplicaReads),
                rule(Safeguard.REFUSE_OTHER_EPOCH, ShortcutScenes::proposerOfEarlierEpochReads),
                rule(Safeguard.SEARCH_AFTER_WRITES, ShortcutScenes::namespaceChangesDuringOffer));
    }

    @ParameterizedTest
    @MethodSource("rules")
    void holdsOnlyWithItsRule(Safeguard safeguard, Consumer<PlayedGroup> script) {
        script.accept(new PlayedGroup(Safeguards.ALL));

        assertThrows(AssertionFailedError.class, () -> script.accept(new PlayedGroup(Safeguards.without(safeguard))));
    }

    private static Reply text(String value) {
        return Reply.bulk(Value.of(value).bytes());
    }

    /// Sets `k` to 1 at two replicas. The third one never gets that message.
    private static void setAt(PlayedGroup group, NodeId proposer, NodeId other) {
        group.connect(proposer, other);
        group.submit(proposer, "SET", "k", "1");
        group.loseHeld();
    }

    /// Sets enough keys without the third replica that its repair requests their values.
    private static List<String> setManyAt(PlayedGroup group, NodeId other) {
        List<String> keys = IntStream.range(0, 20).mapToObj(key -> "k" + key).toList();
        group.connect(A, other);
        keys.forEach(key -> group.submit(A, "SET", key, "1"));
        group.loseHeld();
        return keys;
    }

    private static void beginRepair(PlayedGroup group, NodeId id) {
        // The first call only asks for the digests.
        for (int calls = 0; calls < 2; calls++) {
            group.node(id).replica().catchUp(0);
            group.settle();
        }
    }

    private static void deleteAndPurge(PlayedGroup group) {
        group.ask(A, "DEL", "k");
        group.pass(UPKEEP_MILLIS);
    }

    /// Checks that both commands have appended their letter to the 1, in either order.
    private static void requireBothLetters(PlayedGroup group) {
        group.heal();
        group.pass(UPKEEP_MILLIS);
        Reply value = group.ask(B, "GET", "k");
        assertTrue(text("1ac").equals(value) || text("1ca").equals(value), "" + value);
    }

    // Rounds.

    private static void acceptorLosesPower(PlayedGroup group) {
        group.ask(A, "SET", "k", "0");
        group.connect(A, B);
        group.node(B).isSyncStuck = true;
        Reply reply = group.replyTo(group.submit(A, "SET", "k", "1"));
        group.loseHeld();
        group.restart(B);
        group.connect(B, C);

        assertEquals(reply == null ? text("0") : ONE, group.ask(C, "GET", "k"));
    }

    private static void acceptArrivesAfterPromise(PlayedGroup group, boolean restarts) {
        group.ask(A, "SET", "k", "1");
        group.hold(one -> one.message() instanceof Accept || (one.to().equals(A) && one.message() instanceof Prepare));
        group.submit(A, "APPEND", "k", "a");
        group.submit(C, "APPEND", "k", "c");
        if (restarts) {
            group.restart(B);
        }
        group.connect(A, B);

        requireBothLetters(group);
    }

    private static void replicaThatIsBehindReads(PlayedGroup group) {
        setAt(group, A, B);
        group.connect(B, C);

        assertEquals(ONE, group.ask(C, "GET", "k"));
    }

    private static void readFindsUnfinishedWrite(PlayedGroup group) {
        group.ask(A, "SET", "k", "0");
        group.connect(A);
        group.submit(A, "SET", "k", "1");
        group.loseHeld();
        group.connect(A, B);
        Reply first = group.ask(B, "GET", "k");
        group.loseHeld();
        group.connect(B, C);

        assertEquals(first, group.ask(C, "GET", "k"));
    }

    private static void replicaThatIsBehindLists(PlayedGroup group) {
        setAt(group, A, B);
        group.connect(B, C);

        Reply page = group.ask(C, "KV.LIST", "0", "10", "0");

        assertEquals(KeyPages.answer(0, true, true, List.of(text("k")), new long[0]), page);
    }

    // At most once.

    private static void commandReachesTwoProposers(PlayedGroup group) {
        GroupMessage.Submit increment = group.submit(A, "INCR", "k");
        group.submit(B, increment);

        assertEquals(Reply.number(1), group.replyTo(increment));
        assertEquals(ONE, group.ask(C, "GET", "k"));
    }

    private static void firstAttemptArrivesLast(PlayedGroup group) {
        group.ask(A, "SET", "k", "1");
        group.hold(one -> one.from().equals(PlayedCaller.SELF) && one.to().equals(A));
        Reply refused = new PlayedCaller(group).ask(1_000, "SET", "k", "2", "NX");
        group.ask(B, "DEL", "k");
        group.heal();

        assertEquals(Replies.NULL, refused);
        assertEquals(Replies.NULL, group.ask(B, "GET", "k"));
    }

    private static void abandonedWriteArrivesAfterRead(PlayedGroup group) {
        PlayedCaller caller = new PlayedCaller(group);
        group.hold(one -> one.from().equals(PlayedCaller.SELF) && one.to().equals(A));
        caller.ask(50, "SET", "k", "1");
        Reply first = caller.ask(1_000, "GET", "k");
        group.heal();

        assertEquals(first, caller.ask(1_000, "GET", "k"));
    }

    // Repairs.

    private static void replicaMissesWrite(PlayedGroup group) {
        setAt(group, A, B);
        group.heal();
        group.pass(UPKEEP_MILLIS);

        assertEquals(group.node(A).rows, group.node(C).rows);
    }

    /// `B` has promised `C` not to accept the value that it then finds at `A`.
    private static void repairFindsUnfinishedWrite(PlayedGroup group) {
        group.ask(A, "SET", "k", "1");
        setManyAt(group, C);
        Predicate<Sent> isFromWriter = one -> one.from().equals(A) && one.message() instanceof PaxosMessage.Ask;
        group.hold(isFromWriter.or(one -> one.to().equals(C) && one.message() instanceof PaxosMessage));
        group.submit(A, "APPEND", "k", "a");
        group.submit(C, "APPEND", "k", "c");
        beginRepair(group, B);
        group.pass(1_000);
        String first = String.valueOf(group.ask(B, "GET", "k"));
        group.connect(B, C);
        String second = String.valueOf(group.ask(B, "GET", "k"));

        assertTrue(second.startsWith(first), second + " follows " + first);
    }

    // Purges.

    private static void replicaMissesDelete(PlayedGroup group) {
        group.ask(A, "SET", "k", "1");
        group.node(C).stop();
        deleteAndPurge(group);
        group.restart(C);

        assertEquals(Replies.NULL, group.ask(C, "GET", "k"));
    }

    private static void acceptArrivesAfterPurge(PlayedGroup group) {
        group.ask(A, "SET", "k", "1");
        List<Sent> accepts = group.sent.stream()
                .filter(one -> one.message() instanceof Accept)
                .toList();
        deleteAndPurge(group);
        accepts.forEach(one -> group.send(one.from(), one.to(), one.message()));

        assertEquals(Replies.NULL, group.ask(B, "GET", "k"));
    }

    private static void commandArrivesAfterPurge(PlayedGroup group) {
        GroupMessage.Submit write = group.submit(A, "SET", "k", "1");
        deleteAndPurge(group);
        group.submit(B, write);

        assertEquals(Replies.NULL, group.ask(B, "GET", "k"));
    }

    private static void lockIsTakenAfterPurge(PlayedGroup group) {
        group.ask(A, "KV.LOCK", "k", "first", "60000");
        deleteAndPurge(group);

        assertEquals(Reply.number(2), group.ask(B, "KV.LOCK", "k", "second", "60000"));
    }

    private static void proposerMissesRaise(PlayedGroup group) {
        group.ask(A, "KV.LOCK", "k", "first", "60000");
        group.ask(A, "DEL", "k");
        group.connect(B, C);
        GroupMessage.Submit raise = group.submit(B, "KV.TOKEN", "70");
        group.loseHeld();
        group.heal();
        group.pass(1_000);
        assertEquals(Replies.OK, group.replyTo(raise));
        assertEquals(Replies.OK, group.ask(C, "KV.TOKEN", "5"));
        assertEquals(Reply.number(71), group.ask(A, "KV.LOCK", "k", "second", "60000"));

        group.ask(A, "DEL", "k");
        group.node(A).stop();
        assertEquals(Replies.NULL, group.ask(B, "KV.TOKEN", "90"));
        group.restart(A);
        assertEquals(Reply.number(91), group.ask(A, "KV.LOCK", "k", "third", "60000"));
    }

    private static void replicaThatIsBehindListsFences(PlayedGroup group) {
        group.ask(A, "KV.LOCK", "purged", "owner", "1");
        group.pass(UPKEEP_MILLIS);
        group.ask(A, "KV.FENCE", "5", "SET", "k", "1");
        group.connect(A, B);
        group.ask(A, "KV.FENCE", "7", "DEL", "k");
        group.loseHeld();
        group.connect(B, C);

        Reply fences = Reply.array(Reply.array(text("k"), Reply.number(7)));
        assertEquals(Reply.array(text("k"), Reply.number(1), fences), group.ask(C, "KV.FENCES"));
    }

    private static void replicaThatIsBehindDumpsRegisters(PlayedGroup group) {
        group.ask(A, "SET", "k", "1");
        group.connect(A, B);
        group.ask(A, "KV.ONCE", "id", "INCR", "k");
        Reply page = group.ask(A, "KV.REGISTERS");
        group.loseHeld();
        group.connect(B, C);

        assertEquals(
                text("k"), assertInstanceOf(Reply.Array.class, page).elements().getFirst());
        assertEquals(page, group.ask(C, "KV.REGISTERS"));
    }

    private static void pageArrivesAfterPurge(PlayedGroup group) {
        List<String> keys = setManyAt(group, B);
        group.hold(one -> one.to().equals(C)
                && one.message() instanceof PaxosMessage.Page
                && group.sent.stream()
                        .anyMatch(ask -> ask.message() instanceof PaxosMessage.AskPage page && page.withValues()));
        beginRepair(group, C);
        keys.forEach(key -> group.submit(A, "DEL", key));
        group.pass(UPKEEP_MILLIS);
        group.heal();

        keys.forEach(key -> assertEquals(Replies.NULL, group.ask(C, "GET", key)));
    }

    // Lost disks.

    private static void acceptorLosesValue(PlayedGroup group) {
        setAt(group, A, B);
        group.connect(B, C);
        group.node(B).loseDisk();
        group.restart(B);

        assertNull(group.ask(C, "GET", "k"));
    }

    private static void acceptorLosesPromise(PlayedGroup group) {
        group.ask(A, "SET", "k", "1");
        Predicate<Sent> isRoundOfC = one -> (one.to().equals(C) && one.message() instanceof PaxosMessage.Promised)
                || (one.to().equals(A) && one.message() instanceof Prepare);
        Predicate<Sent> isRoundOfA = one -> one.to().equals(C) && one.message() instanceof PaxosMessage.Ask;
        group.hold(isRoundOfC.or(isRoundOfA));
        group.submit(C, "APPEND", "k", "c");
        group.node(B).loseDisk();
        group.restart(B);
        group.settle();
        group.submit(A, "APPEND", "k", "a");
        group.connect(B, C);

        requireBothLetters(group);
    }

    private static void backupsDiffer(PlayedGroup group) {
        setAt(group, B, C);
        group.node(C).loseDisk();
        List.of(A, B).forEach(id -> group.node(id).suspend());
        for (NodeId id : group.replicas.voters()) {
            group.restart(id);
            group.node(id).replica().recover(Set.of(A, B));
        }
        group.connect(A, C);
        group.ask(C, "GET", "k");
        group.heal();
        group.pass(UPKEEP_MILLIS);

        assertEquals(ONE, group.ask(C, "GET", "k"));
    }

    // Moves and plans.

    private static void joinerMissesWrite(PlayedGroup group) {
        group.copyTo(D);
        setAt(group, A, B);
        group.heal();
        group.finishMove(B);
        group.connect(C, D);

        assertEquals(ONE, group.ask(D, "GET", "k"));
    }

    private static void proposerMissesMove(PlayedGroup group) {
        group.ask(A, "SET", "k", "0");
        group.copyTo(D);
        group.connect(B, C, D);
        group.follow(group.replace(B, List.of(B, C, D)), List.of(C, D));
        group.ask(C, "SET", "k", "1");
        group.loseHeld();
        group.connect(A, B);

        assertNull(group.ask(A, "GET", "k"));
    }

    private static void formerReplicaReturns(PlayedGroup group) {
        group.ask(A, "SET", "k", "1");
        group.copyTo(D);
        group.finishMove(C);
        deleteAndPurge(group);
        group.copyTo(C);
        group.finishMove(D);

        assertEquals(Replies.NULL, group.ask(C, "GET", "k"));
    }

    private static void namespaceChangesDuringWrite(PlayedGroup group) {
        group.hold(one -> one.message() instanceof Accept);
        GroupMessage.Submit write = group.submit(A, "SET", "k", "1");
        group.reserved.add(Key.of("k"));
        group.heal();

        assertEquals(
                "UNKNOWN",
                assertInstanceOf(Reply.Failure.class, group.replyTo(write)).code());
    }
}
