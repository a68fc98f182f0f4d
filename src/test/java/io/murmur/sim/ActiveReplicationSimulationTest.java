package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.testing.Full;
import io.murmur.testing.Tier;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Simulates active replication under faults. Every guarantee must hold for every seed, and switching off any
/// safeguard must break a guarantee.
///
/// Runs shift when the protocol changes. A seed that has found a bug therefore becomes a scripted test of the faulty
/// class, or a [PinnedSeed].
@Execution(ExecutionMode.CONCURRENT)
@Order(2)
class ActiveReplicationSimulationTest {

    /// Known seeds for the safeguards whose absence few seeds detect. The test tries these seeds first, which saves
    /// time as long as they still detect it.
    private static final Map<Safeguard, Long> LIKELY = Map.ofEntries(
            Map.entry(Safeguard.ADOPT_WHEN_COMPLETE, 399L),
            Map.entry(Safeguard.ORDER_AT_FIRST_REPLICA, 88L),
            Map.entry(Safeguard.DELTA_NEEDS_BASE, 71L),
            Map.entry(Safeguard.COUNTER_LEASE, 26L),
            Map.entry(Safeguard.FORWARD_REFUSED_WRITE, 199L),
            Map.entry(Safeguard.PURGE_NEEDS_ALL, 93L),
            Map.entry(Safeguard.READ_REPAIR, 40L),
            Map.entry(Safeguard.READ_DISPUTED_KEYS, 94L),
            Map.entry(Safeguard.MONOTONIC_SESSION_READS, 22L),
            Map.entry(Safeguard.REFUSE_SEEN_BEFORE, 4L),
            Map.entry(Safeguard.RELEASE_AFTER_HANDOFF, 41L),
            Map.entry(Safeguard.STOP_ON_OLD_COPY, 34L),
            Map.entry(Safeguard.SUBTRACT_SUPERSEDED_INCREMENTS, 12L),
            Map.entry(Safeguard.SUPERSEDE_ROUND, 11L),
            Map.entry(Safeguard.SUPERSEDE_SESSION_READS, 79L),
            Map.entry(Safeguard.NOTIFY_UNTIL_FETCHED, 90L),
            Map.entry(Safeguard.SKIP_UNREADABLE_EVENTS, 361L),
            Map.entry(Safeguard.DROP_PURGED_AFTER_LOSS, 109L));

    @Test
    void keepsGuaranteesUnderFaults() {
        LeaderlessSeeds.WITHOUT_MOVES.check();
    }

    @Test
    void runsSeedTheSameWayTwice() {
        for (long seed = 0; seed < Tier.choose(4, 20); seed++) {
            assertEquals(Simulation.run(seed, Safeguards.ALL), Simulation.run(seed, Safeguards.ALL), "seed " + seed);
        }
    }

    /// A `DEL` replaces an unfinished `SET`, whose replica has missed an earlier `DEL`.
    @Test
    void setReplacesAnOlderDeleteBesideALaterOne() {
        Simulation.Result result = Simulation.runWithPurgeBatches(1_012_210_431, Safeguards.ALL, false);

        assertEquals(List.of(), result.violations(), result::report);
    }

    /// A session reads an unfinished write with R = 1, and the only row that holds it then becomes corrupt.
    @Test
    void sessionContinuesWithoutAWriteWhoseOnlyCopyIsCorrupt() {
        Simulation.Result result = Simulation.runWithPurgeBatches(1_012_510_999, Safeguards.ALL, false);

        assertEquals(List.of(), result.violations(), result::report);
    }

    /// A paused node sends a message, so another one takes it for reachable and forwards a write to it.
    @Test
    void nodeThatIsHeardDuringItsPauseDoesNotCountAsAway() {
        Simulation.Result result = Simulation.runWithPurgeBatches(2_012_720_962, Safeguards.ALL, false);

        assertEquals(List.of(), result.violations(), result::report);
    }

    /// Only one run in several hundred needs this safeguard, so the test names a seed.
    @Test
    void needsSafeguardsOfElementChanges() {
        assertNeededWithoutOrderedAnswers(Safeguard.CONFIRM_REJECTION, 60);
    }

    /// Without the safeguard, a client's retry is executed a second time.
    @Test
    void recognisesRetriesOfOneOperation() {
        assertNeeded(Safeguard.REMEMBER_OPERATIONS, 48);
    }

    @Test
    void needsSafeguardsOfSessions() {
        assertNeeded(Safeguard.MONOTONIC_SESSION_READS, 22);
        assertNeeded(Safeguard.SUPERSEDE_SESSION_READS, 79);
    }

    private static void assertNeeded(Safeguard safeguard, long seed) {
        PinnedSeed.assertNeeds(
                safeguard,
                seed,
                (tried, safeguards) -> Simulation.run(tried, safeguards).violations());
    }

    /// Works like [#assertNeeded], but with `ORDER_AT_FIRST_REPLICA` switched off. Each node then executes the writes
    /// of its own clients, as happens on both sides of a network partition. With that safeguard on, concurrent
    /// writes meet at the first replica, which usually knows all elements.
    private static void assertNeededWithoutOrderedAnswers(Safeguard safeguard, long seed) {
        Safeguards withoutBoth = Safeguards.without(Safeguard.ORDER_AT_FIRST_REPLICA, safeguard);
        Safeguards unordered = Safeguards.without(Safeguard.ORDER_AT_FIRST_REPLICA);
        assertEquals(List.of(), Simulation.run(seed, unordered).violations());
        PinnedSeed.assertReaches(
                safeguard + " is needed",
                seed,
                tried -> breaksGuarantee(tried, withoutBoth) && !breaksGuarantee(tried, unordered));
    }

    private static boolean breaksGuarantee(long seed, Safeguards safeguards) {
        return !Simulation.run(seed, safeguards).violations().isEmpty();
    }

    @Full
    @ParameterizedTest
    @MethodSource("leaderlessSafeguards")
    void detectsDisabledSafeguard(Safeguard off) {
        int seeds = seedsToNotice(off);
        boolean caught = isNoticed(off, LIKELY.getOrDefault(off, 0L))
                || SeedPool.get(() -> LongStream.range(0, seeds).parallel().anyMatch(seed -> isNoticed(off, seed)));
        assertTrue(caught, "nobody noticed in " + seeds + " seeds that " + off + " was off");
    }

    private static Stream<Safeguard> leaderlessSafeguards() {
        return Stream.of(Safeguard.values()).filter(safeguard -> seedsToNotice(safeguard) > 0);
    }

    private static boolean isNoticed(Safeguard off, long seed) {
        return breaksGuarantee(seed, Safeguards.without(off));
    }

    /// Returns the number of seeds within which the missing safeguard must be detected.
    /// `src/main/java/io/murmur/machine/SAFEGUARDS.md` lists these numbers.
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
            case SUPERSEDE_ROUND -> 40;
            case SURVEY_BETWEEN_BATCHES, ADOPT_WHEN_COMPLETE, SKIP_UNREADABLE_EVENTS -> 2000;
            case RELEASE_AFTER_HANDOFF, PUSH_BEFORE_CLOSING_GAPS -> 1000;
            case PURGE_NEEDS_ALL, REFUSE_SEEN_BEFORE, DROP_PURGED_AFTER_LOSS -> 400;
            case LIST_FROM_ENOUGH, READ_DISPUTED_KEYS -> 400;
            case READ_REPAIR, MONOTONIC_SESSION_READS, SUPERSEDE_SESSION_READS -> 100;
            case DELTA_NEEDS_BASE -> 200;
            case NOTIFY_UNTIL_FETCHED -> 1000;
            case VOID_NEEDS_ENDED_WRITER -> 10;
            case ORDER_AT_FIRST_REPLICA -> 400;
            case NEW_INCARNATION_AFTER_LOSS, STOP_ON_OLD_COPY -> 200;
            case COUNTER_LEASE, FORWARD_REFUSED_WRITE, SUBTRACT_SUPERSEDED_INCREMENTS -> 400;
            // Other tests switch these safeguards off.
            case CONFIRM_START,
                    COPY_NEEDS_ALL_MEMBERS,
                    SILENCE_NEEDS_PROBES,
                    FOLLOW_OWN_WRITES,
                    KEEP_RECORDS_OF_DIRTY_ROWS,
                    LEAVE_RUN_ON_DIFFERENCE,
                    ADOPT_EVENT_OF_RUN,
                    SYNC_BEFORE_REBUILD_ENDS,
                    LOOK_UP_WHOLE_WRITES,
                    REPLAY_EVERY_DELETE,
                    VOTE_IS_SYNCED,
                    APPEND_IS_SYNCED,
                    COMMIT_OWN_TERM,
                    TRUNCATE_ONLY_ON_CONFLICT,
                    FOLLOW_AFTER_RESTART,
                    CONFIRM_READS,
                    ANSWER_AFTER_COMMIT,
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
                    PROPOSE_LATEST_ACCEPTED,
                    FILL_AFTER_MAJORITY,
                    FORMATION_NEEDS_ALL,
                    BLANK_DOES_NOT_VOTE_IN_FORMED,
                    FOUNDER_WAITS_FOR_MEMBERS,
                    FORMER_MEMBER_FORMS_NO_CLUSTER,
                    FORGET_OWN_EARLIER_EVENTS,
                    BOOTSTRAP_FROM_ENOUGH,
                    READ_AGAIN,
                    RETRY_CHECK_NEEDS_HISTORY,
                    REMEMBER_OPERATIONS,
                    REFUSE_FORWARD_AFTER_LOOKUP,
                    FORGET_OPERATIONS_AFTER_LOST_EVENT,
                    RESTORE_FROM_ENOUGH,
                    RESTORE_ALL_EVENTS,
                    FALLBACK_ACCEPTS_AGAIN,
                    CONFIRM_REJECTION,
                    COMBINE_HYPERLOGLOG_AFTER_QUORUM,
                    ADOPT_WHEN_STORED,
                    VOTES_OF_SAME_INCARNATIONS,
                    PURGE_VOTE_WITHOUT_GAPS,
                    PURGE_VOTE_IS_SYNCED,
                    DELETE_BEFORE_PURGE,
                    EVICT_ONLY_EXAMINED_OBJECT,
                    EVICT_AFTER_ASKING_REPLICAS,
                    EVICTION_HIDES_NO_NEWER_WRITE,
                    NEWEST_REPORT_WINS,
                    SUPERSEDE_OWN_OLD_REPORTS,
                    MERGE_USERS,
                    REVOCATION_BEATS_GRANT,
                    REPEATED_RIGHT_IS_NO_GRANT,
                    USER_CHANGE_AWAITS_MAJORITY,
                    SYNC_EVERY_SEGMENT,
                    STOP_AFTER_FAILURE,
                    WRITE_AGAIN_AT_START,
                    SKIP_LOST_RECORDS,
                    REFUSE_DAMAGED_END,
                    CHECK_LATER_RECORDS,
                    LIST_SEGMENTS_FIRST,
                    VOID_NEEDS_ALL,
                    VOID_NEEDS_NO_COPIES,
                    VOID_NEEDS_LATER_EVENTS,
                    RECOVER_FROM_ALL,
                    REFUSE_DECLARED_LOST,
                    ASK_BOTH_LISTS,
                    REFUSE_OTHER_EPOCH,
                    FILL_FROM_ENOUGH,
                    FILL_FROM_SCRATCH,
                    CLEAR_CLOCK_AFTER_HANDOFF,
                    FETCH_BEFORE_SWEEP_ADOPTS,
                    SWEEP_HEADS_LAST,
                    FORGET_BEFORE_JOINING,
                    COPY_OPERATIONS,
                    COMMIT_WHILE_MOVING,
                    BLANK_STEWARD_IS_SILENT,
                    RECOVERY_KEEPS_MEMBERS,
                    REPORT_RAFT_PROGRESS,
                    TOKEN_EXCEEDS_LAST,
                    TOKEN_FOLLOWS_TIME,
                    KEEP_TOKEN_FLOOR,
                    SWITCH_IN_OWN_PAUSE,
                    MOVE_HOLDS_COMMANDS,
                    MOVE_REPORTS_LOST_NAMES,
                    OUTVOTE_NEEDS_NEWEST_LOG,
                    REFUSE_STALE_TOKEN,
                    EVICTION_SPARES_LOCKS,
                    EVICT_EXAMINED_BALLOT,
                    CALL_NEEDS_LATEST_FUNCTIONS,
                    PROPOSER_READS_FUNCTIONS_VERSION,
                    REPAIR_NEEDS_ALL_REPORTS,
                    REPAIR_NEEDS_FRESH_REPORTS,
                    REPAIR_NEEDS_INTACT_MEMBERS,
                    REPAIR_SPARES_SOLE_COPIES,
                    REPAIR_NEEDS_SILENCE,
                    REPAIR_RESTARTS_TIMERS,
                    REPAIR_IGNORES_SECOND_PROCESS,
                    REPAIR_YIELDS_TO_PLANS,
                    REPAIR_KEEPS_ZONES_APART,
                    REPAIR_NEEDS_DISK_SPACE,
                    WITHDRAW_OUTDATED_REPAIR,
                    SETTLE_ABANDONED_REPAIR,
                    REPAIR_FITS_INTO_FRAME,
                    SET_ASIDE_ONLY_IF_LOST,
                    REFUSE_SUPERSEDED,
                    REMEMBER_WITHOUT_EFFECT,
                    NOTICE_SHRUNK_LOG,
                    RELEASE_IDLE_LOG,
                    RELEASE_AFTER_FLUSH,
                    CHECKPOINT_AFTER_SYNC,
                    DISCARD_OUTDATED_READ,
                    FLUSH_EXPIRED_KEYS,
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
                    APPEND_BEFORE_FEED_IS_READ,
                    FEED_HAS_TRANSACTION_TIME,
                    OVERWRITE_REPORTS_EXPIRY,
                    TRANSACTIONS_HOLD_COMPLETE_TIME,
                    KEEP_SUSPENDED_FEED,
                    REFUSE_LATE_PREPARE,
                    DECIDE_AT_HOME,
                    JOIN_FILES_OF_FOLLOWERS,
                    RESTORE_NEEDS_ONE_CLUSTER,
                    MOMENT_SELECTS_NAMESPACES,
                    JOIN_FLUSHES_OF_MASTERS,
                    FOLLOWER_READS_BACK,
                    FOLLOWER_REPAIRS_TARGET,
                    COPY_DURING_BACKUP,
                    PRUNE_IGNORES_FOLLOWER_BACKUPS,
                    RECORD_FOLLOWED_PERIODS,
                    PROVE_ABORT,
                    KEEP_DECISION,
                    HOLD_COMMITS_FOR_CUT,
                    DECISION_IS_SYNCED,
                    PRESUME_ABORT_IN_OWN_LINEAGE,
                    TAKE_PAGE_NUMBERS_AT_PREPARE,
                    READ_FROM_MAJORITY,
                    REACCEPT_FOUND_VALUE,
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
                    READ_BEFORE_EXECUTING,
                    RECORD_EFFECTS,
                    PIPELINE_KEEPS_KEYS,
                    KEEP_SCORE_CONDITIONS,
                    READ_UNDECLARED_KEYS,
                    REPLICATE_WHAT_WAS_READ,
                    EXECUTE_ONCE,
                    END_DEADLINE_AFTER_QUORUM,
                    DERIVE_EXPIRY,
                    KEEP_EXPIRED_VALUES,
                    READ_RENEWALS_BEFORE_CLEANUP,
                    EXPIRE_SPARES_EXPIRED,
                    NAME_EXPIRED_VALUES,
                    KEEP_PASSED_DEADLINE,
                    NEW_KEY_DROPS_DEADLINE,
                    LOST_VALUE_KEEPS_DEADLINE,
                    END_KEY_WITH_LAST_ELEMENT,
                    IDLE_REMOVAL_KEEPS_DEADLINE,
                    REPLACE_EXPIRED_ELEMENT,
                    MERGE_KEEPS_HIDDEN_VALUES,
                    END_WITH_LAST_VALUE,
                    COUNT_INHERITS_FIELD_EXPIRY,
                    PUSH_BEYOND_KNOWN_ENDS,
                    NEW_COUNT_AFTER_PASSED_EXPIRY,
                    REFUSE_HANDED_OFF_KEY,
                    PURGE_ASKS_FALLBACKS,
                    FALLBACK_KEEPS_PURGE_FLOOR,
                    RETRY_NEEDS_HELD_EVENT,
                    ROW_NEEDS_HEAD,
                    ROWS_NEED_BASE,
                    KEEP_DELETED_SUMS,
                    PURGE_ROWS_BEFORE_HEAD,
                    RELEASE_ROWS_BEFORE_HEAD,
                    DELETE_ELEMENTS_BEHIND_MISSING_ROWS,
                    END_ONLY_COMPLETE_COLLECTION,
                    AWAIT_WHOLE_WRITES,
                    HIDE_PARTIAL_WRITES,
                    REMOVAL_NEEDS_HEAD,
                    FETCH_DELETED_SUMS,
                    END_EMPTY_SPANS,
                    BIND_NOTE_TO_DEADLINES,
                    TAKE_ONLY_KNOWN_COUNTS,
                    CONFIRM_DELETED_SUMS,
                    HOLD_MOVED_SUMS,
                    HOLD_SUMS_AT_STAYING_REPLICA,
                    HAND_OVER_DELETED_SUMS,
                    NEW_COUNT_AFTER_DELETE,
                    PURGE_SPARES_COPY,
                    END_FREED_COPY,
                    CONVERT_WITH_ALL,
                    SYNC_CONVERSION_STEPS,
                    SHOW_ONLY_CURRENT_COPIES,
                    CHANGE_HIDDEN_COPIES,
                    CHANGE_NEEDS_SEALED_COPIES,
                    REFUSE_HISTORY_WITHOUT_COPIES,
                    RESTORE_DELETED_SUMS,
                    REFUSE_UNREPAIRABLE_WRITE,
                    SALVAGE_ACCOUNTS_FOR_GAPS,
                    KEEP_EXPIRY_OF_HELD_VALUE,
                    CONVERT_UNLINKED,
                    CLEANUP_ASKS_LINKED,
                    SPOOL_UNTIL_WHOLE,
                    SPOOL_ON_ALL_REPLICAS,
                    REBUILD_FENCES_OLD_DATA,
                    REBUILD_RENEWS_INCARNATION,
                    PURGE_ASKS_LINKED,
                    VOID_ASKS_LINKED,
                    VOTES_OF_SAME_LINKS,
                    LINK_NEEDS_COMPLETE_DATA,
                    OFFER_NEEDS_CLOCK,
                    REFUSE_REGION_THAT_WENT_BACK,
                    LINK_MESSAGES_SHOW_PROGRESS,
                    GATEWAY_NEEDS_LINK,
                    MOVE_WAITS_FOR_TARGET,
                    UNLINKED_NEVER_RETURNS,
                    COPY_BEFORE_SERVING,
                    SESSION_WAITS_FOR_LINK,
                    DROP_PURGED_WITH_QUORUM,
                    AGREE_AFTER_DROPPING_PURGED,
                    REFUSE_RESERVED_KEYS,
                    SEARCH_AFTER_WRITES,
                    SEARCH_ALL_REPLICAS,
                    WAIT_FOR_LEAVING_REPLICA,
                    END_BATCH_BEFORE_EPOCH,
                    REFUSE_PAGE_BEHIND_LOG,
                    SKIP_PATCH_BEHIND_SNAPSHOT,
                    WRONG_BASE_NEEDS_SNAPSHOT,
                    CHECK_ROWS_BEFORE_APPEND,
                    CHECK_UNAPPLIED_ROWS,
                    SNAPSHOT_KEEPS_OWN_COPY,
                    TIE_NEEDS_EQUAL_VOTES,
                    REPAIR_OUTVOTED_ROWS,
                    READ_AWAITS_SKIPPED_PATCH,
                    REMEMBER_WRONG_ROWS,
                    LOG_TRANSACTION_ROWS_WHOLE,
                    PROVISIONAL_VOTE_NEEDS_ALL,
                    FILLED_NEEDS_ALL_VOTES,
                    WITNESS_IS_VOTER,
                    WITNESS_HAS_SAME_TERM,
                    WITNESS_HAS_SAME_EPOCH,
                    WITNESS_MAKES_MAJORITY,
                    EARLY_REPLY_AFTER_LEADER_SYNC,
                    EARLY_REPLY_AFTER_FOLLOWER_SYNC,
                    EARLY_REPLY_IN_OWN_TERM,
                    NO_EARLY_REPLY_WITH_NOTICES,
                    LIST_AFTER_EARLY_REPLIES,
                    PAIR_HAS_SYNCED,
                    PAIR_HOLDS_SAME_STEP,
                    PAIR_IS_MAJORITY,
                    SAMPLE_PER_ATTEMPT,
                    OFFER_IS_FINAL,
                    LOCAL_READ_AWAITS_INDEX,
                    LOCAL_READ_RAISES_INDEX,
                    LOCAL_READ_FOLLOWS_EARLIER,
                    READ_RUN_FOLLOWS_EARLIER,
                    READ_RUN_PRECEDES_LATER,
                    FOLLOWER_RUN_CHECKS_LOG,
                    READ_INDEX_COVERS_EARLY_REPLIES,
                    EVICT_NEWEST_ROW_ONLY,
                    EVICTION_SPARES_TRANSACTIONS,
                    COUNT_STORED_DATABASES,
                    WRITE_FOLLOWS_LOCAL_READS,
                    UNKNOWN_INDEX_NEEDS_LEADER,
                    LOCAL_READ_AVOIDS_PREPARED,
                    LOCAL_READ_AVOIDS_EXPIRED,
                    LOCAL_READ_NEEDS_WHOLE_ROWS,
                    STALE_READ_PROVES_AGE,
                    STALE_READ_FOLLOWS_FORWARDED,
                    LOCAL_READ_FOLLOWS_LISTING,
                    READ_FOLLOWS_OTHER_GROUPS,
                    MERGE_OVERLAPPING_READS,
                    FINISH_STALLED_COMMITS,
                    REPAIR_SPACES_REPLACEMENTS,
                    BARRIER_COVERS_LOG -> 0;
        };
    }
}
