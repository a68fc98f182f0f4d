package io.murmur.leaderless.operation.message;

import io.murmur.leaderless.replica.message.KeyCounts;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result of a [ClientOperation].
public sealed interface Outcome extends Message {

    /// Returns the context of the keys after a write, or null if nothing was written.
    default @Nullable VersionVector writtenContext() {
        return this instanceof Written written
                ? written.past().context()
                : this instanceof Executed executed && executed.hasWritten() ? executed.context() : null;
    }

    /// Returns the object of a [Read] or [LookedUp], and otherwise null.
    default @Nullable StoredObject object() {
        return this instanceof LookedUp lookedUp ? lookedUp.element() : null;
    }

    /// The result of a read: the merged object of R replicas, or [StoredObject#ABSENT] if the key does not exist.
    record Read(StoredObject object) implements Outcome {}

    /// The result of looking up one element of a large collection. It is never sent to another node.
    ///
    /// @param element an object that has only this element. It must not be merged with other objects of the key
    /// @param context the writes of the collection that the lookup has seen
    record LookedUp(StoredObject element, VersionVector context) implements Outcome {}

    /// The result of a write that is durable on W replicas.
    ///
    /// @param past the events that were written or superseded. The client may send them as the causal context of
    ///     its next write
    /// @param existed whether the key had a visible value on the coordinator's replica before the write
    /// @param number the new value of a counter, or the number of added or removed elements, according to W
    ///     replicas. It is 0 for other writes
    record Written(CausalPast past, boolean existed, long number) implements Outcome {

        /// Creates the result of a write that affects the whole key.
        public Written(CausalPast past, boolean existed) {
            this(past, existed, 0);
        }
    }

    /// The result of a program whose effects are durable on W replicas.
    ///
    /// @param result the encoded reply
    /// @param context the events that the program has seen or created
    /// @param hasWritten whether the program had an effect
    record Executed(Value result, VersionVector context, boolean hasWritten) implements Outcome {}

    /// The result of a read of a `raft` or `paxos` key. It contains only the facts that commands need when they
    /// iterate over all keys. It is never sent to another node.
    ///
    /// @param type the type as `TYPE` shows it, or null if the key does not exist
    /// @param expiresAt the expiry time in milliseconds since 1970, or a negative number if the key does not expire
    record Described(@Nullable String type, long expiresAt) implements Outcome {}

    /// One page of keys.
    ///
    /// @param nextHash the hash at which the next page starts, unless this is the last page
    /// @param agreedKeys the keys for which all replicas have the same object. Only a listing with its own read
    ///     quorum reports them. This field is not sent to other nodes
    record Listed(List<Key> keys, long nextHash, boolean last, List<Key> agreedKeys) implements Outcome {
        public Listed {
            keys = List.copyOf(keys);
            agreedKeys = List.copyOf(agreedKeys);
        }

        public Listed(List<Key> keys, long nextHash, boolean last) {
            this(keys, nextHash, last, List.of());
        }
    }

    /// The result of a count: the number of keys in each database, or a number of replicas.
    record Counted(KeyCounts numbers) implements Outcome {
        public Counted(long number) {
            this(KeyCounts.of(number));
        }

        /// Returns the number of replicas, or the number of keys in database 0.
        public long number() {
            return numbers.in(0);
        }
    }

    record Failed(Failure failure) implements Outcome {}
}
