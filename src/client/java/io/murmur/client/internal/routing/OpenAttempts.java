package io.murmur.client.internal.routing;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Tracks the attempts in flight on each connection, including those whose calls have already ended. Mutable.
///
/// A node replies to the attempts of a connection in order, so only the oldest attempt shows whether the connection
/// is stuck.
final class OpenAttempts {

    private final Map<Link, Deque<Attempt>> byLink = new LinkedHashMap<>();

    void add(Attempt attempt) {
        byLink.computeIfAbsent(attempt.link(), link -> new ArrayDeque<>()).add(attempt);
    }

    void remove(Attempt attempt, long nowNanos) {
        Deque<Attempt> queue = byLink.get(attempt.link());
        if (queue != null && queue.remove(attempt) && !queue.isEmpty()) {
            // The next attempt has been queued behind this one, so its own wait starts only now.
            queue.element().waitingSinceNanos = nowNanos;
        }
    }

    int countOn(Link link) {
        Deque<Attempt> queue = byLink.get(link);
        return queue == null ? 0 : queue.size();
    }

    /// Returns the oldest attempt of each connection.
    List<Attempt> oldestPerConnection() {
        byLink.values().removeIf(Deque::isEmpty);
        return byLink.values().stream().map(Deque::element).toList();
    }

    boolean hasAttemptWith(Identity identity) {
        return byLink.values().stream()
                .flatMap(Deque::stream)
                .anyMatch(attempt ->
                        Objects.requireNonNull(attempt.call).identity().equals(identity));
    }
}
