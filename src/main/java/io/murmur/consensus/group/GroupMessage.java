package io.murmur.consensus.group;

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

/// What callers and replicas of a group send each other.
public sealed interface GroupMessage extends Message {

    /// Which command of a caller it is about.
    ///
    /// @param number of the command, from 1 on
    /// @param attempt how often it was sent, from 1 on
    record Name(Caller caller, long number, int attempt) {}

    /// A key that must not have changed since a `WATCH`.
    ///
    /// @param version as `WATCH` was answered
    record Watched(Key key, long version) {}

    /// The client of a blocking command.
    ///
    /// @param id the same for all attempts
    /// @param waitedMillis since the first attempt. Who has waited longest is woken first
    record Waiter(long id, long waitedMillis) {}

    /// Asks the leader to run commands.
    ///
    /// @param floor the caller waits for no answer below this number
    /// @param after the number of the previous command of the same connection; 0 if that was answered
    /// @param mayHaveRun whether an attempt of this command, or of an earlier one, was left unanswered. The leader
    ///     then logs the command even if it changes nothing
    /// @param waiter who is to be woken if the command blocks; null if nobody waits
    record Submit(
            Name name,
            long floor,
            long after,
            boolean mayHaveRun,
            Client client,
            @Nullable Waiter waiter,
            GroupOperation operation)
            implements GroupMessage {}

    /// What a caller is told.
    sealed interface ToCaller extends GroupMessage {}

    /// The answer to commands.
    ///
    /// @param micros how long they were at the leader
    /// @param queuedMicros see [Served]. It is 0, like `ranMicros`, while the cluster has nodes of earlier versions
    record Answered(Name name, Reply reply, long micros, long queuedMicros, long ranMicros) implements ToCaller {
        public Answered(Name name, Reply reply, long micros) {
            this(name, reply, micros, 0, 0);
        }
    }

    /// The answer of a Paxos proposer.
    ///
    /// @param micros how long the command was at the proposer. The other times are parts of it
    record Decided(
            Name name, Reply reply, long micros, long ranMicros, long readMicros, long prepareMicros, long acceptMicros)
            implements ToCaller {}

    /// Another replica leads, or none. The caller sends the commands again.
    ///
    /// @param mayHaveRun whether this attempt may have run or still run
    /// @param leader whom to ask; null if the replica does not know
    record Declined(Name name, boolean mayHaveRun, @Nullable NodeId leader) implements ToCaller {}

    /// The command was refused because an earlier process of the caller's node had a greater start number. That
    /// happens when the clocks were ahead at that start, and the node has lost its disk since.
    ///
    /// @param mayHaveRun whether a copy of this attempt may have run
    /// @param start the number to exceed
    record Outdated(Name name, boolean mayHaveRun, long start) implements ToCaller {}

    /// A blocking command should be tried again.
    record Woken(long waiter) implements ToCaller {}

    /// What a committed entry has for subscribers. All nodes get it, perhaps from two leaders.
    record Announced(long index, long term, List<Notice> notices) implements ToCaller {
        public Announced {
            notices = List.copyOf(notices);
        }
    }

    /// A transaction across groups has not ended in time. A leader tells its coordinator, or else its own node.
    ///
    /// @param isBlocked whether only the coordinator or an operator can end it. All nodes are told that
    record InDoubt(TransactionHeader header, boolean isBlocked) implements GroupMessage {}

    /// Asks a replica who leads, since the leader leaves commands unanswered.
    record Seek() implements GroupMessage {}

    /// Answers [Seek].
    record Found(NodeId leader) implements ToCaller {}

    /// Asks the leader for rows, since it has forgotten log entries that this replica lacks.
    ///
    /// @param isMember whether it remembers its votes and entries
    /// @param fetch random, so that no page is taken that was meant for an earlier state of this replica's disk
    /// @param since the entry as of which it has all rows already; 0 if it may have none
    /// @param taken the number of the last page it has taken; 0 before the first one
    record AskRows(long term, boolean isMember, long fetch, long since, long taken) implements GroupMessage {}

    /// Rows as they are at the leader now.
    ///
    /// @param fetch of the question
    /// @param number greater than that of earlier pages
    /// @param previous the page that was taken before; this one says what has changed since
    /// @param range rows that come for the first time; null if there are no more
    /// @param changes of rows that came with earlier pages, null for deleted ones
    /// @param end what else belongs to the state, when the rows are all there
    record Page(
            long term,
            long fetch,
            long number,
            long previous,
            @Nullable Range range,
            SortedMap<Key, @Nullable Row> changes,
            @Nullable End end)
            implements GroupMessage {

        public Page {
            changes = Collections.unmodifiableSortedMap(changes);
        }
    }

    /// All rows between two keys.
    ///
    /// @param after the key behind which they begin; null for the first one of all
    /// @param upTo the last key; null if there are no more behind it
    /// @param rows what has changed since the replica was away
    /// @param same the keys of the others
    record Range(@Nullable Key after, @Nullable Key upTo, List<KeyedRow> rows, List<Key> same) {

        public Range {
            rows = List.copyOf(rows);
            same = List.copyOf(same);
        }
    }

    /// The part of the state that is in no row.
    ///
    /// @param index the last entry that the rows include. The log goes on behind it
    /// @param indexTerm its term
    record End(long index, long indexTerm, long wallMillis, ResultMemory results) {}

    /// What is said when replicas are compared, whoever leads.
    sealed interface OfAudit extends GroupMessage {}

    /// Asks a replica for the digests of a page of its rows. What changes meanwhile may be in it as it was or as it
    /// is.
    ///
    /// @param question the answer has the same number
    /// @param after the key behind which the page begins; null for the first one of all
    record AskDigests(long question, @Nullable Key after) implements OfAudit {}

    /// Asks a replica what some keys hold as of one entry.
    record AskHeld(long question, List<Key> keys) implements OfAudit {

        public AskHeld {
            keys = List.copyOf(keys);
        }
    }

    /// What is told to who compares replicas.
    sealed interface ToAuditor extends OfAudit {

        long question();

        Standing standing();
    }

    /// Answers [AskDigests].
    ///
    /// @param upTo the last key that was looked at; null if there are no more
    record Digests(
            long question,
            Standing standing,
            List<RowDigest> rows,
            @Nullable Key upTo) implements ToAuditor {

        public Digests {
            rows = List.copyOf(rows);
        }
    }

    /// Answers [AskHeld].
    ///
    /// @param rows of the first keys, as many as have room in a message but at least one
    record Held(long question, Standing standing, List<HeldRow> rows) implements ToAuditor {

        public Held {
            rows = List.copyOf(rows);
        }
    }

    /// What a replica has.
    enum Condition {
        /// All rows as of an entry.
        WHOLE,
        /// Some rows, and it fetches the others.
        FETCHING,
        /// Rows that it cannot read.
        UNREADABLE
    }

    /// How far a replica is.
    ///
    /// @param applied the last entry that its rows include
    /// @param leader who leads as far as it knows, and has applied all that was answered; null if it knows nobody
    record Standing(
            long applied, Condition condition, @Nullable NodeId leader) {}

    /// A row in short.
    ///
    /// @param index of the entry that has put the row there
    /// @param digest of its content and its end
    record RowDigest(Key key, long index, long digest) {}

    /// What a key holds at a replica.
    ///
    /// @param index of the entry that has put it there; 0 if the key does not exist, and then nothing else counts
    /// @param digest of its content and its end
    /// @param type as `TYPE` shows it
    /// @param bytes how long it is
    /// @param start its first bytes
    /// @param expiresAt wall milliseconds, or [io.murmur.engine.keyspace.Item#NEVER]
    record HeldRow(long index, long digest, String type, long bytes, Value start, long expiresAt) {

        static final HeldRow NONE = new HeldRow(0, 0, "", 0, Value.EMPTY, 0);

        public boolean exists() {
            return index != 0;
        }

        /// Whether the same entry has written the same.
        public boolean isSame(HeldRow other) {
            return index == other.index && digest == other.digest;
        }
    }
}
