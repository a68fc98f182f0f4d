package io.murmur.machine;

/// A safety rule that a test can switch off, to prove that the checkers detect the resulting bug. Code that
/// implements a rule is guarded by [Safeguards#has].
///
/// Production code always runs with all rules. Each rule has a test that fails when the rule is switched off
/// (`src/main/java/io/murmur/machine/SAFEGUARDS.md`). "Protects" names the guarantees
/// (`src/docs/concepts/consistency.md`, "Guarantees") that would break without the rule. The terms are defined in
/// `src/docs/reference/glossary.md`.
public enum Safeguard {
    /// A write is acknowledged only after it is durable. Protects: durability.
    ANSWER_AFTER_SYNC,
    /// A record of the leaderless log is released only when RocksDB has all of its rows. Protects: durability.
    KEEP_RECORDS_OF_DIRTY_ROWS,
    /// After a crash, a row that the log puts and then deletes is deleted from RocksDB too. Protects: a deleted row
    /// never returns.
    REPLAY_EVERY_DELETE,
    /// The copy of a damaged database is used only if the replica can tell which rows it lacks. Protects: durability.
    SALVAGE_ACCOUNTS_FOR_GAPS,
    /// A replica takes the counters for dots from a range that it has durably leased in advance. After a restart it
    /// continues after that range, so a dot is never reused.
    COUNTER_LEASE,
    /// A node that may have lost data gets a new incarnation. Protects: identity.
    NEW_INCARNATION_AFTER_LOSS,
    /// A node stops if other nodes know a later state of its data directory, which means that it runs on an old
    /// copy. Protects: identity.
    STOP_ON_OLD_COPY,
    /// A merge drops a sibling that the other side lacks although its context covers it, because that sibling was
    /// superseded.
    MERGE_BY_CONTEXT,
    /// A replica merges a delta only if it has the state on which the delta is based. Otherwise it needs the whole
    /// object. Protects: quorum reads.
    DELTA_NEEDS_BASE,
    /// Operation ids are checked when a dot is created, and never when states are merged.
    MERGE_IGNORES_OPERATION_IDS,
    /// A write that replaces its key passes to the general route if a replica of its quorum knew more about the key.
    /// Protects: G3, G11.
    SUPERSEDE_ROUND,
    /// A key leaves its run if a replica reports another object. Protects: G3, G11.
    LEAVE_RUN_ON_DIFFERENCE,
    /// A write that leaves its run waits for the event that the run has requested, and does not request another.
    ADOPT_EVENT_OF_RUN,
    /// A single element is read from its row only if the replica has all rows of the writes that its head knows.
    LOOK_UP_WHOLE_WRITES,
    /// A change that removes a pending deadline takes the general route. Protects: G11.
    END_DEADLINE_AFTER_QUORUM,
    /// An addition does not copy the expiry time that its replica knows. Protects: G12.
    DERIVE_EXPIRY,
    /// An addition leaves expired values in place. Protects: G14.
    KEEP_EXPIRED_VALUES,
    /// Expired values are dropped only after a read that meets every write quorum. Protects: G14.
    READ_RENEWALS_BEFORE_CLEANUP,
    /// Expired values are dropped only from an object that has what all linked replicas had. Protects: G14 across
    /// regions.
    CLEANUP_ASKS_LINKED,
    /// An expiry event does not extend values that had expired, here or elsewhere. Protects: G14.
    EXPIRE_SPARES_EXPIRED,
    /// An expiry event names the expired values that are newer than a live one, instead of dropping them. Protects:
    /// G14.
    NAME_EXPIRED_VALUES,
    /// A delete or an expiry event keeps the last deadline that has passed. Protects: expired values do not come back.
    KEEP_PASSED_DEADLINE,
    /// An addition drops the deadlines of an earlier life of its key. Protects: a new key does not expire.
    NEW_KEY_DROPS_DEADLINE,

    /// An addition keeps a value that has lost under last-writer-wins, if its time is that of a sum. Protects: no
    /// acknowledged increment is lost, and an increment keeps the key's expiry time.
    LOST_VALUE_KEEPS_DEADLINE,
    /// The deadlines and hidden values of a collection end with its last element. Protects: G11.
    END_KEY_WITH_LAST_ELEMENT,
    /// A removal that finds nothing leaves the pending deadlines. Protects: unseen additions expire.
    IDLE_REMOVAL_KEEPS_DEADLINE,
    /// Setting or removing an element replaces its expired events too. Protects: a renewal does not undo that write.
    REPLACE_EXPIRED_ELEMENT,
    /// A merge that empties a large collection keeps its deadlines and the values of other types. Protects: G14.
    MERGE_KEEPS_HIDDEN_VALUES,
    /// A large hash ends with its last value, even an older concurrent one. Protects: G12.
    END_WITH_LAST_VALUE,
    /// A write that supersedes increments records their running total, so that a merge can subtract it. Protects:
    /// conflicts.
    SUBTRACT_SUPERSEDED_INCREMENTS,
    /// Additions to a HyperLogLog are combined only after enough replicas were asked which of them were deleted.
    /// Combined additions cannot be separated again. Protects: superseding writes, deletes stay deleted.
    COMBINE_HYPERLOGLOG_AFTER_QUORUM,
    /// Before a write is rejected because of the key's state on the local replica, that state is confirmed with a
    /// quorum of replicas.
    CONFIRM_REJECTION,
    /// If the replicas of a read differ, the read writes the merged value back before it replies.
    READ_REPAIR,
    /// If a read finds that one replica lacks another replica's value, it reads again unless the first replica
    /// accepts the value. Protects: quorum reads, deletes stay deleted.
    READ_AGAIN,
    /// A session never reads a state that is older than one that it has seen.
    MONOTONIC_SESSION_READS,
    /// A session's write supersedes all values of the key that the session has seen.
    SUPERSEDE_SESSION_READS,
    /// A page of keys is the union of the keys on R replicas. Protects: quorum reads.
    LIST_FROM_ENOUGH,
    /// If the replicas of a page disagree about a key, that key is read. Protects: quorum reads, deletes stay
    /// deleted.
    READ_DISPUTED_KEYS,
    /// A flush also deletes the keys that have expired, because a concurrent renewal could bring them back. Protects:
    /// deletes stay deleted.
    FLUSH_EXPIRED_KEYS,
    /// A delete is an event with its own dot.
    DELETE_HAS_DOT,
    /// Counters that were skipped because of a crash are recorded as void, which means that they belong to no
    /// event.
    VOID_AFTER_CRASH,
    /// A write is acknowledged only after it is durable on W replicas. Protects: durability, quorum reads.
    ANSWER_AFTER_W,
    /// A write is forwarded if the local replica cannot create its event, but enough other replicas can. Protects:
    /// availability.
    FORWARD_REFUSED_WRITE,
    /// Writes whose replies depend on their order are executed by the first reachable replica.
    ORDER_AT_FIRST_REPLICA,
    /// In a `passive` namespace, an operation follows the writes of its key that its node has recently acknowledged.
    /// Protects: a `DEL` removes the value that the same client has just set.
    FOLLOW_OWN_WRITES,
    /// After its start, a node's replicas serve only when another member has confirmed that no other process runs
    /// as the same node. Protects: identity.
    CONFIRM_START,

    /// A node that starts on a copy of its data directory needs the confirmation of every member, since a single
    /// member may be an old copy too. Protects: identity, durability.
    COPY_NEEDS_ALL_MEMBERS,
    /// A member's silence counts only while this node sends it heartbeats. Protects: identity, because a copy would
    /// pass for the restart of a member that is merely not watched.
    SILENCE_NEEDS_PROBES,
    /// A frame that is addressed to another node or incarnation is dropped. Protects: identity.
    CHECK_TARGET,
    /// A replica recognises the operation id of a retry before it creates a dot. Protects: at most once.
    REMEMBER_OPERATIONS,
    /// Only replicas that would remember an operation count as evidence that it was not executed before. Protects:
    /// at most once.
    RETRY_CHECK_NEEDS_HISTORY,
    /// A forwarded write skips the search for earlier attempts. A replica therefore rejects it if another attempt
    /// of the same write has already searched there. Protects: at most once.
    REFUSE_FORWARD_AFTER_LOOKUP,
    /// A replica with a new incarnation discards its knowledge of the events that its node created earlier.
    FORGET_OWN_EARLIER_EVENTS,
    /// A replica that lost data serves again only after it has synchronised with enough other replicas that every
    /// acknowledged write is on one of them.
    BOOTSTRAP_FROM_ENOUGH,
    /// A corrupt row is restored from enough other replicas that every acknowledged write is on one of them.
    /// Protects: quorum reads.
    RESTORE_FROM_ENOUGH,
    /// A corrupt row is restored only when the other replicas know every event that it held, as long as such an
    /// event may still be in flight. Protects: quorum reads.
    RESTORE_ALL_EVENTS,
    /// If a restored row has lost an event, the replica no longer claims to remember any earlier operation.
    /// Protects: at most once.
    FORGET_OPERATIONS_AFTER_LOST_EVENT,
    /// A fallback node drops the rows that it holds for unreachable replicas only when enough replicas have them.
    /// Protects: convergence.
    RELEASE_AFTER_HANDOFF,
    /// A fallback node tells the replicas that they lack none of its events only after they have received the
    /// events that are still live. Protects: convergence.
    PUSH_BEFORE_CLOSING_GAPS,
    /// A fallback node accepts events again that it has dropped after a handoff. Only the replicas decide which
    /// events must not return. Protects: availability.
    FALLBACK_ACCEPTS_AGAIN,

    /// A fallback node remembers the history of the keys on whose purge it has voted, and stores no late message from
    /// that history. Protects: deletes stay deleted.
    FALLBACK_KEEPS_PURGE_FLOOR,
    /// Nodes compare their replicas in the background, and fetch the data that they lack (anti-entropy). Protects:
    /// convergence.
    EXCHANGE,
    /// A replica is notified repeatedly of writes that were not sent to it, until it has fetched them. Protects:
    /// convergence.
    NOTIFY_UNTIL_FETCHED,
    /// A lane reports its clock only while all events that the clock covers are durable. Otherwise other replicas
    /// would treat an event that is not stored yet as superseded.
    SURVEY_BETWEEN_BATCHES,
    /// A replica adds a peer's dots to its own clock only after it has gone through the peer's whole clock.
    /// Otherwise it may lack the events that superseded them.
    ADOPT_WHEN_COMPLETE,
    /// A replica adds a peer's dots to its own clock only when it has stored everything that it has fetched.
    /// Otherwise an event that it failed to store would count as superseded.
    ADOPT_WHEN_STORED,
    /// An event whose row the peer could not read does not count as looked up.
    SKIP_UNREADABLE_EVENTS,
    /// A deleted key is purged only when every replica has voted for the purge. Protects: deletes stay deleted.
    PURGE_NEEDS_ALL,
    /// Purge votes count together only if all voters knew the same incarnations of all replicas. Protects: deletes
    /// stay deleted.
    VOTES_OF_SAME_INCARNATIONS,
    /// A replica votes for a purge only if its clock covers all earlier events without a gap. Protects: deletes
    /// stay deleted.
    PURGE_VOTE_WITHOUT_GAPS,
    /// A replica syncs the state for which it casts a purge vote, whatever the durability of the namespace.
    /// Protects: deletes stay deleted.
    PURGE_VOTE_IS_SYNCED,
    /// A replica rejects a value that it once applied and has since dropped, unless it requested the value after
    /// its last purge. Protects: deletes stay deleted.
    REFUSE_SEEN_BEFORE,
    /// A key with an expiry event is explicitly deleted before it is purged. Otherwise a value could outlive that
    /// event on a replica that receives both again, or the event could end later additions. Protects: deletes stay
    /// deleted.
    DELETE_BEFORE_PURGE,
    /// A lane evicts a key only if it still has the object that was examined. Protects: writes to a full cache.
    EVICT_ONLY_EXAMINED_OBJECT,
    /// A lane evicts a key only after other replicas have confirmed that they know no more of it. Protects:
    /// acknowledged writes that the lane has missed, such as a `PERSIST`.
    EVICT_AFTER_ASKING_REPLICAS,
    /// The delete of an eviction gets an earlier timestamp than the evicted value. Protects: writes to a full cache
    /// under last-writer-wins.
    EVICTION_HIDES_NO_NEWER_WRITE,
    /// After a recovery, each data directory that is being filled waits until it has the data of all remaining
    /// directories. Protects: quorum reads.
    RECOVER_FROM_ALL,
    /// A data directory that was declared lost is rejected if it turns up later. Protects: deletes stay deleted.
    REFUSE_DECLARED_LOST,
    /// A replica that lost data drops the keys that the other replicas have purged before it serves again.
    /// Protects: deletes stay deleted.
    DROP_PURGED_AFTER_LOSS,
    /// A node syncs the writes of its rebuild before it records that the rebuild has ended, whatever the durability of
    /// the namespace. Protects: deletes stay deleted.
    SYNC_BEFORE_REBUILD_ENDS,
    /// Events that no replica has are declared void only if their writer's incarnation has ended. Otherwise the new
    /// events of a live writer would be ignored. Protects: availability.
    VOID_NEEDS_ENDED_WRITER,
    /// Events are declared void only when every replica reports that it has none of them. Protects: quorum reads.
    VOID_NEEDS_ALL,
    /// Events are declared void only when their writer has no row with them left, and no fallback node holds rows
    /// for the replicas. Protects: quorum reads.
    VOID_NEEDS_NO_COPIES,
    /// Events are declared void only when every replica has all later events of their writer. Protects: sessions.
    VOID_NEEDS_LATER_EVENTS,
    /// A cluster is formed only when every configured node has durably voted for it. Protects: identity.
    FORMATION_NEEDS_ALL,
    /// A data directory does not help to form a second cluster after it has voted, or after it has seen a cluster
    /// that has another data directory under its name. Protects: identity.
    BLANK_DOES_NOT_VOTE_IN_FORMED,
    /// A node that could form a cluster by itself first waits for messages from a cluster that already has its
    /// name. It stops if such a message arrives later. Protects: identity.
    FOUNDER_WAITS_FOR_MEMBERS,

    /// A node that remembers a cluster with other members forms no cluster by itself, however long they are silent.
    /// Protects: identity.
    FORMER_MEMBER_FORMS_NO_CLUSTER,
    /// A gossip report about a node is adopted only if it is newer than the known report.
    NEWEST_REPORT_WINS,
    /// A node that receives a gossip report from one of its earlier processes continues with a higher version.
    /// Otherwise other nodes would ignore its new reports.
    SUPERSEDE_OWN_OLD_REPORTS,
    /// The users that another node sends are merged with the known users. Otherwise an old message would bring back
    /// a deleted user.
    MERGE_USERS,
    /// A grant to a user lifts only the revocations that its node knows. Otherwise a node that is cut off, or whose
    /// clock is ahead, would undo a revocation.
    REVOCATION_BEATS_GRANT,
    /// A command that resets a user and repeats one of its rights does not grant that right anew. Otherwise a script
    /// that applies an old definition on a node that is cut off would undo a revocation.
    REPEATED_RIGHT_IS_NO_GRANT,
    /// A change of a user is acknowledged only when a majority has stored it, if one is reachable. Otherwise it would
    /// be lost with one disk.
    USER_CHANGE_AWAITS_MAJORITY,
    /// A sync of the log covers every file that was written since the last sync. Protects: durability.
    SYNC_EVERY_SEGMENT,
    /// After a failed write or sync, the log accepts no more records, because a second sync may succeed although
    /// the data is gone. Protects: durability.
    STOP_AFTER_FAILURE,
    /// Replayed log records that may not be on disk yet are written again before they are used. Protects:
    /// durability.
    WRITE_AGAIN_AT_START,
    /// Old records after a gap that a power failure left in the log are not read when newer records fill the gap.
    SKIP_LOST_RECORDS,
    /// A corrupt record that was written completely is not mistaken for the end of the log. Protects: durability.
    REFUSE_DAMAGED_END,
    /// The log must not end before a position that a later record reports as synced. Protects: durability.
    CHECK_LATER_RECORDS,
    /// A log file is overwritten only after it has been removed from the list of segments. Protects: durability.
    LIST_SEGMENTS_FIRST,
    /// A Raft replica sends its vote only after the vote is on disk. Otherwise it could vote twice in a term.
    VOTE_IS_SYNCED,
    /// A follower acknowledges entries only after they are on disk.
    APPEND_IS_SYNCED,
    /// A leader commits only entries of its own term by counting replicas. Earlier entries are committed along with
    /// them.
    COMMIT_OWN_TERM,
    /// A follower truncates its log only where the leader has an entry of another term at the same index.
    TRUNCATE_ONLY_ON_CONFLICT,
    /// A restarted leader is a follower until it is elected again.
    FOLLOW_AFTER_RESTART,
    /// A leader replies to a read only after a majority has confirmed that it is still the leader.
    CONFIRM_READS,
    /// A Raft replica is a witness only if it is a voter. A replica that has lost its disk may have forgotten a vote.
    WITNESS_IS_VOTER,
    /// A witness counts only if it has the leader's term.
    WITNESS_HAS_SAME_TERM,
    /// A witness counts only if it has the leader's epoch.
    WITNESS_HAS_SAME_EPOCH,
    /// A witness counts only if it and the leader are a majority of every list of replicas.
    WITNESS_MAKES_MAJORITY,
    /// A leader sends an early reply only after it has synced the entry.
    EARLY_REPLY_AFTER_LEADER_SYNC,
    /// A follower delivers an early reply only after it has synced the entry.
    EARLY_REPLY_AFTER_FOLLOWER_SYNC,
    /// An early reply waits for an entry of the leader's own term, even if it depends only on inherited entries.
    EARLY_REPLY_IN_OWN_TERM,
    /// A write with published messages or keyspace events gets no early reply. Otherwise the messages could be lost
    /// with the leader, or be overtaken by those of the client's next command.
    NO_EARLY_REPLY_WITH_NOTICES,
    /// An operation that reads only committed rows waits for the entries whose early replies were sent before it.
    LIST_AFTER_EARLY_REPLIES,
    /// A leader replies to a command only after all changes that the command has seen are committed.
    ANSWER_AFTER_COMMIT,
    /// The log contains the replies to commands that may be retried, so that they are executed only once.
    REMEMBER_RESULTS,
    /// A command is executed only after the previous command on its connection.
    KEEP_ORDER_OF_CONNECTION,
    /// When a command changes data, the replies to the earlier commands on its connection are logged with it.
    LOG_EARLIER_ANSWERS,
    /// A leader executes a command only once in its term. A retry gets the same reply.
    RUN_ONCE_PER_TERM,
    /// A command that follows a resent command on its connection is logged, so that the resent command cannot be
    /// executed after it.
    LOG_BEHIND_RESENT,
    /// After a timeout, the node's next commands are logged, so that the abandoned command cannot be executed after
    /// them.
    FENCE_AFTER_TIMEOUT,
    /// A replica whose disk may have lost a vote does not vote until it has fetched all rows.
    BLANK_REPLICA_GIVES_NO_VOTE,
    /// Such a replica gets the rows only when a majority without it holds an entry that was appended after its
    /// request.
    FILL_AFTER_MAJORITY,
    /// After a replay, no entry of an earlier term follows the position of the stored rows. Otherwise the replica
    /// could vote for a candidate that lacks some of them.
    REPLAY_NO_OLDER_TERM,
    /// A blocking command times out only between two attempts. Otherwise an element could be removed for a client
    /// that got nil.
    END_WAIT_BETWEEN_ATTEMPTS,
    /// A node notifies its subscribers only once of an entry that two leaders announce.
    ANNOUNCE_ONCE,
    /// An acceptor rejects ballots below the ballot that it has promised.
    KEEP_PROMISE,
    /// A proposer adopts the latest value that any acceptor in its majority has accepted.
    PROPOSE_LATEST_ACCEPTED,

    /// In the joint stage of a move, an operation needs a quorum of both the old and the new replica list.
    ASK_BOTH_LISTS,

    /// A replica rejects a request whose epoch differs from its own.
    REFUSE_OTHER_EPOCH,

    /// In the joint stage, a joining replica catches up with N - min(W, R) + 1 of the old replicas.
    FILL_FROM_ENOUGH,

    /// A joining replica fetches all rows, even if its clock still covers events from an earlier time as a replica.
    FILL_FROM_SCRATCH,

    /// A new incarnation clears a clock that covers handed-off rows, even if the node is a replica by now. Protects:
    /// acknowledged writes survive.
    CLEAR_CLOCK_AFTER_HANDOFF,

    /// A replica that has joined does not claim that operations from before its join have taken effect.
    FORGET_BEFORE_JOINING,

    /// A replica that is filled learns from its sources which operations may have been executed, not from its clock.
    COPY_OPERATIONS,

    /// A joining Raft replica has caught up only when it has an entry that was committed in the current stage of
    /// its move.
    COMMIT_WHILE_MOVING,

    /// Heartbeats count the records of the Raft log as progress, so that other nodes notice a disk that was rolled
    /// back.
    REPORT_RAFT_PROGRESS,

    /// A leader notifies a follower whose log is shorter than the follower has acknowledged, and that follower
    /// stops.
    NOTICE_SHRUNK_LOG,

    /// An idle Raft group does not keep the node's log from being released.
    RELEASE_IDLE_LOG,

    /// The log is released only after the flush of the rows has ended, not when it begins.
    RELEASE_AFTER_FLUSH,
    /// A checkpoint is written only when the log records that it covers are on disk. Otherwise a power failure would
    /// leave rows that are ahead of the log.
    CHECKPOINT_AFTER_SYNC,

    /// A row that was read in the background is not cached if its key has changed since the read began.
    DISCARD_OUTDATED_READ,

    /// A steward whose disk may have lost a promise makes no promises until the other stewards have decided an
    /// epoch for it.
    BLANK_STEWARD_IS_SILENT,

    /// After a recovery, a node ignores an epoch from before that recovery if it lacks a current member. Until the
    /// recovery's first epoch, it does so if the epoch lacks a survivor and the sender is no survivor.
    RECOVERY_KEEPS_MEMBERS,

    /// Only a current replica tells other replicas which events they lack. The clock of a former replica covers
    /// rows that it has dropped.
    FETCH_FROM_REPLICAS,

    /// A sweep over the keys fetches each object with an unknown event before it adopts the peer's clock.
    FETCH_BEFORE_SWEEP_ADOPTS,

    /// A sweep fetches the heads of large collections again after their rows, which a delete may have freed.
    SWEEP_HEADS_LAST,

    /// A replica that was filled in a recovery needs the votes of all remaining replicas, until it has the leader's
    /// whole log.
    FILLED_NEEDS_ALL_VOTES,
    /// A candidate counts the vote of a replica that is being filled in a recovery only together with the votes of
    /// all remaining replicas. Otherwise an empty replica could elect a leader that lacks committed entries.
    /// Protects: durability.
    PROVISIONAL_VOTE_NEEDS_ALL,

    /// A replica that lost data is complete only if it has asked as many replicas for purged keys as were required
    /// at that time. That number falls when N or a quorum changes. Protects: deletes stay deleted.
    DROP_PURGED_WITH_QUORUM,

    /// A replica that lost data treats a comparison of keys as agreement only after it has dropped the keys that
    /// the peer has purged. Keys that are written during the comparison would otherwise pass as equal. Protects:
    /// deletes stay deleted.
    AGREE_AFTER_DROPPING_PURGED,

    /// A fencing token exceeds the last token of its group, regardless of the clock. Protects: no token is issued
    /// twice.
    TOKEN_EXCEEDS_LAST,

    /// A fencing token is at least the current time in microseconds. Protects: tokens grow even after the counter
    /// was lost.
    TOKEN_FOLLOWS_TIME,

    /// A plan that gives keys to other groups records their highest fencing token, which all later tokens exceed.
    /// Protects: tokens grow across a change of protocol, regardless of the clock.
    KEEP_TOKEN_FLOOR,

    /// A move of keys switches only in the pause in which its last changes were copied.
    SWITCH_IN_OWN_PAUSE,

    /// A node starts no command on a moving namespace during the pause.
    MOVE_HOLDS_COMMANDS,

    /// A node that has no room for the name of a changed key makes the move begin again.
    MOVE_REPORTS_LOST_NAMES,

    /// A restore raises the token counter on all replicas of a Paxos group. Protects: no proposer issues a lower
    /// token later.
    RAISE_AT_ALL_REPLICAS,

    /// A key rejects a fenced command whose token is below a token that it has seen. Protects: no stale write is
    /// accepted.
    REFUSE_STALE_TOKEN,
    /// A size limit never evicts a key of `KV.LOCK`. Protects: mutual exclusion.
    EVICTION_SPARES_LOCKS,

    /// An operation is rejected if its id has already been used with a higher sequence number. Protects: a retry
    /// takes effect once.
    REFUSE_SUPERSEDED,

    /// The reply of a sequenced operation is stored even if the operation has failed or changed nothing. Otherwise
    /// a delayed copy could succeed. Protects: a rejected operation is not executed.
    REMEMBER_WITHOUT_EFFECT,

    /// A leaderless replica creates no event for a key whose namespace is being added, changes its protocol, or has
    /// a leader. The change would hide such a late write. Protects: acknowledged writes are kept.
    REFUSE_RESERVED_KEYS,

    /// A leader lists no keys while a write to a reserved key is uncommitted. The search for such keys would miss
    /// that write. Protects: acknowledged writes are kept.
    SEARCH_AFTER_WRITES,

    /// A namespace counts as empty only if every replica confirms it. A hint may have reached only some replicas, and
    /// others may have lost rows. Protects: acknowledged writes are kept.
    SEARCH_ALL_REPLICAS,

    /// A session does not continue without a write that it has seen, as long as a former replica may still hand
    /// that write over.
    WAIT_FOR_LEAVING_REPLICA,

    /// A leader appends its open batch before the entry of a new epoch, because the batch's replies assume the next
    /// log index.
    END_BATCH_BEFORE_EPOCH,

    /// A replica that has requested a further page of rows rejects the page once its log has advanced, because the
    /// page may be older than the log.
    REFUSE_PAGE_BEHIND_LOG,

    /// A replica skips a patch that a row from an unfinished snapshot transfer already includes. Protects: a majority
    /// of intact disks can elect a leader.
    SKIP_PATCH_BEHIND_SNAPSHOT,

    /// A replica whose row does not fit a patch applies no further entries, and fetches a snapshot.
    WRONG_BASE_NEEDS_SNAPSHOT,

    /// A follower appends no uncommitted entry that is based on other rows than its own. Protects: a leader's wrong row
    /// does not replace the acknowledged value on the other replicas.
    CHECK_ROWS_BEFORE_APPEND,

    /// A follower also checks an entry against rows that it has only in its log. Protects: a leader cannot commit a
    /// refused entry by restarting.
    CHECK_UNAPPLIED_ROWS,

    /// A snapshot does not replace a row that its receiver already has from the same log entry. Protects: a leader
    /// cannot take the majority from the right version of a row.
    SNAPSHOT_KEEPS_OWN_COPY,

    /// A leader wins a tie only if a majority has answered, and no other version of a row has more replicas than its
    /// own. Protects: followers that agree never give way to the leader alone.
    TIE_NEEDS_EQUAL_VOTES,

    /// A replica whose rows a regular comparison has outvoted replaces them, even if it leads.
    REPAIR_OUTVOTED_ROWS,

    /// A new leader's reply depends on the inherited entry that wrote a row, even if the leader has skipped that
    /// entry's patch. Protects: the reads of a local session never go back.
    READ_AWAITS_SKIPPED_PATCH,

    /// A checkpoint records that its rows are wrong, so that a restart during their repair does not make them usable.
    REMEMBER_WRONG_ROWS,

    /// The survivors of a loss outvote a replica only if one of them has its whole log. Protects: `murmur recover`
    /// discards no write unless the operator has chosen that.
    OUTVOTE_NEEDS_NEWEST_LOG,

    /// The rows of transactions are never logged as patches, which a new leader might skip. Protects: the locks of
    /// prepared transactions.
    LOG_TRANSACTION_ROWS_WHOLE,

    /// A command that changes a locked key waits, even if it has not read the key. Protects: serializability.
    WRITE_WAITS_FOR_LOCK,

    /// A command that reads a key of a prepared transaction waits, because the writer may already have its reply.
    /// Protects: real-time order.
    READ_WAITS_FOR_PREPARED,

    /// A listing of keys waits for the prepared transactions that add or remove keys. Protects: real-time order.
    LIST_WAITS_FOR_PREPARED,

    /// A transaction also locks the keys that it only reads. Protects: serializability.
    LOCK_READ_KEYS,

    /// A transaction that reads without locks checks that no key has changed since it began. Protects:
    /// serializability.
    VALIDATE_READS,

    /// The check of [#VALIDATE_READS] includes the keys that a script or `SORT` reads without naming them.
    /// Protects: serializability.
    VALIDATE_UNDECLARED_READS,

    /// All groups use the same timestamp for a transaction. Protects: keys expire in order within a transaction.
    ONE_TRANSACTION_TIME,

    /// A group advances its time to the timestamp of a transaction. Protects: keys expire in order from one
    /// transaction to the next.
    ADOPT_TRANSACTION_TIME,

    /// A script that uses a key of another group aborts its whole transaction. Protects: atomicity.
    ABORT_FOR_FOREIGN_KEY,

    /// The version of an absent key is a committed log index, which no later leader reuses. Protects: `WATCH`.
    WATCH_COMMITTED_INDEX,

    /// During a flush, a command deletes an old key instead of reading it. Protects: no old data survives a flush.
    FLUSH_HIDES_OLD_KEYS,

    /// No transaction across groups is open while a flush marks the old keys. Protects: no old data survives a
    /// flush across groups.
    FLUSH_HOLDS_TRANSACTIONS,

    /// A participant that has reported a transaction as not prepared never prepares it later. Protects: atomicity.
    REFUSE_LATE_PREPARE,

    /// A node finishes another node's transaction only according to the decision of the home group, which is the
    /// group that logs the decision. Without this rule the node decides by a timeout, as in Skeen's three-phase
    /// commit. Protects: atomicity.
    DECIDE_AT_HOME,

    /// A two-phase coordinator that has proposed an abort reports the abort only if that step has dropped the
    /// transaction. A home group that does not have the transaction may have forgotten an operator's commit.
    /// Protects: a rejected command has no effect.
    PROVE_ABORT,

    /// The home group keeps a decision until all participants have applied it. Protects: atomicity.
    KEEP_DECISION,

    /// No group applies a commit between the two rounds of a backup's consistent cut. Protects: backups contain
    /// whole transactions.
    HOLD_COMMITS_FOR_CUT,

    /// The coordinator of a two-phase commit replies only when the decision is on its disk. Protects: durability.
    DECISION_IS_SYNCED,

    /// A coordinator presumes an abort only if it has lost no data since it began the transaction. Protects:
    /// durability.
    PRESUME_ABORT_IN_OWN_LINEAGE,

    /// A transaction allocates the page numbers of collections when it prepares, not when it commits. Protects:
    /// collections stay intact.
    TAKE_PAGE_NUMBERS_AT_PREPARE,
    /// A Paxos read replies only when a majority holds the same ballot. Protects: linearizability.
    READ_FROM_MAJORITY,
    /// If a proposer's prepare finds an accepted value, the proposer gets that value accepted again before it
    /// replies. Protects: linearizability.
    REACCEPT_FOUND_VALUE,
    /// After a restart, an acceptor rejects all ballots that it may have promised. Protects: durability.
    PROMISE_OUTLIVES_PROCESS,
    /// An acceptor that has purged a register rejects all ballots up to the register's last ballot. Protects:
    /// deletes stay deleted.
    PURGE_RAISES_FLOOR,
    /// A group keeps the command numbers and the fencing token of a purged register. Protects: at most once.
    REMEMBER_PURGED,
    /// A replica copies a register only if a majority holds it. Protects: linearizability.
    COPY_ONLY_CHOSEN,
    /// Before a replica is filled, a majority must reject all earlier ballots, because that replica may have lost
    /// promises. Protects: durability.
    NEW_ERA_BEFORE_FILL,
    /// A Paxos shortcut counts an acceptance only when it is on disk, at both nodes. Protects: durability.
    PAIR_HAS_SYNCED,
    /// A Paxos shortcut requires equal ballots at both nodes, including the step. Protects: linearizability.
    PAIR_HOLDS_SAME_STEP,
    /// A Paxos shortcut requires that its two nodes are a majority of each list of replicas. Protects:
    /// linearizability.
    PAIR_IS_MAJORITY,
    /// The ballot that a caller's node has sampled confirms only the attempt for which it was taken. Protects:
    /// linearizability.
    SAMPLE_PER_ATTEMPT,
    /// A Paxos proposer does not execute an attempt again once it has offered the reply. Protects: linearizability.
    OFFER_IS_FINAL,
    /// A Paxos proposer evicts a key only if its register still has the ballot that was examined. Protects: an
    /// eviction deletes no newer version.
    EVICT_EXAMINED_BALLOT,
    /// A replica answers a session's read only when it has applied the session's index. Protects: sessions.
    LOCAL_READ_AWAITS_INDEX,
    /// A local read raises its session's index to the replica's applied index. Protects: sessions.
    LOCAL_READ_RAISES_INDEX,
    /// A session's read waits for the earlier requests of the session that are at the leader. Protects: sessions.
    LOCAL_READ_FOLLOWS_EARLIER,
    /// Reads form no run while an earlier command of their connection can still take effect. Protects: the order of a
    /// connection.
    READ_RUN_FOLLOWS_EARLIER,
    /// A run of reads is dissolved before a later command of its connection is sent. Protects: the order of a
    /// connection.
    READ_RUN_PRECEDES_LATER,
    /// A follower delivers the replies of a run only if no entry up to the leader's read index changes their keys.
    /// Protects: linearizability.
    FOLLOWER_RUN_CHECKS_LOG,
    /// A read index includes the entries that early replies have named. Protects: linearizability.
    READ_INDEX_COVERS_EARLY_REPLIES,
    /// A linearizable read waits for the earlier reads of its connection, unless one Raft group orders them all.
    /// Protects: the order of a connection.
    READ_FOLLOWS_OTHER_GROUPS,
    /// A leaderless read is merged with the earlier reads of its connection and key that it overlaps. Protects:
    /// monotonic reads.
    MERGE_OVERLAPPING_READS,
    /// After a command that lists or counts keys, a local session's next read of each group goes to the leader.
    /// Protects: sessions.
    LOCAL_READ_FOLLOWS_LISTING,
    /// A stale read is not older than an earlier stale read of its connection that the leader has answered. Protects:
    /// the order of a connection.
    STALE_READ_FOLLOWS_FORWARDED,
    /// A follower asks for a leader if some replica may not know of the last commit. Protects: local reads catch up.
    FINISH_STALLED_COMMITS,
    /// A Raft leader does not evict a key that an uncommitted entry changes. Protects: only the examined version is
    /// evicted.
    EVICT_NEWEST_ROW_ONLY,
    /// A Raft leader does not evict a key that a transaction has locked. Protects: atomic transactions.
    EVICTION_SPARES_TRANSACTIONS,
    /// A Raft leader counts the databases that the stored sizes name, even if its epoch has no limit for them.
    /// Protects: exact sizes.
    COUNT_STORED_DATABASES,
    /// A node runs no function while its libraries are older than the group's version. Protects: a call sees every
    /// acknowledged change of the functions.
    CALL_NEEDS_LATEST_FUNCTIONS,
    /// A Paxos proposer reads the group's version of the functions from a majority before each call. Protects: a call
    /// sees every acknowledged change of the functions.
    PROPOSER_READS_FUNCTIONS_VERSION,
    /// Self-repair needs a report from every other member that holds data. Protects: durability.
    REPAIR_NEEDS_ALL_REPORTS,
    /// A report counts for self-repair only in its epoch, and only for seconds. Protects: durability.
    REPAIR_NEEDS_FRESH_REPORTS,
    /// Self-repair waits while another member lacks data or has corrupt rows. Protects: durability.
    REPAIR_NEEDS_INTACT_MEMBERS,
    /// Self-repair waits if a namespace that is not expendable has writes with W = 1. Protects: durability.
    REPAIR_SPARES_SOLE_COPIES,
    /// No member may have heard the missing member during the whole wait. Protects: a running node keeps its data.
    REPAIR_NEEDS_SILENCE,
    /// Silence does not count while a node is stalled, reaches no majority, or self-repair is paused. Protects: a
    /// running node keeps its data.
    REPAIR_RESTARTS_TIMERS,
    /// An empty node that ran beside the member of its name never replaces it. Protects: identity.
    REPAIR_IGNORES_SECOND_PROCESS,
    /// Self-repair waits for a draft, for an operator's plan, and for the repair of another node. Protects: durability.
    REPAIR_YIELDS_TO_PLANS,
    /// Self-repair does not spread replicas over fewer zones. Protects: availability.
    REPAIR_KEEPS_ZONES_APART,
    /// Self-repair gives no replicas to a node whose disk may be too small. Protects: availability.
    REPAIR_NEEDS_DISK_SPACE,
    /// A proposer withdraws a repair whose reports no longer hold. Protects: durability.
    WITHDRAW_OUTDATED_REPAIR,
    /// A steward whose promise stays undecided proposes an empty epoch, so that no old repair is chosen later.
    /// Protects: durability.
    SETTLE_ABANDONED_REPAIR,
    /// Self-repair waits before the list of lost nodes makes an epoch larger than a frame. Protects: availability.
    REPAIR_FITS_INTO_FRAME,
    /// Self-repair replaces no member soon after the repair of another, because their volumes may only be unmounted.
    /// Protects: durability.
    REPAIR_SPACES_REPLACEMENTS,
    /// A node sets a data directory aside only if it is its own, and its stored epoch lists it as lost. Protects:
    /// durability.
    SET_ASIDE_ONLY_IF_LOST,
    /// A write does not overtake the waiting local reads of its connection. Protects: the order of a connection.
    WRITE_FOLLOWS_LOCAL_READS,
    /// After a request whose log index is not known, a session's next read goes to the leader. Protects: sessions.
    UNKNOWN_INDEX_NEEDS_LEADER,
    /// The leader answers a session's or a bounded read of a key with a prepared change. Protects: sessions.
    LOCAL_READ_AVOIDS_PREPARED,
    /// The leader answers a session's or a bounded read of a key that seems to have expired. Protects: sessions.
    LOCAL_READ_AVOIDS_EXPIRED,
    /// A replica whose rows may contain a part of a snapshot answers no reads. Protects: sessions.
    LOCAL_READ_NEEDS_WHOLE_ROWS,
    /// A replica answers a read with a bound only if a recent barrier proves its age. Protects: bounded staleness.
    STALE_READ_PROVES_AGE,
    /// A barrier's index includes the leader's whole log, not only the commits that the leader knows of. Protects:
    /// sessions, bounded staleness.
    BARRIER_COVERS_LOG,
    /// A node invalidates all keys that its clients cache when it has missed a change. Protects: bounded staleness.
    RESET_AFTER_GAP,
    /// A node invalidates all keys that its clients cache once a second while a member does not reply. Protects:
    /// bounded staleness.
    RESET_WHILE_SILENT,
    /// A key that changes during a read is invalidated after the reply. Protects: bounded staleness.
    INVALIDATE_AFTER_REPLY,
    /// A client that might store a reply after its invalidation gets the invalidation twice. Protects: bounded
    /// staleness.
    REPEAT_INVALIDATION,
    /// The first replica merges the keys of a read quorum before it executes a command. Protects: a command sees all
    /// acknowledged writes.
    READ_BEFORE_EXECUTING,
    /// The effects of a command are replicated as increments and changes of elements, not as the key's new value.
    /// Protects: no lost increments or elements.
    RECORD_EFFECTS,
    /// Pipelined removals that would empty a collection are not executed as a program. Protects: a concurrent `SET`,
    /// which the engine's deletion would hide under `last-writer`.
    PIPELINE_KEEPS_KEYS,
    /// The score of a `ZADD GT` or `ZADD LT` keeps its condition. Protects: a concurrent worse score does not win.
    KEEP_SCORE_CONDITIONS,
    /// A script takes effect only if its undeclared keys are as new as on a read quorum. Protects: a script sees all
    /// acknowledged writes.
    READ_UNDECLARED_KEYS,
    /// A key that a command has only read is replicated before the reply, unless a read quorum already holds it.
    /// Protects: monotonic reads.
    REPLICATE_WHAT_WAS_READ,
    /// A command that was executed continues in a new epoch with its effects, and is not executed again. Protects: no
    /// doubled increments.
    EXECUTE_ONCE,

    /// An increment of a hash field stores the field's expiry time. Protects: expired fields do not come back.
    COUNT_INHERITS_FIELD_EXPIRY,
    /// A pushed element gets a position beyond those that its replica holds. Protects: pushes keep their order although
    /// clocks differ.
    PUSH_BEYOND_KNOWN_ENDS,
    /// An increment does not continue a count that only a concurrent expiry keeps alive. Protects: no increment ends
    /// with an expiry time that had passed before it.
    NEW_COUNT_AFTER_PASSED_EXPIRY,
    /// A fallback node changes a key whose earlier events it may have handed off only under a new writer id.
    /// Protects: durability.
    REFUSE_HANDED_OFF_KEY,
    /// A key of a sloppy namespace is purged only when no fallback node holds it. Protects: deletes stay
    /// deleted.
    PURGE_ASKS_FALLBACKS,
    /// A retry is not acknowledged if only a fallback node remembers the write and no longer holds it. Protects:
    /// conflicts.
    RETRY_NEEDS_HELD_EVENT,
    /// A replica refuses an element row that its head does not cover. Protects: G7, and no overwritten element
    /// vanishes.
    ROW_NEEDS_HEAD,
    /// A replica counts the events of a delta of rows as complete only if it has those before them. Protects: G2.
    ROWS_NEED_BASE,
    /// The row of a deleted counter keeps its sums. Protects: a concurrent increment brings back no deleted ones.
    KEEP_DELETED_SUMS,
    /// A head is not purged before the rows that it has deleted. Protects: G6.
    PURGE_ROWS_BEFORE_HEAD,
    /// A node that hands off a large collection drops its head last. Protects: deletes stay deleted.
    RELEASE_ROWS_BEFORE_HEAD,
    /// A delete that spares the rows that have not arrived still removes the elements in the head. Protects: a delete
    /// removes what its transaction has read.
    DELETE_ELEMENTS_BEHIND_MISSING_ROWS,
    /// A collection without elements ends only on a replica that has all its rows. Protects: G4.
    END_ONLY_COMPLETE_COLLECTION,
    /// A span whose rows have no values left is removed if it would outlast other values. Protects: G12.
    END_EMPTY_SPANS,
    /// A note on the end of a collection that leaves out expired rows is ignored once the key's deadlines change,
    /// because these rows may be alive again. Protects: G12 and G14.
    BIND_NOTE_TO_DEADLINES,
    /// A write is refused if repair could not copy its object. Protects: replicas converge.
    REFUSE_UNREPAIRABLE_WRITE,
    /// A command first fetches the rows of writes that have arrived in part. Protects: a write is seen whole.
    AWAIT_WHOLE_WRITES,
    /// A replica hides a write of which it has only a part, or refuses the command. Protects: a write is seen whole.
    HIDE_PARTIAL_WRITES,
    /// A replica refuses the row of a removal that its head does not cover. Protects: a write is seen whole.
    REMOVAL_NEEDS_HEAD,
    /// A count that a delete has cut is read from a quorum first. Protects: deleted increments do not count.
    FETCH_DELETED_SUMS,
    /// A count that lacks its deleted sum is taken only after all replicas were asked for it. Protects: G13.
    TAKE_ONLY_KNOWN_COUNTS,
    /// A deleted sum may be outdated until a replica has confirmed it for the latest delete. Protects: G13.
    CONFIRM_DELETED_SUMS,
    /// A replica keeps the sums that a `RENAME` has read until its delete arrives. Protects: G13.
    HOLD_MOVED_SUMS,
    /// A replica that is about to leave its partition forwards the reads of a `RENAME`. Protects: G13.
    HOLD_SUMS_AT_STAYING_REPLICA,

    /// A leaving replica sends its deleted sums to the others before it drops them. Until then, no command removes a
    /// count that lacks such a sum. Protects: counts are conserved (G13).
    HAND_OVER_DELETED_SUMS,
    /// A writer does not continue a count that a delete has cut. Protects: later increments count.
    NEW_COUNT_AFTER_DELETE,
    /// The hidden rows of a copy cause no purge of its target. Protects: the target is whole, old or new.
    PURGE_SPARES_COPY,
    /// A copy does not continue once some of its rows are freed. Protects: the target is whole, old or new.
    END_FREED_COPY,
    /// Each step of a conversion reads and writes all replicas. Protects: a removed element does not return.
    CONVERT_WITH_ALL,
    /// Replicas sync each step of a conversion, even with `durability = os`. Protects: a removed element does not
    /// return.
    SYNC_CONVERSION_STEPS,
    /// A conversion drops the copies whose originals have changed. Protects: no write is undone.
    SHOW_ONLY_CURRENT_COPIES,
    /// A change of an element also changes its hidden copy. Protects: a removed element does not return.
    CHANGE_HIDDEN_COPIES,
    /// A node that lacks sealed copies does not change elements. Protects: a removed element does not return.
    CHANGE_NEEDS_SEALED_COPIES,
    /// A delete whose history lacks sealed copies is refused. Protects: G13.
    REFUSE_HISTORY_WITHOUT_COPIES,
    /// A damaged row of a deleted counter gets its sums back from the index. Protects: deleted increments do not count.
    RESTORE_DELETED_SUMS,
    /// An expiry of a value that the replica holds never counts as purged. Protects: expired values stay gone.
    KEEP_EXPIRY_OF_HELD_VALUE,
    /// The replicas of all linked clusters vote on a purge. Protects: G7.
    PURGE_ASKS_LINKED,
    /// The replicas of all linked clusters vote on void events. Protects: G1 and G6.
    VOID_ASKS_LINKED,
    /// All votes must name the same linked clusters. Protects: G7.
    VOTES_OF_SAME_LINKS,
    /// A replica that lacks data fetches nothing over a link. Protects: G7.
    LINK_NEEDS_COMPLETE_DATA,
    /// A page that arrives with an announcement completes a partition only if the replica has the events that the
    /// sender has assumed. Protects: G2 in a session that moves.
    OFFER_NEEDS_CLOCK,
    /// No data crosses a link whose other region has lost writes that it had sent or confirmed. Protects: G7.
    REFUSE_REGION_THAT_WENT_BACK,
    /// Each message of a link shows its sender's progress, which may be ahead of its last heartbeat. Protects: G7.
    LINK_MESSAGES_SHOW_PROGRESS,
    /// A replica whose link is broken is no gateway. Protects: the other replicas' writes still cross.
    GATEWAY_NEEDS_LINK,
    /// A cluster that was unlinked or recovered is not linked again. Protects: G7.
    UNLINKED_NEVER_RETURNS,
    /// A new region refuses commands until it has copied the data. Protects: clients do not miss old keys.
    COPY_BEFORE_SERVING,
    /// A session from another region begins when a majority has its events. Protects: monotonic sessions.
    SESSION_WAITS_FOR_LINK,
    /// A node of a rebuilt region ignores the members that still have their old data. Protects: G7.
    REBUILD_FENCES_OLD_DATA,
    /// A node that discards its data for a rebuild takes a new incarnation. Protects: no dot is used twice.
    REBUILD_RENEWS_INCARNATION,
    /// A linked cluster converts no heads. Protects: a removal in another region is not undone.
    CONVERT_UNLINKED,
    /// A large collection that crosses a link is merged only when all its rows have arrived. Protects: it stays
    /// readable and shows whole commands, whenever the link ends.
    SPOOL_UNTIL_WHOLE,
    /// A gateway passes these rows on to the other replicas at once. Protects: they stay readable without the gateway.
    SPOOL_ON_ALL_REPLICAS,
    /// A region stores the source of a move only after its target. Protects: G1 across regions.
    MOVE_WAITS_FOR_TARGET,
    /// A backup and a reader first wait for the effects of the open batch. Protects: a backup plus the feed is exact.
    APPEND_BEFORE_FEED_IS_READ,
    /// A transaction's entries have its time in all groups. Protects: a restore to any time has whole transactions.
    FEED_HAS_TRANSACTION_TIME,
    /// The complete time of a feed stays before every open transaction. Protects: no earlier entry follows.
    TRANSACTIONS_HOLD_COMPLETE_TIME,
    /// A suspended feed is recorded for its retention time. Protects: it returns with its entries, and without a gap.
    KEEP_SUSPENDED_FEED,
    /// A write that overwrites a key first looks it up, if the key may have expired. Protects: a feed has every expiry.
    OVERWRITE_REPORTS_EXPIRY,

    /// A restore uses the files of all followers. Protects: a follower that has stopped hides no later change.
    JOIN_FILES_OF_FOLLOWERS,

    /// A restore refuses if several clusters could be meant. Protects: a replacement does not hide a lost cluster.
    RESTORE_NEEDS_ONE_CLUSTER,

    /// A restore replays the namespaces of its moment, not those of today. Protects: a removed namespace is not stale.
    MOMENT_SELECTS_NAMESPACES,

    /// Flushes of different slots in quick succession count as one. Protects: `--before-flush` undoes all of them.
    JOIN_FLUSHES_OF_MASTERS,

    /// A follower reads back what the present needs. Protects: its exit code 0 means that a restore works.
    FOLLOWER_READS_BACK,

    /// A follower replaces a lost descriptor, also beside its own files. Protects: it starts after any damage.
    FOLLOWER_REPAIRS_TARGET,

    /// A follower copies the feeds while it makes a backup. Protects: a long backup can be continued.
    COPY_DURING_BACKUP,

    /// A prune does not count the backups of a follower. Protects: they push out no older history.
    PRUNE_IGNORES_FOLLOWER_BACKUPS,

    /// A follower records what it has made restorable. Protects: `backup verify` notices deleted files.
    RECORD_FOLLOWED_PERIODS
}
