package io.murmur.leaderless.operation.message;

import io.murmur.leaderless.replica.message.KeyCounts;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result of an operation.
public sealed interface Outcome extends Message {

    /// The merged object of R replicas; [StoredObject#ABSENT] if the key does not exist.
    record Read(StoredObject object) implements Outcome {}

    /// The write is durable on W replicas.
    ///
    /// @param past the events that were written or superseded, for the causal context of the next write
    /// @param existed whether the key had a visible value before, at the coordinator's own replica
    /// @param number according to W replicas: the new value of a counter, or the number of elements added or
    ///     removed; 0 for other writes
    record Written(CausalPast past, boolean existed, long number) implements Outcome {

        /// For a write of the whole key.
        public Written(CausalPast past, boolean existed) {
            this(past, existed, 0);
        }
    }

    /// The reply to a read of a key that another replication model holds: only what commands need that go through
    /// all keys. It never leaves the node.
    ///
    /// @param type as `TYPE` shows it; null if the key does not exist
    /// @param expiresAt in milliseconds since 1970; negative if the key does not expire
    record Described(@Nullable String type, long expiresAt) implements Outcome {}

    /// One page of keys.
    ///
    /// @param nextHash start of the next page, unless this is the last
    record Listed(List<Key> keys, long nextHash, boolean last) implements Outcome {
        public Listed {
            keys = List.copyOf(keys);
        }
    }

    /// Numbers of keys, or one number of replicas.
    record Counted(KeyCounts numbers) implements Outcome {
        public Counted(long number) {
            this(KeyCounts.of(number));
        }

        /// The number of replicas, or of keys in database 0.
        public long number() {
            return numbers.in(0);
        }
    }

    record Failed(Failure failure) implements Outcome {}
}
