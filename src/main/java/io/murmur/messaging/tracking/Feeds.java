package io.murmur.messaging.tracking;

import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;

/// Sends the changes of this node to the nodes that have recently probed it. A *feed* is the numbered sequence of
/// messages to one such node. Not thread-safe.
final class Feeds {

    /// The time without a probe after which a feed ends.
    private static final int FEED_TIMEOUT_MILLIS = 5_000;

    /// The size of each feed's range of message numbers. With separate ranges, the receiver treats the start of a
    /// new feed as a loss.
    private static final long NUMBERS_PER_FEED = 1L << 40;

    private static final class Feed {
        private long nextNumber;
        private long deadlineNanos;

        private Feed(long firstNumber) {
            this.nextNumber = firstNumber;
        }
    }

    private final Map<NodeId, Feed> feeds = new TreeMap<>();
    private final Tracking.Host host;
    private long lastRangeStart;

    /// @param boot a random number that identifies this process
    Feeds(long boot, Tracking.Host host) {
        this.lastRangeStart = boot;
        this.host = host;
    }

    boolean isEmpty() {
        return feeds.isEmpty();
    }

    /// Replies to a probe, and starts or prolongs the feed to its sender.
    void answer(NodeId from, TrackingMessage.Probe probe, Now now) {
        Feed feed = feeds.computeIfAbsent(from, _ -> new Feed(lastRangeStart += NUMBERS_PER_FEED));
        feed.deadlineNanos = now.nanosAfterMillis(FEED_TIMEOUT_MILLIS);
        host.send(from, new TrackingMessage.Answer(feed.nextNumber++, probe.nanos()).encode());
    }

    /// Sends a message to every feed.
    ///
    /// @param message creates the message for a given sequence number
    void sendToAll(LongFunction<TrackingMessage.Numbered> message) {
        feeds.forEach(
                (node, feed) -> host.send(node, message.apply(feed.nextNumber++).encode()));
    }

    void removeExpired(Now now) {
        feeds.values().removeIf(feed -> now.hasReached(feed.deadlineNanos));
    }
}
