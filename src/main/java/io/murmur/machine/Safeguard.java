package io.murmur.machine;

/// A rule that keeps a guarantee and that a test can switch off, to prove that the checkers notice.
///
/// Production code always runs with all of them. For each there is a test that fails when it is switched off.
/// *Keeps* names the guarantees (`src/docs/consistency.md`, "Guarantees") that would break without it.
public enum Safeguard {
    /// Nothing is answered before it is durable. Keeps: durability.
    ANSWER_AFTER_SYNC,
    /// Dots come from a counter leased ahead and durable, and a restart begins behind the lease (dots are never
    /// reused).
    COUNTER_LEASE,
    /// A node that may have lost data gets a new incarnation. Keeps: identity.
    NEW_INCARNATION_AFTER_LOSS,
    /// A node that others know in a later state stops. Keeps: identity.
    STOP_WHEN_PUT_BACK,
    /// Merge drops what the other side's context covers.
    MERGE_BY_CONTEXT,
    /// What has changed of an object is taken in only by who knows what it was before; others need all of it.
    /// Keeps: quorum reads.
    CHANGE_WHAT_IS_KNOWN,
    /// Operation ids are checked where a dot is created, never where a state is merged.
    MERGE_IGNORES_OPERATION_IDS,
    /// A write without context supersedes what the acknowledging replicas held beyond its context. Keeps:
    /// superseding writes.
    SUPERSEDE_ROUND,
    /// The supersede round creates a new dot; it never widens the context of an old one.
    SUPERSEDE_UNDER_NEW_DOT,
    /// What supersedes increments keeps how much they had come to. Keeps: conflicts.
    SUBTRACT_WHAT_WAS_SUPERSEDED,
    /// An increment is carried out anew only where what it had added is not counted any more. Keeps: at most
    /// once.
    ADD_ONCE,
    /// An increment that ended at once with a key of whose end its node had not heard is carried out anew. Keeps:
    /// quorum reads.
    ADD_TO_WHAT_LIVES,
    /// A change of elements is carried out anew where other replicas knew more of them, and nothing that has
    /// ended makes room before they were asked.
    LEARN_OF_ELEMENTS,
    /// Additions to a HyperLogLog are united only when so many replicas were asked what of them was deleted:
    /// united, nobody can take them apart. Keeps: superseding writes, deletes stay deleted.
    UNITE_AFTER_ASKING,
    /// An element that was put into what others know to be something else is taken back.
    TAKE_BACK_WRONG_TYPE,
    /// What a write is refused for, by what the own replica shows, is what so many replicas show.
    SECOND_OPINION,
    /// A read whose replicas differ writes the merge back before it answers.
    READ_REPAIR,
    /// A read that found a replica without the value of another asks again, unless that replica takes the value
    /// in. Keeps: quorum reads, deletes stay deleted.
    READ_AGAIN,
    /// What a session reads is not older than what it has seen.
    READ_WHAT_WAS_SEEN,
    /// What a session writes supersedes what it has seen of the key.
    SUPERSEDE_WHAT_WAS_SEEN,
    /// A page of keys is what R replicas hold together. Keeps: quorum reads.
    LIST_FROM_ENOUGH,
    /// Keys of a page about which its replicas differ are read. Keeps: quorum reads, deletes stay deleted.
    READ_WHAT_LISTS_DIFFER_IN,
    /// A delete is an event with a dot of its own.
    DELETE_HAS_DOT,
    /// The counters a crash skipped are recorded as void.
    VOID_AFTER_CRASH,
    /// A write is answered only after W replicas made it durable. Keeps: durability, quorum reads.
    ANSWER_AFTER_W,
    /// A write whose event the own replica cannot create, though enough others can, is forwarded. Keeps:
    /// availability.
    HAND_OVER_REFUSED,
    /// Writes whose answers depend on their order are carried out by the first replica that can be reached.
    ANSWER_IN_TURN,
    /// After its start a node decides nothing before another member has confirmed that no other process runs as the
    /// same node. Keeps: identity.
    CONFIRM_START,
    /// A frame for another node or incarnation is dropped. Keeps: identity.
    CHECK_TARGET,
    /// A repeated operation id is recognised where a dot is created. Keeps: at most once.
    REMEMBER_OPERATIONS,
    /// That an operation was not carried out before is said by replicas that would remember it. Keeps: at most
    /// once.
    COUNT_WHO_REMEMBERS,
    /// A handed-over write that is not looked up is not carried out by a replica where another try of it was.
    /// Keeps: at most once.
    HEED_LOOKING_UP,
    /// A replica under a new incarnation forgets what it believed of its node's own earlier events.
    FORGET_OWN_PAST,
    /// A data directory that lost data speaks again only when it has agreed with so many others that every
    /// acknowledged write is among what one of them holds.
    BOOTSTRAP_FROM_ENOUGH,
    /// A row that is not as it was written is restored from so many others that every acknowledged write is
    /// among what one of them holds. Keeps: quorum reads.
    RESTORE_FROM_ENOUGH,
    /// A row is restored only when the others know of every event that had a place in it, as long as one may be
    /// on its way. Keeps: quorum reads.
    RESTORE_WHAT_LIVED,
    /// Where an event of a restored row is lost, no operation counts as remembered. Keeps: at most once.
    FORGET_WITH_WHAT_IS_LOST,
    /// What a node keeps for replicas that could not be reached it drops only when enough of them hold it. Keeps:
    /// convergence.
    RELEASE_WHAT_IS_HOME,
    /// Replicas are told that nothing is missing of a substitute's events only once they hold what lives of them.
    /// Keeps: convergence.
    FILL_WHAT_IS_HOME,
    /// A substitute takes in again what it has dropped: what may not come back, its replicas know. Keeps:
    /// availability.
    STAND_IN_AGAIN,
    /// Nodes compare what their replicas hold, and fetch what they lack. Keeps: convergence.
    EXCHANGE,
    /// Replicas are told again of what was not sent to them until they have fetched it. Keeps: convergence.
    TELL_AGAIN,
    /// A lane shows its clock only while what it covers is durable: else others take for superseded what is
    /// not there yet.
    SURVEY_BETWEEN_BATCHES,
    /// Dots that were looked for at a peer are adopted only when the peer's whole clock was looked through:
    /// else what superseded them may be missing.
    ADOPT_WHEN_COMPLETE,
    /// Dots are adopted only when everything that was fetched so far is stored: else what could not be stored
    /// counts as superseded.
    ADOPT_WHEN_STORED,
    /// An event whose row the peer could not read was not looked for.
    UNREAD_IS_NOT_LOOKED_FOR,
    /// A deleted key is purged only when every replica has vouched for it. Keeps: deletes stay deleted.
    PURGE_NEEDS_ALL,
    /// Votes count together only if whoever gave them knew all replicas in the same incarnations. Keeps:
    /// deletes stay deleted.
    VOTES_OF_ONE_TIME,
    /// A replica vouches for a deleted key only if its clock covers all that came before without a gap. Keeps:
    /// deletes stay deleted.
    VOUCH_WITHOUT_GAPS,
    /// What a replica vouches for is on its synced disk, whatever the namespace says. Keeps: deletes stay
    /// deleted.
    VOUCH_IS_SYNCED,
    /// What was applied here and is here no more is not taken in, unless it was asked for since the last purge.
    /// Keeps: deletes stay deleted.
    REFUSE_SEEN_BEFORE,
    /// What has ended because an event beside it says so is deleted before it is purged: the value would
    /// outlive that event where both are taken in again. Keeps: deletes stay deleted.
    DELETE_WHAT_HAS_ENDED,
    /// After too many data directories were lost, each that is filled waits until it holds what all others hold
    /// that are left. Keeps: quorum reads.
    RECOVER_FROM_ALL,
    /// A data directory that was declared lost is not talked to when it turns up later. Keeps: deletes stay
    /// deleted.
    REFUSE_DECLARED_LOST,
    /// A data directory that lost data drops what the others have purged before it speaks again. Keeps: deletes
    /// stay deleted.
    WEED_AFTER_LOSS,
    /// Events that nobody has are void only where their writer has ended: a living one would be silenced. Keeps:
    /// availability.
    VOID_WHAT_HAS_ENDED,
    /// Events are declared void only when every replica says that it has none of them. Keeps: quorum reads.
    VOID_NEEDS_ALL,
    /// Events are declared void only when their writer has no row of them left, and no node keeps anything for
    /// the replicas. Keeps: quorum reads.
    VOID_WHAT_IS_NOWHERE,
    /// A cluster is formed only when every declared node has durably voted for it. Keeps: identity.
    FORMATION_NEEDS_ALL,
    /// A data directory votes once: having voted, or having seen a cluster that counts another data directory
    /// in its place, it does not help to form a second one. Keeps: identity.
    BLANK_DOES_NOT_VOTE_IN_FORMED,
    /// A node that could form a cluster by itself first listens for members of a cluster that already has its name,
    /// and stops if one reaches it later. Keeps: identity.
    FOUNDER_HEEDS_MEMBERS,
    /// What gossip brings of a node is taken over only if it is newer than what is known of it.
    NEWEST_REPORT_WINS,
    /// A node that hears what an earlier process of it said goes on beyond that: else nobody believes the new
    /// one.
    OUTDO_OWN_PAST,
    /// What another node tells of users is merged with what is known: else an old message brings back a deleted
    /// user.
    MERGE_USERS,
    /// A sync of the log covers every file that was written to since the last one. Keeps: durability.
    SYNC_EVERY_SEGMENT,
    /// After a failed write or sync the log takes nothing more: a second sync may succeed though the data is gone.
    /// Keeps: durability.
    STOP_AFTER_FAILURE,
    /// What the log replays and may not have on the disk is written again before anybody acts on it. Keeps:
    /// durability.
    WRITE_AGAIN_AT_START,
    /// Records that a power cut has torn the log before are not read when newer ones fill the gap.
    SKIP_LOST_RECORDS,
    /// A record that was written whole and is damaged is not taken for the end of the log. Keeps: durability.
    REFUSE_DAMAGED_END,
    /// The log does not end before what a later record calls synced. Keeps: durability.
    HEED_LATER_RECORDS,
    /// A file of the log is written over only once the list of segments has dropped it. Keeps: durability.
    LIST_SEGMENTS_FIRST,
    /// A replica of a log tells its vote when that is on disk: else it may vote twice in a term.
    VOTE_IS_SYNCED,
    /// A follower acknowledges entries when they are on disk.
    APPEND_IS_SYNCED,
    /// A leader counts who has an entry only for entries of its own term; earlier ones are committed with them.
    COMMIT_OWN_TERM,
    /// A follower removes entries only where the leader has one of another term in their place.
    CUT_WHERE_TERMS_DIFFER,
    /// A restarted leader follows until it is elected again.
    FOLLOW_AFTER_RESTART,
    /// A leader answers a read when a majority has confirmed that it still leads.
    CONFIRM_READS,
    /// A leader answers when all that the command has seen is committed.
    ANSWER_WHAT_IS_COMMITTED,
    /// The log has the answers to commands that may be sent again, so that they run once.
    REMEMBER_RESULTS,
    /// A command runs when the one before it on its connection has run.
    KEEP_ORDER_OF_CONNECTION,
    /// With a command that changes something the log has the answers to those before it on its connection.
    LOG_EARLIER_ANSWERS,
    /// A leader runs a command once in its term. If the command is sent again, it gets the same reply.
    RUN_ONCE_PER_TERM,
    /// A command that follows a resent one on its connection is logged, so the resent one cannot run after it.
    LOG_BEHIND_RESENT,
    /// After a timeout the next commands of the node are logged, so the abandoned one cannot run after them.
    FENCE_AFTER_TIMEOUT,
    /// A replica whose disk may have forgotten a vote gives none until it has fetched all rows.
    BLANK_REPLICA_GIVES_NO_VOTE,
    /// It gets rows when a majority without it holds an entry that was appended since it asked.
    FILL_AFTER_MAJORITY,
    /// A replay leaves no entry of an earlier term behind the rows: else the replica votes for who lacks some.
    REPLAY_NO_OLDER_TERM,
    /// The time of a blocking command ends between two attempts: else an element is taken for who was told nil.
    END_WAIT_BETWEEN_ATTEMPTS,
    /// A node tells its subscribers once of an entry that two leaders announce.
    ANNOUNCE_ONCE,
    /// An acceptor of a register refuses ballots before the one that it has promised.
    KEEP_PROMISE,
    /// A proposer takes over the latest value that one of its majority has accepted.
    PROPOSE_WHAT_MAY_BE_CHOSEN,

    /// In the joint stage of a move a quorum is one of the old and of the new list.
    ASK_BOTH_LISTS,

    /// A replica refuses what was asked under another epoch than its own.
    REFUSE_OTHER_EPOCH,

    /// A joining replica catches up with N - min(W, R) + 1 old ones in the joint stage.
    FILL_FROM_ENOUGH,

    /// It fetches all rows, whatever its clock covers from earlier times.
    FILL_FROM_SCRATCH,

    /// From then on it does not claim that earlier operations were never carried out.
    FORGET_BEFORE_JOINING,

    /// A joining replica of a log has an entry that was committed in the current stage of its move.
    COMMIT_WHILE_MOVING,

    /// Heartbeats count the records of the Raft log as progress, so that other nodes notice a disk that was rolled
    /// back.
    REPORT_RAFT_PROGRESS,

    /// A leader tells a follower whose log is shorter than what it has acknowledged, and that follower stops.
    NOTICE_SHRUNK_LOG,

    /// An idle Raft group does not keep the node's log from being released.
    RELEASE_IDLE_LOG,

    /// The log is released only after the flush of the rows has ended, not when it begins.
    RELEASE_AFTER_FLUSH,

    /// A steward whose disk may have forgotten a promise gives none until others have decided an epoch for it.
    BLANK_STEWARD_IS_SILENT,

    /// Only a replica tells others which events they lack: the clock of a former one covers rows that it has
    /// dropped.
    FETCH_FROM_REPLICAS,

    /// A replica that a recovery has filled needs the votes of all that are left, until it has the leader's whole
    /// log.
    FILLED_NEEDS_ALL_VOTES,
    /// A candidate counts the vote of a replica that a recovery is filling only together with the votes of all that
    /// are left. Otherwise an empty replica could elect one that lacks committed entries. Keeps: durability.
    PROVISIONAL_VOTE_NEEDS_ALL,

    /// A data directory that lost data is whole only when as many replicas were asked as it took, at that time, to
    /// drop what was purged. That number falls when N or a quorum changes. Keeps: deletes stay deleted.
    WEED_WITH_ENOUGH,

    /// A data directory that lost data takes no comparison of keys for agreement, unless what the peer has purged
    /// is gone from it: keys that are written meanwhile pass as equal. Keeps: deletes stay deleted.
    AGREE_WHEN_WEEDED,

    /// A fencing token exceeds the last one of its group, whatever the clock says. Keeps: no token is issued twice.
    TOKEN_EXCEEDS_LAST,

    /// A fencing token is at least the time in microseconds. Keeps: tokens grow after the counter was lost.
    TOKEN_FOLLOWS_TIME,

    /// A restore raises the tokens at all replicas of a Paxos group. Keeps: no proposer issues a lower token later.
    RAISE_AT_ALL_REPLICAS,

    /// A key refuses a fenced command whose token is below one that it has seen. Keeps: no stale write is accepted.
    REFUSE_STALE_TOKEN,

    /// An operation is refused if its id has reached a higher sequence number. Keeps: a retry takes effect once.
    REFUSE_SUPERSEDED,

    /// The reply of a sequenced operation is stored even if it has failed or changed nothing. Otherwise a delayed copy
    /// could succeed. Keeps: refused means not executed.
    REMEMBER_WITHOUT_EFFECT,

    /// A replica creates no event for a key whose namespace is being added, changes its protocol, or has a leader.
    /// A late write would be hidden by the change. Keeps: acknowledged writes stay.
    REFUSE_RESERVED_KEYS,

    /// A leader lists no keys while a write to a reserved key is not committed. The search for such keys would miss
    /// it. Keeps: acknowledged writes stay.
    SEARCH_AFTER_WRITES,

    /// A session does not go on without a write that it has seen, while a former replica may still hand that over.
    WAIT_FOR_LEAVING_REPLICA,

    /// A leader appends its open batch before the entry of a new epoch, since its answers count on the next place.
    END_BATCH_BEFORE_EPOCH,

    /// A replica that has asked for a further page of rows takes none once its log has gone on: it may be older.
    REFUSE_PAGE_BEHIND_LOG,

    /// A command that changes a locked key waits, even if it has not read the key. Keeps: serializability.
    WRITE_WAITS_FOR_LOCK,

    /// A command that reads a prepared key waits, since the writer may have its reply already. Keeps: real-time
    /// order.
    READ_WAITS_FOR_PREPARED,

    /// A listing waits for the prepared transactions that add or remove keys. Keeps: real-time order.
    LIST_WAITS_FOR_PREPARED,

    /// A transaction also locks the keys that it only reads. Keeps: serializability.
    LOCK_READ_KEYS,

    /// A transaction that reads without locks checks that no key has changed since it began. Keeps:
    /// serializability.
    VALIDATE_READS,

    /// That check includes the keys that a script or `SORT` reads without naming them. Keeps: serializability.
    VALIDATE_UNDECLARED_READS,

    /// All groups execute a transaction at the same time. Keeps: keys expire in order within a transaction.
    ONE_TRANSACTION_TIME,

    /// A group advances its time to that of a transaction. Keeps: the same for the next transaction.
    ADOPT_TRANSACTION_TIME,

    /// A script that uses a key of another group aborts its whole transaction. Keeps: atomicity.
    ABORT_FOR_FOREIGN_KEY,

    /// The version of an absent key is a committed log index, which no later leader uses again. Keeps: `WATCH`.
    WATCH_COMMITTED_INDEX,

    /// During a flush, a command deletes an old key instead of reading it. Keeps: no old data survives a flush.
    FLUSH_HIDES_OLD_KEYS,

    /// No transaction across groups is open while a flush marks the old keys. Keeps: the same across groups.
    FLUSH_HOLDS_TRANSACTIONS,

    /// A participant that says that it has not prepared a transaction never prepares it later. Keeps: atomicity.
    REFUSE_LATE_PREPARE,

    /// A node finishes the transaction of another one only as its home group has decided. Without this rule it goes
    /// by its timeout, as in Skeen's three-phase commit. Keeps: atomicity.
    DECIDE_AT_HOME,

    /// A two-phase coordinator that has proposed an abort reports it only if that step has dropped the transaction. A
    /// home group without the transaction may have forgotten an operator's commit. Keeps: a refused command has no
    /// effect.
    PROVE_ABORT,

    /// The home group keeps a decision until all participants have applied it. Keeps: atomicity.
    KEEP_DECISION,

    /// No group applies a commit between the two rounds of a backup's cut. Keeps: whole transactions in backups.
    HOLD_COMMITS_FOR_CUT,

    /// The coordinator of a two-phase commit replies only when the decision is on its disk. Keeps: durability.
    DECISION_IS_SYNCED,

    /// A coordinator presumes an abort only if it has lost no data since it began the transaction. Keeps:
    /// durability.
    PRESUME_ABORT_IN_OWN_LINEAGE,

    /// A transaction takes its page numbers when it prepares, not when it commits. Keeps: collections stay intact.
    TAKE_PAGE_NUMBERS_AT_PREPARE,
    /// A Paxos read is answered only when a majority holds the same ballot. Keeps: linearizability.
    READ_FROM_MAJORITY,
    /// A proposer has the value that its prepare has found accepted again before it answers. Keeps: linearizability.
    DECIDE_WHAT_WAS_FOUND,
    /// After a restart an acceptor refuses all ballots that it may have promised. Keeps: durability.
    PROMISE_OUTLIVES_PROCESS,
    /// An acceptor that has purged a register refuses the ballots up to its last one. Keeps: deletes stay deleted.
    PURGE_RAISES_FLOOR,
    /// A group keeps the command numbers and the fencing token of a purged register. Keeps: at most once.
    REMEMBER_PURGED,
    /// A replica copies a register only if a majority holds it. Keeps: linearizability.
    COPY_ONLY_CHOSEN,
    /// A majority refuses all earlier ballots before a replica is filled, which may have forgotten promises. Keeps:
    /// durability.
    NEW_ERA_BEFORE_FILL,
    /// A node invalidates all cached keys when it has missed a change. Keeps: bounded staleness.
    RESET_AFTER_GAP,
    /// A node invalidates all cached keys once a second while a member does not answer. Keeps: bounded staleness.
    RESET_WHILE_SILENT,
    /// A key that changes during a read is invalidated after the reply. Keeps: bounded staleness.
    INVALIDATE_AFTER_REPLY,
    /// A client that can store a reply after its invalidation gets the invalidation twice. Keeps: bounded staleness.
    REPEAT_INVALIDATION
}
