package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Simulates active replication under faults. Every guarantee must hold for every seed, and switching off any
/// safeguard must break a guarantee.
@Execution(ExecutionMode.CONCURRENT)
@Order(2)
class ActiveReplicationSimulationTest {

    /// Known seeds for the safeguards whose absence few seeds detect. The test tries these seeds first, which saves
    /// time as long as they still detect it.
    private static final Map<Safeguard, Long> LIKELY = Map.ofEntries(
            Map.entry(Safeguard.ADOPT_WHEN_COMPLETE, 399L),
            Map.entry(Safeguard.ANSWER_IN_TURN, 66L),
            Map.entry(Safeguard.CHANGE_WHAT_IS_KNOWN, 71L),
            Map.entry(Safeguard.COUNTER_LEASE, 23L),
            Map.entry(Safeguard.HAND_OVER_REFUSED, 88L),
            Map.entry(Safeguard.PURGE_NEEDS_ALL, 49L),
            Map.entry(Safeguard.READ_REPAIR, 40L),
            Map.entry(Safeguard.READ_WHAT_LISTS_DIFFER_IN, 94L),
            Map.entry(Safeguard.READ_WHAT_WAS_SEEN, 22L),
            Map.entry(Safeguard.REFUSE_SEEN_BEFORE, 82L),
            Map.entry(Safeguard.RELEASE_WHAT_IS_HOME, 130L),
            Map.entry(Safeguard.STOP_WHEN_PUT_BACK, 6L),
            Map.entry(Safeguard.SUBTRACT_WHAT_WAS_SUPERSEDED, 160L),
            Map.entry(Safeguard.SUPERSEDE_ROUND, 25L),
            Map.entry(Safeguard.SUPERSEDE_WHAT_WAS_SEEN, 79L),
            Map.entry(Safeguard.TELL_AGAIN, 90L),
            Map.entry(Safeguard.UNITE_AFTER_ASKING, 7L),
            Map.entry(Safeguard.UNREAD_IS_NOT_LOOKED_FOR, 85L),
            Map.entry(Safeguard.WEED_AFTER_LOSS, 109L));

    @Test
    void keepsItsPromisesUnderFaults() {
        LeaderlessSeeds.WITHOUT_MOVES.check();
    }

    @Test
    void runsSeedTheSameWayTwice() {
        for (long seed = 0; seed < 20; seed++) {
            assertEquals(Simulation.run(seed, Safeguards.ALL), Simulation.run(seed, Safeguards.ALL), "seed " + seed);
        }
    }

    /// Only one run in several hundred needs each of these safeguards, so the test names a seed for each.
    @Test
    void needsSafeguardsOfElementChanges() {
        assertNeededWithoutOrderedAnswers(Safeguard.LEARN_OF_ELEMENTS, 733);
        assertNeededWithoutOrderedAnswers(Safeguard.SECOND_OPINION, 784);
        assertNeededWithoutOrderedAnswers(Safeguard.TAKE_BACK_WRONG_TYPE, 954);
    }

    /// Without the safeguard, an addition to a HyperLogLog brings back elements that were deleted at other
    /// replicas.
    @Test
    void unitesHyperLogLogsAfterAskingReplicas() {
        assertNeeded(Safeguard.UNITE_AFTER_ASKING, 7);
        assertEquals(List.of(), Simulation.run(1_297, Safeguards.ALL).violations());
    }

    /// In these seeds, the node that wrote or read still held old data next to the new value. The other replicas
    /// had purged the old data.
    @Test
    void asksAgainReplicasThatPurgedTheKey() {
        for (long seed : new long[] {22_876, 815_614}) {
            assertEquals(List.of(), Simulation.run(seed, Safeguards.ALL).violations(), "seed " + seed);
        }
    }

    /// In this seed, a write that needs all replicas was returned to a read of two replicas. The third replica then
    /// executed the client's retry.
    @Test
    void findsEarlierTryThatReadersMayHaveSeen() {
        assertEquals(List.of(), Simulation.run(206_127, Safeguards.ALL).violations());
    }

    /// These seeds cover three cases: elements next to a value of another type, elements that had expired on one
    /// replica only, and a retry at a replica that had lost its record of the operation.
    @Test
    void keepsGuaranteesInSeedsThatOnceFailed() {
        for (long seed : new long[] {302_771, 307_439, 308_392, 350_111, 351_748}) {
            assertEquals(List.of(), Simulation.run(seed, Safeguards.ALL).violations(), "seed " + seed);
        }
    }

    /// In this seed, a data directory was lost while its node's clock was ahead. The node then treated all new
    /// operations as forgotten, and it executed again the operations that it had really forgotten.
    @Test
    void asksOthersWhenReplicaForgotOperations() {
        assertEquals(List.of(), Simulation.run(1_005_253, Safeguards.ALL).violations());
    }

    /// In this seed, a third replica restarted with an old data directory. One of the other two replicas had purged
    /// a key, and the second had not. The restarted replica trusted the first one's report that nothing was left,
    /// and did not ask the second.
    @Test
    void restoredNodeFetchesKeysPurgedByOneReplicaOnly() {
        assertEquals(List.of(), Simulation.run(4_121_245, Safeguards.ALL).violations());
    }

    /// Without the safeguard, a client's retry is executed a second time.
    @Test
    void recognisesRetriesOfOneOperation() {
        assertNeeded(Safeguard.REMEMBER_OPERATIONS, 786);
    }

    /// In these seeds, either scans used up the capacity of coordinators that accept two operations at a time, or
    /// clients were still writing while the replicas were compared.
    @Test
    void reportsNoViolationForEffectsOfLoad() {
        for (long seed : new long[] {11_085, 1_050_789, 1_076_364, 1_079_603, 1_068_185, 2_008_340}) {
            assertEquals(List.of(), Simulation.run(seed, Safeguards.ALL).violations(), "seed " + seed);
        }
    }

    /// A passive write needs only one replica. In this seed, a read returned the write as soon as one replica held
    /// it.
    @Test
    void keepsPassiveWriteThatWasRead() {
        assertEquals(List.of(), Simulation.run(747, Safeguards.ALL).violations());
    }

    /// In these seeds, a passive write was forwarded. The search for an earlier attempt of that write asked all
    /// replicas, and one of them was unreachable.
    @Test
    void forwardedWriteNeedsOnlyItsOwnQuorum() {
        for (long seed : new long[] {304_724, 318_485}) {
            assertEquals(List.of(), Simulation.run(seed, Safeguards.ALL).violations(), "seed " + seed);
        }
    }

    /// In this seed, a delete from a node whose clock was ahead had hidden a value. Elements then replaced that
    /// delete.
    @Test
    void neverShowsValueThatLastWriterReplaced() {
        assertEquals(List.of(), Simulation.run(341_082, Safeguards.ALL).violations());
    }

    /// In these seeds, the node that had caught up with the session could not create the event. The next replica
    /// did not learn what the session had seen.
    @Test
    void keepsForwardedWriteInItsSession() {
        for (long seed : new long[] {406_276, 410_549}) {
            assertEquals(List.of(), Simulation.run(seed, Safeguards.ALL).violations(), "seed " + seed);
        }
    }

    /// In the first seed, replicas that had purged a key refused an increment of that key which the session had
    /// seen. In the second seed, the only row with the expiry of an increment became corrupt.
    @Test
    void acceptsIncrementsAfterPurgeAndCorruption() {
        for (long seed : new long[] {57_435, 67_293}) {
            assertEquals(List.of(), Simulation.run(seed, Safeguards.ALL).violations(), "seed " + seed);
        }
    }

    /// In these seeds, while one put waited for its disk, another put replaced the element that the first put
    /// should have found.
    @Test
    void putMayReportElementReplacedMeanwhile() {
        for (long seed : new long[] {410_741, 3_020_353}) {
            assertEquals(List.of(), Simulation.run(seed, Safeguards.ALL).violations(), "seed " + seed);
        }
    }

    /// In this seed, the coordinator had acknowledged its own event. The coordinator's row became corrupt while the
    /// event was in flight to the other replicas.
    @Test
    void restoredRowHoldsAcknowledgedEvents() {
        assertEquals(List.of(), Simulation.run(825, Safeguards.ALL).violations());
    }

    private static void assertNeeded(Safeguard safeguard, long seed) {
        assertEquals(List.of(), Simulation.run(seed, Safeguards.ALL).violations());
        assertNotEquals(
                List.of(), Simulation.run(seed, Safeguards.without(safeguard)).violations());
    }

    /// Works like [#assertNeeded], but with `ANSWER_IN_TURN` switched off. Each node then executes the writes of
    /// its own clients, as happens on both sides of a network partition. With that safeguard on, concurrent writes
    /// meet at the first replica, which usually knows all elements.
    private static void assertNeededWithoutOrderedAnswers(Safeguard safeguard, long seed) {
        assertEquals(
                List.of(),
                Simulation.run(seed, Safeguards.without(Safeguard.ANSWER_IN_TURN))
                        .violations());
        assertNotEquals(
                List.of(),
                Simulation.run(seed, Safeguards.without(Safeguard.ANSWER_IN_TURN, safeguard))
                        .violations());
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {
                "CONFIRM_START",
                "FORMATION_NEEDS_ALL",
                "BLANK_DOES_NOT_VOTE_IN_FORMED",
                "FOUNDER_HEEDS_MEMBERS",
                "REPORT_RAFT_PROGRESS",
                "TOKEN_EXCEEDS_LAST",
                "TOKEN_FOLLOWS_TIME",
                "REFUSE_STALE_TOKEN",
                "REFUSE_SUPERSEDED",
                "REMEMBER_WITHOUT_EFFECT",
                "NOTICE_SHRUNK_LOG",
                "RELEASE_IDLE_LOG",
                "RELEASE_AFTER_FLUSH",
                "FORGET_OWN_PAST",
                "WRITE_WAITS_FOR_LOCK",
                "READ_WAITS_FOR_PREPARED",
                "LIST_WAITS_FOR_PREPARED",
                "LOCK_READ_KEYS",
                "VALIDATE_READS",
                "VALIDATE_UNDECLARED_READS",
                "ONE_TRANSACTION_TIME",
                "ADOPT_TRANSACTION_TIME",
                "ABORT_FOR_FOREIGN_KEY",
                "WATCH_COMMITTED_INDEX",
                "FLUSH_HIDES_OLD_KEYS",
                "FLUSH_HOLDS_TRANSACTIONS",
                "REFUSE_LATE_PREPARE",
                "DECIDE_AT_HOME",
                "PROVE_ABORT",
                "KEEP_DECISION",
                "HOLD_COMMITS_FOR_CUT",
                "DECISION_IS_SYNCED",
                "PRESUME_ABORT_IN_OWN_LINEAGE",
                "TAKE_PAGE_NUMBERS_AT_PREPARE",
                "READ_FROM_MAJORITY",
                "DECIDE_WHAT_WAS_FOUND",
                "PROMISE_OUTLIVES_PROCESS",
                "PURGE_RAISES_FLOOR",
                "REMEMBER_PURGED",
                "COPY_ONLY_CHOSEN",
                "NEW_ERA_BEFORE_FILL",
                "RAISE_AT_ALL_REPLICAS",
                "RESET_AFTER_GAP",
                "RESET_WHILE_SILENT",
                "INVALIDATE_AFTER_REPLY",
                "REPEAT_INVALIDATION",
                "BOOTSTRAP_FROM_ENOUGH",
                "READ_AGAIN",
                "LEARN_OF_ELEMENTS",
                "TAKE_BACK_WRONG_TYPE",
                "COUNT_WHO_REMEMBERS",
                "REMEMBER_OPERATIONS",
                "HEED_LOOKING_UP",
                "FORGET_WITH_WHAT_IS_LOST",
                "RESTORE_FROM_ENOUGH",
                "RESTORE_WHAT_LIVED",
                "STAND_IN_AGAIN",
                "SECOND_OPINION",
                "ADOPT_WHEN_STORED",
                "VOTES_OF_ONE_TIME",
                "VOUCH_WITHOUT_GAPS",
                "VOUCH_IS_SYNCED",
                "DELETE_WHAT_HAS_ENDED",
                "ADD_ONCE",
                "ADD_TO_WHAT_LIVES",
                "NEWEST_REPORT_WINS",
                "OUTDO_OWN_PAST",
                "MERGE_USERS",
                "SYNC_EVERY_SEGMENT",
                "STOP_AFTER_FAILURE",
                "WRITE_AGAIN_AT_START",
                "SKIP_LOST_RECORDS",
                "REFUSE_DAMAGED_END",
                "HEED_LATER_RECORDS",
                "LIST_SEGMENTS_FIRST",
                "VOTE_IS_SYNCED",
                "APPEND_IS_SYNCED",
                "COMMIT_OWN_TERM",
                "CUT_WHERE_TERMS_DIFFER",
                "FOLLOW_AFTER_RESTART",
                "CONFIRM_READS",
                "ANSWER_WHAT_IS_COMMITTED",
                "REMEMBER_RESULTS",
                "KEEP_ORDER_OF_CONNECTION",
                "RUN_ONCE_PER_TERM",
                "LOG_BEHIND_RESENT",
                "FENCE_AFTER_TIMEOUT",
                "LOG_EARLIER_ANSWERS",
                "BLANK_REPLICA_GIVES_NO_VOTE",
                "FILL_AFTER_MAJORITY",
                "REPLAY_NO_OLDER_TERM",
                "END_WAIT_BETWEEN_ATTEMPTS",
                "ANNOUNCE_ONCE",
                "KEEP_PROMISE",
                "PROPOSE_WHAT_MAY_BE_CHOSEN",
                "VOID_NEEDS_ALL",
                "VOID_WHAT_IS_NOWHERE",
                "RECOVER_FROM_ALL",
                "REFUSE_DECLARED_LOST",
                "ASK_BOTH_LISTS",
                "REFUSE_OTHER_EPOCH",
                "FILL_FROM_ENOUGH",
                "FILL_FROM_SCRATCH",
                "FORGET_BEFORE_JOINING",
                "COMMIT_WHILE_MOVING",
                "BLANK_STEWARD_IS_SILENT",
                "FETCH_FROM_REPLICAS",
                "FILLED_NEEDS_ALL_VOTES",
                "PROVISIONAL_VOTE_NEEDS_ALL",
                "WEED_WITH_ENOUGH",
                "AGREE_WHEN_WEEDED",
                "WAIT_FOR_LEAVING_REPLICA",
                "REFUSE_RESERVED_KEYS",
                "SEARCH_AFTER_WRITES",
                "END_BATCH_BEFORE_EPOCH",
                "REFUSE_PAGE_BEHIND_LOG"
            })
    void noticesWhenSafeguardIsOff(Safeguard off) {
        int seeds = seedsToNotice(off);
        boolean caught = isNoticed(off, LIKELY.getOrDefault(off, 0L))
                || LongStream.range(0, seeds).parallel().anyMatch(seed -> isNoticed(off, seed));
        assertTrue(caught, "nobody noticed in " + seeds + " seeds that " + off + " was off");
    }

    private static boolean isNoticed(Safeguard off, long seed) {
        return !Simulation.run(seed, Safeguards.without(off)).violations().isEmpty();
    }

    /// Returns the number of seeds within which the missing safeguard must be detected. `src/docs/testing.md` lists
    /// these numbers under "Every safety rule can be switched off".
    private static int seedsToNotice(Safeguard off) {
        return switch (off) {
            case ANSWER_AFTER_SYNC,
                    MERGE_BY_CONTEXT,
                    MERGE_IGNORES_OPERATION_IDS,
                    DELETE_HAS_DOT,
                    VOID_AFTER_CRASH,
                    ANSWER_AFTER_W,
                    CHECK_TARGET,
                    EXCHANGE -> 10;
            case SUPERSEDE_ROUND, SUPERSEDE_UNDER_NEW_DOT -> 40;
            case SURVEY_BETWEEN_BATCHES, ADOPT_WHEN_COMPLETE, UNREAD_IS_NOT_LOOKED_FOR -> 2000;
            case RELEASE_WHAT_IS_HOME, FILL_WHAT_IS_HOME -> 1000;
            case PURGE_NEEDS_ALL, REFUSE_SEEN_BEFORE, WEED_AFTER_LOSS -> 400;
            case LIST_FROM_ENOUGH, READ_WHAT_LISTS_DIFFER_IN -> 400;
            case READ_REPAIR, READ_WHAT_WAS_SEEN, SUPERSEDE_WHAT_WAS_SEEN -> 100;
            case CHANGE_WHAT_IS_KNOWN -> 200;
            case TELL_AGAIN -> 1000;
            case VOID_WHAT_HAS_ENDED -> 10;
            case UNITE_AFTER_ASKING, ANSWER_IN_TURN -> 400;
            case NEW_INCARNATION_AFTER_LOSS, STOP_WHEN_PUT_BACK -> 200;
            case COUNTER_LEASE, HAND_OVER_REFUSED, SUBTRACT_WHAT_WAS_SUPERSEDED -> 400;
            // Other tests switch these safeguards off.
            case CONFIRM_START,
                    VOTE_IS_SYNCED,
                    APPEND_IS_SYNCED,
                    COMMIT_OWN_TERM,
                    CUT_WHERE_TERMS_DIFFER,
                    FOLLOW_AFTER_RESTART,
                    CONFIRM_READS,
                    ANSWER_WHAT_IS_COMMITTED,
                    REMEMBER_RESULTS,
                    KEEP_ORDER_OF_CONNECTION,
                    RUN_ONCE_PER_TERM,
                    LOG_BEHIND_RESENT,
                    FENCE_AFTER_TIMEOUT,
                    LOG_EARLIER_ANSWERS,
                    BLANK_REPLICA_GIVES_NO_VOTE,
                    REPLAY_NO_OLDER_TERM,
                    END_WAIT_BETWEEN_ATTEMPTS,
                    ANNOUNCE_ONCE,
                    KEEP_PROMISE,
                    PROPOSE_WHAT_MAY_BE_CHOSEN,
                    FILL_AFTER_MAJORITY,
                    FORMATION_NEEDS_ALL,
                    BLANK_DOES_NOT_VOTE_IN_FORMED,
                    FOUNDER_HEEDS_MEMBERS,
                    FORGET_OWN_PAST,
                    BOOTSTRAP_FROM_ENOUGH,
                    READ_AGAIN,
                    LEARN_OF_ELEMENTS,
                    TAKE_BACK_WRONG_TYPE,
                    COUNT_WHO_REMEMBERS,
                    REMEMBER_OPERATIONS,
                    HEED_LOOKING_UP,
                    FORGET_WITH_WHAT_IS_LOST,
                    RESTORE_FROM_ENOUGH,
                    RESTORE_WHAT_LIVED,
                    STAND_IN_AGAIN,
                    SECOND_OPINION,
                    ADOPT_WHEN_STORED,
                    VOTES_OF_ONE_TIME,
                    VOUCH_WITHOUT_GAPS,
                    VOUCH_IS_SYNCED,
                    DELETE_WHAT_HAS_ENDED,
                    ADD_ONCE,
                    ADD_TO_WHAT_LIVES,
                    NEWEST_REPORT_WINS,
                    OUTDO_OWN_PAST,
                    MERGE_USERS,
                    SYNC_EVERY_SEGMENT,
                    STOP_AFTER_FAILURE,
                    WRITE_AGAIN_AT_START,
                    SKIP_LOST_RECORDS,
                    REFUSE_DAMAGED_END,
                    HEED_LATER_RECORDS,
                    LIST_SEGMENTS_FIRST,
                    VOID_NEEDS_ALL,
                    VOID_WHAT_IS_NOWHERE,
                    RECOVER_FROM_ALL,
                    REFUSE_DECLARED_LOST,
                    ASK_BOTH_LISTS,
                    REFUSE_OTHER_EPOCH,
                    FILL_FROM_ENOUGH,
                    FILL_FROM_SCRATCH,
                    FORGET_BEFORE_JOINING,
                    COMMIT_WHILE_MOVING,
                    BLANK_STEWARD_IS_SILENT,
                    REPORT_RAFT_PROGRESS,
                    TOKEN_EXCEEDS_LAST,
                    TOKEN_FOLLOWS_TIME,
                    REFUSE_STALE_TOKEN,
                    REFUSE_SUPERSEDED,
                    REMEMBER_WITHOUT_EFFECT,
                    NOTICE_SHRUNK_LOG,
                    RELEASE_IDLE_LOG,
                    RELEASE_AFTER_FLUSH,
                    FETCH_FROM_REPLICAS,
                    WRITE_WAITS_FOR_LOCK,
                    READ_WAITS_FOR_PREPARED,
                    LIST_WAITS_FOR_PREPARED,
                    LOCK_READ_KEYS,
                    VALIDATE_READS,
                    VALIDATE_UNDECLARED_READS,
                    ONE_TRANSACTION_TIME,
                    ADOPT_TRANSACTION_TIME,
                    ABORT_FOR_FOREIGN_KEY,
                    WATCH_COMMITTED_INDEX,
                    FLUSH_HIDES_OLD_KEYS,
                    FLUSH_HOLDS_TRANSACTIONS,
                    REFUSE_LATE_PREPARE,
                    DECIDE_AT_HOME,
                    PROVE_ABORT,
                    KEEP_DECISION,
                    HOLD_COMMITS_FOR_CUT,
                    DECISION_IS_SYNCED,
                    PRESUME_ABORT_IN_OWN_LINEAGE,
                    TAKE_PAGE_NUMBERS_AT_PREPARE,
                    READ_FROM_MAJORITY,
                    DECIDE_WHAT_WAS_FOUND,
                    PROMISE_OUTLIVES_PROCESS,
                    PURGE_RAISES_FLOOR,
                    REMEMBER_PURGED,
                    RAISE_AT_ALL_REPLICAS,
                    COPY_ONLY_CHOSEN,
                    NEW_ERA_BEFORE_FILL,
                    RESET_AFTER_GAP,
                    RESET_WHILE_SILENT,
                    INVALIDATE_AFTER_REPLY,
                    REPEAT_INVALIDATION,
                    WEED_WITH_ENOUGH,
                    AGREE_WHEN_WEEDED,
                    REFUSE_RESERVED_KEYS,
                    SEARCH_AFTER_WRITES,
                    WAIT_FOR_LEAVING_REPLICA,
                    END_BATCH_BEFORE_EPOCH,
                    REFUSE_PAGE_BEHIND_LOG,
                    PROVISIONAL_VOTE_NEEDS_ALL,
                    FILLED_NEEDS_ALL_VOTES -> 0;
        };
    }
}
