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
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// A coordinator's queue of keys that hold both live and expired values. Each key waits for a [DropExpired] write,
/// which removes the expired values. In a linked cluster it waits twice, before and after [LinkedRenewals].
///
/// The queue is not durable, and a key leaves it even if too few replicas are reachable. A later use adds it again.
final class Cleanups {

    /// The minimum time between the expiry of a value and its removal. A renewal that was in flight when the value
    /// expired can still arrive during this time.
    static final long GRACE_MILLIS = 1_000;

    private static final int KEYS_MAX = 1_024;

    /// A key whose time has come.
    ///
    /// @param hasAskedLinked whether the linked regions have replied
    record Due(Key key, DropExpired write, boolean hasAskedLinked) {}

    /// @param write null until the linked regions have been asked
    private record Waiting(long dueNanos, @Nullable DropExpired write) {}

    private final SequencedMap<Key, Waiting> queue = new LinkedHashMap<>();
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
        if (queue.size() < KEYS_MAX && DropExpired.isDue(object, now.wallMillis())) {
            queue.putIfAbsent(key, new Waiting(now.nanosAfterMillis(GRACE_MILLIS), null));
        }
    }

    /// Queues a key again when the linked regions have replied. The wait lets their latest writes arrive.
    void resume(Key key, DropExpired write, Now now) {
        queue.putLast(key, new Waiting(now.nanosAfterMillis(GRACE_MILLIS), write));
    }

    boolean isEmpty() {
        return queue.isEmpty() && conversions.isEmpty();
    }

    boolean isDue(Now now) {
        return !queue.isEmpty() && now.hasReached(queue.firstEntry().getValue().dueNanos());
    }

    /// Removes the next key that is due.
    Due next(Now now) {
        Map.Entry<Key, Waiting> first = queue.pollFirstEntry();
        DropExpired write = first.getValue().write();
        return write == null
                ? new Due(first.getKey(), new DropExpired(now.wallMillis() - GRACE_MILLIS), false)
                : new Due(first.getKey(), write, true);
    }

    static ClientOperation.Put putOf(Key key, Mutation write) {
        return new ClientOperation.Put(key, write, null, OperationId.CLEANUP, AttemptCount.ONLY, 0);
    }
}
