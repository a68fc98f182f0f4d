package io.murmur.tracking;

import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Knows up to which moment this node has received the changes of all other members. Uses only this node's monotonic
/// clock. Not thread-safe.
final class Coverage {

    private static final class Source {
        /// The number of the next message of its feed; null before the first.
        private @Nullable Long expected;

        /// When the last probe that it has answered was sent; null if it has answered none.
        private @Nullable Long probedNanos;
    }

    private final Map<NodeId, Source> sources = new TreeMap<>();

    void follow(List<NodeId> others) {
        sources.keySet().retainAll(others);
        others.forEach(node -> sources.putIfAbsent(node, new Source()));
    }

    Set<NodeId> nodes() {
        return sources.keySet();
    }

    /// Takes a message of a feed, and returns whether earlier ones may be missing.
    boolean revealsLoss(NodeId from, TrackingMessage.Numbered message, Now now) {
        Source source = sources.get(from);
        if (source == null) {
            return false;
        }
        boolean isNext = source.expected != null && source.expected == message.number();
        source.expected = message.number() + 1;
        // An answer from the future was meant for an earlier process.
        if (message instanceof TrackingMessage.Answer answer && now.hasReached(answer.nanos())) {
            source.probedNanos = answer.nanos();
        }
        return !isNext;
    }

    /// Whether every change that was stored before this moment has arrived, or was reported as lost.
    boolean reaches(long nanos) {
        return sources.values().stream()
                .allMatch(source -> source.probedNanos != null && source.probedNanos - nanos >= 0);
    }
}
