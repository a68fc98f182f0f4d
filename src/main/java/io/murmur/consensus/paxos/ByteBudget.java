package io.murmur.consensus.paxos;

import io.murmur.machine.Now;
import java.util.LinkedHashMap;

/// Limits the memory of one kind of work across all Paxos replicas of a node. Not thread-safe.
final class ByteBudget {

    private record Reservation(long bytes, long deadlineNanos) {}

    private final long bytesMax;
    private final LinkedHashMap<Long, Reservation> reservations = new LinkedHashMap<>();
    private long reservedBytes;

    ByteBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// Returns whether more work may start. A reservation stops counting after a timeout, because its replica may have
    /// been dropped.
    boolean hasRoom(Now now) {
        while (!reservations.isEmpty()
                && now.hasReached(reservations.firstEntry().getValue().deadlineNanos())) {
            release(reservations.firstEntry().getKey());
        }
        return reservedBytes < bytesMax;
    }

    void reserve(long requestId, long bytes, Now now) {
        reservations.put(requestId, new Reservation(bytes, now.nanosAfterMillis(Proposer.TIMEOUT_MILLIS)));
        reservedBytes += bytes;
    }

    void release(long requestId) {
        Reservation ended = reservations.remove(requestId);
        reservedBytes -= ended == null ? 0 : ended.bytes();
    }
}
