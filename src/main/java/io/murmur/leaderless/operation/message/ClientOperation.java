package io.murmur.leaderless.operation.message;

import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.WriteContent;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Invariant;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.Value;
import org.jspecify.annotations.Nullable;

/// An operation that a client submits to a coordinator.
public sealed interface ClientOperation extends Message {

    /// Returns whether the operation may change data.
    default boolean isWrite() {
        return false;
    }

    /// An operation on one key. The key determines which nodes may coordinate the operation.
    sealed interface OfKey extends ClientOperation {
        Key key();

        /// Returns the write quorum W of this operation, or 0 to use the namespace's W.
        default int writeQuorum() {
            return 0;
        }

        /// Returns the read quorum R of this operation, or 0 to use the namespace's R.
        default int readQuorum() {
            return 0;
        }

        /// Returns whether the reply depends on the order of the writes to the key ([Mutation#replyDependsOnOrder]).
        default boolean replyDependsOnOrder() {
            return false;
        }

        /// Returns whether this is a read of `RENAME` or `MOVE`. Its replica keeps the sums of the counters that it
        /// reads until the delete arrives (`HeldSums`).
        default boolean holdsSums() {
            return false;
        }

        /// Returns this operation as it must be executed after forwarding, which may have delayed it.
        default OfKey afterForwarding() {
            return this;
        }
    }

    /// Reads a key.
    ///
    /// @param readQuorum the read quorum R, or 0 to use the namespace's R
    record Get(Key key, int readQuorum) implements OfKey {}

    /// Changes a key.
    ///
    /// @param past the events that the client has seen. Null for a plain write, which supersedes all writes that
    ///     were acknowledged before it
    /// @param tries whether this attempt may be a retry, or may be followed by retries. Increments and changes of
    ///     elements are sent only once, because each coordinator that received them would execute them
    /// @param writeQuorum the write quorum W, or 0 to use the namespace's W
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
                    "an increment or a change of elements must be sent only once");
        }

        @Override
        public boolean isWrite() {
            return true;
        }

        /// Returns false if the client has sent a causal context or an operation id. The reply to such a write is a
        /// causal context, not a number that depends on the order.
        @Override
        public boolean replyDependsOnOrder() {
            // A copied collection must reach the replica that will execute the changes of its elements.
            return (past == null || mutation instanceof WriteContent)
                    && tries == AttemptCount.ONLY
                    && mutation.replyDependsOnOrder();
        }

        /// Marks the write as a possible retry, unless it is sent only once. A retry may have been executed before
        /// the forwarded write arrived.
        @Override
        public Put afterForwarding() {
            AttemptCount adjustedTries = tries == AttemptCount.ONLY ? AttemptCount.ONLY : AttemptCount.AGAIN;
            return new Put(key, mutation, past, operation, adjustedTries, writeQuorum);
        }
    }

    /// Executes a command, transaction or script at the first reachable replica of its keys. It is sent only once.
    ///
    /// @param keys one or more keys of one slot and one namespace, without duplicates
    /// @param program the encoded commands, which only the replica's runner interprets
    record Execute(java.util.List<Key> keys, Value program, OperationId operation) implements OfKey {

        public Execute {
            keys = java.util.List.copyOf(keys);
            Invariant.check(!keys.isEmpty(), "a program needs a key");
        }

        @Override
        public Key key() {
            return keys.getFirst();
        }

        @Override
        public boolean isWrite() {
            return true;
        }

        @Override
        public boolean replyDependsOnOrder() {
            return true;
        }
    }

    /// Reads keys that may be large collections. A replica executes the program on them, and the outcome is
    /// [Outcome.Executed]. For a single key without rows, the outcome is that of [Get].
    ///
    /// @param keys as in [Execute]
    /// @param readQuorum the read quorum R, or 0 to use the namespace's R
    /// @param element if not null, the program reads only this element. The outcome may then be
    ///     [Outcome.LookedUp]. This field is not sent to other nodes
    /// @param holdsSums see [OfKey#holdsSums]. This field is not sent either
    record Query(
            java.util.List<Key> keys,
            Value program,
            int readQuorum,
            @Nullable Element element,
            boolean holdsSums) implements OfKey {

        public Query(java.util.List<Key> keys, Value program, int readQuorum, @Nullable Element element) {
            this(keys, program, readQuorum, element, false);
        }

        public Query(java.util.List<Key> keys, Value program, int readQuorum) {
            this(keys, program, readQuorum, null);
        }

        public Query {
            keys = java.util.List.copyOf(keys);
            Invariant.check(!keys.isEmpty(), "a program needs a key");
        }

        @Override
        public Key key() {
            return keys.getFirst();
        }
    }

    /// An operation in a causal session. A read returns nothing older than the events of the partition that the
    /// session has seen. A write supersedes all values of the key that the session has seen.
    ///
    /// @param seen the last event of each writer that the session has seen
    record InSession(OfKey operation, VersionVector seen) implements OfKey {

        public InSession {
            Invariant.check(!(operation instanceof InSession), "an operation cannot be in more than one session");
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
        public boolean replyDependsOnOrder() {
            return operation.replyDependsOnOrder();
        }

        @Override
        public boolean holdsSums() {
            return operation.holdsSums();
        }

        @Override
        public OfKey afterForwarding() {
            return new InSession(operation.afterForwarding(), seen);
        }
    }

    /// Lists the keys of a partition that have a visible value. The keys are sorted by their unsigned hash, starting
    /// at `fromHash`. The coordinator asks R replicas and merges their replies.
    ///
    /// @param limit the maximum number of keys that each replica lists. The merged list may be longer
    /// @param database the database whose keys are listed
    /// @param readQuorum if not 0, the number of replicas to ask. Only leaderless keys are then listed. This field
    ///     is not sent to other nodes
    /// @param includesExpired whether leaderless keys are also listed if all their values have expired. This field
    ///     is not sent to other nodes
    record List(int partition, long fromHash, int limit, int database, int readQuorum, boolean includesExpired)
            implements ClientOperation {

        public List(int partition, long fromHash, int limit, int database) {
            this(partition, fromHash, limit, database, 0);
        }

        public List(int partition, long fromHash, int limit, int database, int readQuorum) {
            this(partition, fromHash, limit, database, readQuorum, false);
        }
    }

    /// Counts the keys of a partition that have a visible value.
    ///
    /// @param mayEstimate whether the number of `raft` keys may be estimated instead of reading them all. This
    ///     field is not sent to other nodes
    /// @param databases a bit set of the databases whose counts are needed. This field is not sent to other nodes
    record Count(int partition, boolean mayEstimate, int databases) implements ClientOperation {
        public Count(int partition) {
            this(partition, false, Key.ALL_DATABASES);
        }
    }

    /// Counts the replicas of a partition that durably hold the given events. This implements `WAIT`.
    ///
    /// @param events the last event of each writer that a replica must hold
    /// @param replicas the number of replicas to wait for. The wait also ends when all replicas hold the events
    /// @param waitMillis the maximum time to wait
    record Confirm(int partition, VersionVector events, int replicas, int waitMillis) implements ClientOperation {}
}
