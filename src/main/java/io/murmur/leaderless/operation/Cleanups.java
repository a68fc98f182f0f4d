package io.murmur.leaderless.operation;

import io.murmur.leaderless.conversion.Conversions;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.DropExpired;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// A coordinator's queue of keys that hold both live and expired values. Each key waits for a [DropExpired] write,
/// which removes the expired values.
///
/// The queue is not durable, and a key leaves it even if too few replicas are reachable. Its next write adds it again.
final class Cleanups {

    /// The minimum time between the expiry of a value and its removal. A renewal that was in flight when the value
    /// expired can still arrive during this time.
    static final long GRACE_MILLIS = 1_000;

    private static final int KEYS_MAX = 1_024;

    private final SequencedMap<Key, Long> dueNanos = new LinkedHashMap<>();
    private final Conversions conversions;

    Cleanups(Conversions conversions) {
        this.conversions = conversions;
    }

    /// Checks the object that a client's operation has read or written. If necessary, queues its key for a cleanup,
    /// for a conversion (`Conversions`), or for both.
    void consider(Key key, StoredObject object, Ticket ticket, Now now) {
        if (ticket.isInternal()) {
            return;
        }
        if (ticket.operation().isWrite()) {
            conversions.consider(key, object, now);
        } else {
            conversions.considerRead(key, object, now);
        }
        if (dueNanos.size() < KEYS_MAX && DropExpired.isDue(object, now.wallMillis())) {
            dueNanos.putIfAbsent(key, now.nanosAfterMillis(GRACE_MILLIS));
        }
    }

    boolean isEmpty() {
        return dueNanos.isEmpty() && conversions.isEmpty();
    }

    boolean isDue(Now now) {
        return !dueNanos.isEmpty() && now.hasReached(dueNanos.firstEntry().getValue());
    }

    /// Removes the next key that is due, and returns its write.
    ClientOperation.Put next(Now now) {
        return putOf(dueNanos.pollFirstEntry().getKey(), new DropExpired(now.wallMillis() - GRACE_MILLIS));
    }

    static ClientOperation.Put putOf(Key key, Mutation write) {
        return new ClientOperation.Put(key, write, null, OperationId.CLEANUP, AttemptCount.ONLY, 0);
    }
}
