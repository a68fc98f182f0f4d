package io.murmur.leaderless.operation;

import io.murmur.machine.Now;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The new operations of a coordinator that wait until fewer requests are in flight. Each connection starts only a
/// limited number of operations at a time, so a busy node reads from its clients more slowly.
///
/// Operations of this node's clients and forwarded ones each have their own limit and queue. Otherwise two nodes could
/// fill their tables with operations that they have forwarded to each other, and none would start.
final class WaitingOperations {

    private record Waiting(Ticket ticket, long endNanos) {}

    private final RequestTable requests;
    private final int inFlightMax;
    private final ArrayDeque<Waiting> own = new ArrayDeque<>();
    private final ArrayDeque<Waiting> forwarded = new ArrayDeque<>();

    /// @param requests the table, of which each kind of operation may fill half
    WaitingOperations(RequestTable requests) {
        this.requests = requests;
        this.inFlightMax = requests.capacity() / 2;
    }

    /// Adds an operation. It waits for at most half of its time, so that it can still finish if it starts.
    void add(Ticket ticket, Now now) {
        (ticket.isForwarded() ? forwarded : own)
                .add(new Waiting(ticket, now.nanosAfterMillis(ticket.remainingMillis(now) / 2)));
    }

    /// Removes and returns an operation that may start now, or returns null if there is none.
    @Nullable
    Ticket next() {
        if (!forwarded.isEmpty() && requests.forwardedCount() < inFlightMax) {
            return forwarded.remove().ticket();
        }
        boolean hasRoom = requests.size() - requests.forwardedCount() < inFlightMax;
        return hasRoom && !own.isEmpty() ? own.remove().ticket() : null;
    }

    /// Removes the operations that have waited too long.
    void expire(Now now, Consumer<Ticket> onExpired) {
        Predicate<Waiting> expires = waiting -> {
            boolean isExpired = now.hasReached(waiting.endNanos());
            if (isExpired) {
                onExpired.accept(waiting.ticket());
            }
            return isExpired;
        };
        own.removeIf(expires);
        forwarded.removeIf(expires);
    }
}
