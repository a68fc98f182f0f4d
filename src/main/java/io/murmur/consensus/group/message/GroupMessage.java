package io.murmur.consensus.group.message;

import io.murmur.consensus.group.rows.KeyedRow;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.state.Caller;
import io.murmur.consensus.group.state.ResultMemory;
import io.murmur.consensus.raft.Witness;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.Notice;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// The messages of a group above the level of the Raft log. [GroupFormat] encodes them.
///
/// | purpose | request | replies |
/// |---|---|---|
/// | executing a command | [Submit] | [Answered], [EarlyReply], [Decided], [Declined], [Outdated] |
/// | finding the leader | [AskLeader] | [KnownLeader] |
/// | transferring a snapshot | [AskRows] | [Page] |
/// | comparing replicas | [AskDigests], [AskHeld] | [Digests], [Held] |
///
/// [Woken], [Announced], [InDoubt], [Dispute], [Overruled] and [Outvoted] are notifications, and have no reply.
public sealed interface GroupMessage extends Message {

    /// Identifies one attempt to execute a command.
    ///
    /// @param number the caller's sequence number for the command, starting at 1
    /// @param attempt the number of times that the command has been sent, starting at 1
    record AttemptId(Caller caller, long number, int attempt) {}

    /// A key that must not have changed since a `WATCH`.
    ///
    /// @param version the key's version in the reply to the `WATCH`, see `KeyVersions`
    record Watched(Key key, long version) {}

    /// The waiting client of a blocking command.
    ///
    /// @param id identifies the blocking command. All its attempts have the same id
    /// @param waitedMillis the time since the first attempt. The client that has waited longest is woken first
    record Waiter(long id, long waitedMillis) {}

    /// Asks the leader to execute an operation.
    ///
    /// @param floor the lowest command number for which the caller still awaits a reply
    /// @param after the number of the previous command of the same connection, or 0 if that command is no longer
    ///     open
    /// @param mayHaveRun whether an attempt of this command, or of an earlier one, got no reply. The leader then
    ///     logs the command even if it changes nothing
    /// @param waiter the client to wake if the command blocks, or null if no client waits
    /// @param witness the state of the Raft replica on the caller's node when this attempt was sent, or null if
    ///     that node has no voter
    record Submit(
            AttemptId attemptId,
            long floor,
            long after,
            boolean mayHaveRun,
            Client client,
            @Nullable Waiter waiter,
            GroupOperation operation,
            @Nullable Witness witness)
            implements GroupMessage {

        /// Creates a request without a witness.
        public Submit(
                AttemptId attemptId,
                long floor,
                long after,
                boolean mayHaveRun,
                Client client,
                @Nullable Waiter waiter,
                GroupOperation operation) {
            this(attemptId, floor, after, mayHaveRun, client, waiter, operation, null);
        }
    }

    /// A reply that the leader sends to the replica on the caller's node before the command's entry is committed. The
    /// leader has the entry on disk, so the entry is committed as soon as that replica has it on disk too.
    ///
    /// @param witness the leader's term and epoch
    /// @param index an entry of the leader's term that the leader has synced, and that includes everything that the
    ///     command read or wrote
    record EarlyReply(Witness witness, long index, Answered answered) implements GroupMessage {}

    /// A message from a replica to a caller.
    sealed interface ToCaller extends GroupMessage {}

    /// The leader's reply to a [Submit].
    ///
    /// @param micros the total time that the command spent at the leader
    /// @param queuedMicros the part of `micros` in which the command waited, see `Served`. It is 0, like
    ///     `ranMicros`, while the cluster has nodes of earlier releases
    /// @param ranMicros the part of `micros` in which the command was executed
    /// @param logIndex a committed index that includes everything that the command read or wrote. It is also 0
    ///     while the cluster has nodes of earlier releases
    record Answered(AttemptId attemptId, Reply reply, long micros, long queuedMicros, long ranMicros, long logIndex)
            implements ToCaller {
        public Answered(AttemptId attemptId, Reply reply, long micros, long queuedMicros, long ranMicros) {
            this(attemptId, reply, micros, queuedMicros, ranMicros, 0);
        }

        public Answered(AttemptId attemptId, Reply reply, long micros) {
            this(attemptId, reply, micros, 0, 0);
        }

        /// Returns a copy whose command has waited longer for the majority.
        public Answered delayedBy(long moreMicros) {
            return new Answered(attemptId, reply, micros + moreMicros, queuedMicros, ranMicros, logIndex);
        }
    }

    /// A Paxos proposer's reply to a [Submit].
    ///
    /// @param micros the total time that the command spent at the proposer. The other times are parts of it
    record Decided(
            AttemptId attemptId,
            Reply reply,
            long micros,
            long ranMicros,
            long readMicros,
            long prepareMicros,
            long acceptMicros)
            implements ToCaller {}

    /// Tells a caller to resend its command, because this replica is not the leader or cannot accept the command yet.
    ///
    /// @param mayHaveRun whether this attempt may have taken effect, or may still take effect
    /// @param leader the leader as far as the replica knows, or null if it knows none
    record Declined(
            AttemptId attemptId,
            boolean mayHaveRun,
            @Nullable NodeId leader) implements ToCaller {}

    /// Refuses a command because an earlier process of the caller's node had a higher *start number*, which should
    /// grow with each restart. This happens if the clocks were ahead when that process started, and the node has
    /// lost its disk since.
    ///
    /// @param mayHaveRun whether a duplicate of this attempt may have been executed
    /// @param start the start number that the caller must exceed
    record Outdated(AttemptId attemptId, boolean mayHaveRun, long start) implements ToCaller {}

    /// Tells a caller to retry a blocking command.
    ///
    /// @param waiter the id of the command's [Waiter]
    record Woken(long waiter) implements ToCaller {}

    /// The published messages and keyspace events of a committed entry. The leader sends them to all nodes. After a
    /// change of leader, a node may receive them twice.
    record Announced(long index, long term, List<Notice> notices) implements ToCaller {
        public Announced {
            notices = List.copyOf(notices);
        }
    }

    /// Reports a transaction across groups that has not ended in time. A leader sends it to the transaction's
    /// coordinator, or to its own node if the coordinator is unreachable or stuck.
    ///
    /// @param isBlocked whether only the coordinator or an operator can end the transaction. In that case the
    ///     message goes to all nodes
    record InDoubt(TransactionHeader header, boolean isBlocked) implements GroupMessage {}

    /// Asks a replica which node leads. A caller sends it when the leader does not reply to its commands.
    record AskLeader() implements GroupMessage {}

    /// The reply to [AskLeader].
    record KnownLeader(NodeId leader) implements ToCaller {}

    /// Asks the leader for the next page of a snapshot. A replica needs a snapshot if it lacks log entries that the
    /// leader has discarded, or if its disk has lost data.
    ///
    /// @param isMember false if the replica's disk may have lost votes or entries, see `SnapshotSender`
    /// @param transferId a random id of the transfer. It keeps the replica from accepting a page that was meant for
    ///     an earlier state of its disk
    /// @param since the log index up to which the replica's rows are already complete, or 0 if it may have no rows
    /// @param appliedPage the number of the last page that the replica has applied, or 0 before the first page
    record AskRows(long term, boolean isMember, long transferId, long since, long appliedPage)
            implements GroupMessage {}

    /// One page of a snapshot, with rows in their current state at the leader.
    ///
    /// @param transferId the id of the transfer, copied from the [AskRows]
    /// @param number the number of this page, which is higher than that of earlier pages
    /// @param previous the number of the page that the replica applied last. This page has the changes since then
    /// @param range the next range of rows, or null if this page has only changes
    /// @param changes the rows of earlier pages that have changed since, with null for a deleted row
    /// @param end the state that is not in any row if this page completes the snapshot, and otherwise null
    record Page(
            long term,
            long transferId,
            long number,
            long previous,
            @Nullable Range range,
            SortedMap<Key, @Nullable Row> changes,
            @Nullable SnapshotEnd end)
            implements GroupMessage {

        public Page {
            changes = Collections.unmodifiableSortedMap(changes);
        }
    }

    /// All rows in a range of keys. The receiver deletes any other row that it has in the range.
    ///
    /// @param after the key after which the range starts, or null if it starts at the first key
    /// @param upTo the last key of the range, or null if the range has no upper bound
    /// @param rows the rows that have changed since the replica's last entry
    /// @param unchangedKeys the keys of the unchanged rows
    record Range(@Nullable Key after, @Nullable Key upTo, List<KeyedRow> rows, List<Key> unchangedKeys) {

        public Range {
            rows = List.copyOf(rows);
            unchangedKeys = List.copyOf(unchangedKeys);
        }
    }

    /// The part of a snapshot that is not in any row.
    ///
    /// @param index the index of the last entry that the rows include. The replica's log continues after it
    /// @param indexTerm the term of that entry
    /// @param wallMillis the group's time as of that entry
    /// @param results the logged replies as of that entry
    record SnapshotEnd(long index, long indexTerm, long wallMillis, ResultMemory results) {}

    /// Tells the leader that a follower refuses an entry, because it is based on other rows than the follower has.
    ///
    /// @param term the leader's term
    /// @param versions the follower's versions of the first rows that differ
    record Dispute(long term, long index, List<RowVersion> versions) implements GroupMessage {

        public static final int VERSIONS_MAX = 32;

        public Dispute {
            versions = List.copyOf(versions);
        }
    }

    /// A follower's version of a row that an entry is based on.
    ///
    /// @param position the place of the row's check in the entry
    record RowVersion(int position, int checksum) {}

    /// Tells a follower to give way, because the leader has won a tie about the entry of its [Dispute].
    record Overruled(long term, long index) implements GroupMessage {}

    /// Tells a replica that a majority has another version of one of its rows.
    ///
    /// @param applied the last entry that the replica had applied when it first reported that row
    record Outvoted(long applied) implements GroupMessage {}

    /// A message for comparing replicas. Each replica replies by itself, whether or not it is the leader.
    sealed interface AuditMessage extends GroupMessage {}

    /// What an audit asks of the replicas. All scopes but the first need `Feature.AUDIT_SCOPES`.
    enum Scope {
        /// A row counts only if it holds its key. A Paxos register can exist without that.
        KEYS,
        /// A Paxos register also counts if it holds only a fence, replies of `KV.ONCE`, or scripts.
        REGISTERS,
        /// A Raft replica also shows its rows if it cannot serve, because it was restored or has no leader.
        SURVIVORS
    }

    /// Asks a replica for the digests of one page of its rows. A row that changes during the read may appear in its
    /// old or its new state.
    ///
    /// @param requestId the id of the request, which the reply repeats
    /// @param after the key after which the page starts, or null for the first page
    record AskDigests(long requestId, @Nullable Key after, Scope scope) implements AuditMessage {}

    /// Asks a replica for the contents of some keys, all as of the same log entry.
    record AskHeld(long requestId, List<Key> keys, Scope scope) implements AuditMessage {

        public AskHeld {
            keys = List.copyOf(keys);
        }
    }

    /// Asks a Raft replica where its log ends.
    ///
    /// @param discard the [LogEnd#generation] that the node must first replace with a blank replica, or 0. A late
    ///     copy of the request names an earlier generation, and so discards nothing
    record AskLogEnd(long requestId, long discard) implements AuditMessage {}

    /// The reply to [AskLogEnd].
    ///
    /// @param generation identifies the replica within its node's process. It grows by one when the replica is
    ///     discarded
    record LogEnd(long requestId, ReplicaStatus status, long generation, long term, long index) implements ToAuditor {

        /// Returns whether this log would win an election against `other`, and so may have writes that it lacks.
        public boolean isNewerThan(LogEnd other) {
            return term > other.term || (term == other.term && index > other.index);
        }
    }

    /// A replica's reply to the node that compares the replicas.
    sealed interface ToAuditor extends AuditMessage {

        long requestId();

        ReplicaStatus status();
    }

    /// The reply to [AskDigests].
    ///
    /// @param upTo the last key that the page covers, or null if there are no more keys
    record Digests(
            long requestId,
            ReplicaStatus status,
            List<RowDigest> rows,
            @Nullable Key upTo) implements ToAuditor {

        public Digests {
            rows = List.copyOf(rows);
        }
    }

    /// The reply to [AskHeld].
    ///
    /// @param rows the rows of the first requested keys: as many as fit into a message, but at least one
    record Held(long requestId, ReplicaStatus status, List<HeldRow> rows) implements ToAuditor {

        public Held {
            rows = List.copyOf(rows);
        }
    }

    /// Whether a replica's rows can be compared.
    enum Condition {
        /// The replica has all rows as of some log entry.
        WHOLE,
        /// The replica has only some rows, and is fetching the others.
        FETCHING,
        /// The replica cannot read its rows.
        UNREADABLE
    }

    /// The progress and the condition of a replica.
    ///
    /// @param applied the index of the last entry that the replica's rows include
    /// @param leader the leader as far as the replica knows, or null if it knows none. A leader names itself only
    ///     after it has applied every entry that an earlier leader has committed
    record ReplicaStatus(
            long applied, Condition condition, @Nullable NodeId leader) {}

    /// The fingerprint of a row.
    ///
    /// @param index the index of the entry that wrote the row
    /// @param digest a hash of the row's content and expiry time
    record RowDigest(Key key, long index, long digest) {}

    /// A summary of one key's value at a replica.
    ///
    /// @param index the index of the entry that wrote the row. It is 0 if the key does not exist, and the other
    ///     components then have no meaning
    /// @param digest a hash of the row's content and expiry time
    /// @param type the type of the value, as `TYPE` reports it
    /// @param bytes the length of the value
    /// @param start the first bytes of the value
    /// @param expiresAt the expiry time in wall-clock milliseconds, or [io.murmur.engine.keyspace.Item#NEVER]
    record HeldRow(long index, long digest, String type, long bytes, Value start, long expiresAt) {

        public static final HeldRow NONE = new HeldRow(0, 0, "", 0, Value.EMPTY, 0);

        public boolean exists() {
            return index != 0;
        }

        /// Returns whether both rows were written by the same entry and have the same content.
        public boolean isSame(HeldRow other) {
            return index == other.index && digest == other.digest;
        }
    }
}
