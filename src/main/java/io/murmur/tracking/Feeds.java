package io.murmur.tracking;

import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;

/// Sends the changes of this node to the nodes that have recently probed it. A *feed* is the numbered sequence of
/// messages to one such node. Not thread-safe.
final class Feeds {

    /// The time without a probe after which a feed ends.
    private static final int LIFE_MILLIS = 5_000;

    /// The size of each feed's range of message numbers. With separate ranges, the receiver treats the start of a
    /// new feed as a loss.
    private static final long NUMBERS_PER_FEED = 1L << 40;

    private static final class Feed {
        private long next;
        private long endNanos;

        private Feed(long first) {
            this.next = first;
        }
    }

    private final Map<NodeId, Feed> feeds = new TreeMap<>();
    private final Tracking.Host host;
    private long lastFirst;

    /// @param boot a random number that identifies this process
    Feeds(long boot, Tracking.Host host) {
        this.lastFirst = boot;
        this.host = host;
    }

    boolean isEmpty() {
        return feeds.isEmpty();
    }

    /// Replies to a probe, and starts or prolongs the feed to its sender.
    void answer(NodeId from, TrackingMessage.Probe probe, Now now) {
        Feed feed = feeds.computeIfAbsent(from, _ -> new Feed(lastFirst += NUMBERS_PER_FEED));
        feed.endNanos = now.nanosAfterMillis(LIFE_MILLIS);
        host.send(from, new TrackingMessage.Answer(feed.next++, probe.nanos()).encode());
    }

    /// Sends a message to every feed.
    ///
    /// @param message creates the message for a given sequence number
    void sendToAll(LongFunction<TrackingMessage.Numbered> message) {
        feeds.forEach((node, feed) -> host.send(node, message.apply(feed.next++).encode()));
    }

    void endUnused(Now now) {
        feeds.values().removeIf(feed -> now.hasReached(feed.endNanos));
    }
}
