package io.murmur.messaging.tracking;

import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Tracks the time up to which this node has received the changes of all other members. This node sends each member
/// *probes* with the current time. A member's reply follows all its earlier changes, so it proves that they have
/// arrived.
///
/// Uses only this node's monotonic clock. Not thread-safe.
final class Coverage {

    private static final class Source {
        /// The number of the next message expected from this member, or null before its first message.
        private @Nullable Long nextNumber;

        /// The send time of the last probe that this member has replied to, or null if it has not replied yet.
        private @Nullable Long probedNanos;
    }

    private final Map<NodeId, Source> sources = new TreeMap<>();

    void updateMembers(List<NodeId> others) {
        sources.keySet().retainAll(others);
        others.forEach(node -> sources.putIfAbsent(node, new Source()));
    }

    Set<NodeId> nodes() {
        return sources.keySet();
    }

    /// Records a message from a member's feed, and returns whether earlier messages may be missing.
    boolean recordAndDetectGap(NodeId from, TrackingMessage.Numbered message, Now now) {
        Source source = sources.get(from);
        if (source == null) {
            return false;
        }
        boolean isNext = source.nextNumber != null && source.nextNumber == message.number();
        source.nextNumber = message.number() + 1;
        // Ignore a reply with a future time, which was meant for an earlier process of this node.
        if (message instanceof TrackingMessage.Answer answer && now.hasReached(answer.nanos())) {
            source.probedNanos = answer.nanos();
        }
        return !isNext;
    }

    /// Returns whether every change that was stored before `nanos` has arrived or was reported as lost.
    boolean isCompleteUpTo(long nanos) {
        return sources.values().stream()
                .allMatch(source -> source.probedNanos != null && source.probedNanos - nanos >= 0);
    }
}
