package io.murmur.leaderless.purge;

import io.murmur.leaderless.antientropy.message.ListedKey;
import io.murmur.leaderless.replica.message.DeletedKey;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.IntervalSet;
import java.util.List;

/// The action on which a [PurgeRound] votes, and which all replicas of the partition then execute.
sealed interface PurgeSubject {

    int partition();

    /// Returns the number of keys, or 1 for a range of events.
    default int size() {
        return 1;
    }

    /// Returns the keys, in the order of their votes.
    List<DeletedKey> keys();

    ReplicaRequest voteRequest(Routing routing);

    ReplicaRequest executeRequest(Routing routing);

    /// Purges a deleted key.
    record DeadKey(ListedKey key) implements PurgeSubject {
        @Override
        public int partition() {
            return key.partition();
        }

        @Override
        public List<DeletedKey> keys() {
            return List.of(new DeletedKey(key.key(), key.digest()));
        }

        @Override
        public ReplicaRequest voteRequest(Routing routing) {
            return new ReplicaRequest.PurgeVote(routing, key.key(), key.digest());
        }

        @Override
        public ReplicaRequest executeRequest(Routing routing) {
            return new ReplicaRequest.Purge(routing, key.key(), key.digest());
        }
    }

    /// Purges several deleted keys. The replicas vote on each of them.
    record DeadKeys(int partition, List<DeletedKey> keys) implements PurgeSubject {
        @Override
        public int size() {
            return keys.size();
        }

        @Override
        public ReplicaRequest voteRequest(Routing routing) {
            return new ReplicaRequest.PurgeBatchVote(routing, keys);
        }

        @Override
        public ReplicaRequest executeRequest(Routing routing) {
            return new ReplicaRequest.PurgeBatch(routing, keys);
        }
    }

    /// Declares events void, because their writer creates no more events and no node has them.
    ///
    /// @param earlier the writer's missing counters below `from`, which are voted on next
    record LostEvents(int partition, ActorId actor, long from, long to, IntervalSet earlier) implements PurgeSubject {

        /// Returns the last range of `missing`, which must not be empty.
        static LostEvents lastOf(int partition, ActorId actor, IntervalSet missing) {
            long from = missing.from(missing.intervalCount() - 1);
            long to = missing.max();
            return new LostEvents(partition, actor, from, to, missing.minus(IntervalSet.EMPTY.with(from, to)));
        }

        @Override
        public List<DeletedKey> keys() {
            return List.of();
        }

        @Override
        public ReplicaRequest voteRequest(Routing routing) {
            return new ReplicaRequest.VoidVote(routing, actor, from, to);
        }

        @Override
        public ReplicaRequest executeRequest(Routing routing) {
            return new ReplicaRequest.FillVoid(routing, actor, from, to);
        }
    }
}
