package io.murmur.leaderless.operation.message;

import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Invariant;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import org.jspecify.annotations.Nullable;

/// An operation that a client requests.
public sealed interface ClientOperation extends Message {

    /// Whether it may change something.
    default boolean isWrite() {
        return false;
    }

    /// Operations on one key, which determines the replicas that may coordinate them.
    sealed interface OfKey extends ClientOperation {
        Key key();

        /// The write quorum W of this request; 0 for that of the namespace.
        default int writeQuorum() {
            return 0;
        }

        /// The read quorum R of this request; 0 for that of the namespace.
        default int readQuorum() {
            return 0;
        }

        /// Whether the reply depends on earlier writes of the key ([Mutation#isAnsweredInTurn]).
        default boolean isAnsweredInTurn() {
            return false;
        }

        /// The same operation after it was forwarded, when it may arrive late.
        default OfKey delayed() {
            return this;
        }
    }

    /// Read a key.
    ///
    /// @param readQuorum R for this request; 0 for that of the namespace
    record Get(Key key, int readQuorum) implements OfKey {}

    /// Change a key.
    ///
    /// @param past the events that the client has seen; null for a plain write, which supersedes all that were
    ///     acknowledged before
    /// @param tries whether this may be a retry, or retries may follow. Increments and changes of elements are sent
    ///     only once, since each coordinator would execute them
    /// @param writeQuorum W for this request; 0 for that of the namespace
    record Put(
            Key key,
            Mutation mutation,
            @Nullable CausalPast past,
            OperationId operation,
            AttemptCount tries,
            int writeQuorum)
            implements OfKey {

        public Put {
            Invariant.check(
                    tries == AttemptCount.ONLY || mutation.isOfWholeKey(),
                    "increments and changes of elements are sent once");
        }

        @Override
        public boolean isWrite() {
            return true;
        }

        /// A client that sends a causal context or an operation id gets a causal context as reply, not a number.
        @Override
        public boolean isAnsweredInTurn() {
            return past == null && tries == AttemptCount.ONLY && mutation.isAnsweredInTurn();
        }

        /// If retries are possible, one may have been executed before a forwarded write arrives.
        @Override
        public Put delayed() {
            AttemptCount now = tries == AttemptCount.ONLY ? AttemptCount.ONLY : AttemptCount.AGAIN;
            return new Put(key, mutation, past, operation, now, writeQuorum);
        }
    }

    /// An operation of a causal session. A read returns nothing older than the session has seen of the partition, and
    /// a write supersedes what it has seen of the key.
    ///
    /// @param seen the last event seen of each actor
    record InSession(OfKey operation, VersionVector seen) implements OfKey {

        public InSession {
            Invariant.check(!(operation instanceof InSession), "an operation is in one session");
        }

        @Override
        public Key key() {
            return operation.key();
        }

        @Override
        public boolean isWrite() {
            return operation.isWrite();
        }

        @Override
        public int writeQuorum() {
            return operation.writeQuorum();
        }

        @Override
        public int readQuorum() {
            return operation.readQuorum();
        }

        @Override
        public boolean isAnsweredInTurn() {
            return operation.isAnsweredInTurn();
        }

        @Override
        public OfKey delayed() {
            return new InSession(operation.delayed(), seen);
        }
    }

    /// List keys of a partition that have a visible value, sorted by hash (unsigned) from `fromHash` on. R replicas
    /// are asked, and their answers merged.
    ///
    /// @param limit maximum number of keys that each replica lists; the merged list may be longer
    /// @param database whose keys are listed
    /// @param readQuorum if not 0, so many replicas are asked, and only leaderless keys are listed. It
    ///     does not leave the node
    record List(int partition, long fromHash, int limit, int database, int readQuorum) implements ClientOperation {

        public List(int partition, long fromHash, int limit, int database) {
            this(partition, fromHash, limit, database, 0);
        }
    }

    /// Count the keys of a partition that have a visible value.
    ///
    /// @param mayEstimate whether keys with a leader need not all be read. It does not leave the node
    /// @param databases the set of databases whose counts are needed. It does not leave the node either
    record Count(int partition, boolean mayEstimate, int databases) implements ClientOperation {
        public Count(int partition) {
            this(partition, false, Key.ALL_DATABASES);
        }
    }

    /// Count the replicas of a partition that durably hold these events (`WAIT`).
    ///
    /// @param events the last event of each actor
    /// @param replicas reply as soon as this many hold them, or all do
    /// @param waitMillis reply after this time at the latest
    record Confirm(int partition, VersionVector events, int replicas, int waitMillis) implements ClientOperation {}
}
