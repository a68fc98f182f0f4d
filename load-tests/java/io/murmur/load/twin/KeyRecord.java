package io.murmur.load.twin;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.NavigableSet;
import java.util.TreeSet;

/// What the client remembers about a key. Its contents are in Redis.
final class KeyRecord {

    enum State {
        /// Murmur and Redis must agree.
        COMPARED,
        /// A command had an unknown outcome, or ran while an expiry time passed. Redis will get Murmur's contents.
        UNCERTAIN,
        /// A difference was reported. The key will be deleted, so that it is reported only once.
        WRONG
    }

    private static final int LINES_MAX = 12;

    private final Deque<String> lines = new ArrayDeque<>();

    /// The times at which the key or a field may expire. Replaced times stay, which only costs a few commands.
    final NavigableSet<Long> times = new TreeSet<>();

    State state = State.COMPARED;

    /// Whether the key's last command ran during a fault, so that a replica has probably missed it.
    boolean isMissed;

    boolean mayExpireBetween(long fromMillis, long toMillis) {
        return !times.subSet(fromMillis, true, toMillis, true).isEmpty();
    }

    void note(String line) {
        lines.addLast(line);
        if (lines.size() > LINES_MAX) {
            lines.removeFirst();
        }
    }

    /// Returns the last notes, each in an indented line.
    String history() {
        return "\n    " + String.join("\n    ", lines);
    }
}
