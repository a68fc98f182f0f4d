package io.murmur.actor;

import io.murmur.transport.wire.DropReason;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/// Counters of the traffic between this node and the others since it started. Thread-safe; each number only rises.
public final class FrameStatistics {

    private final LongAdder framesOut = new LongAdder();
    private final LongAdder bytesOut = new LongAdder();
    private final LongAdder membershipBytesOut = new LongAdder();
    private final LongAdder messagesOut = new LongAdder();
    private final LongAdder linked = new LongAdder();
    private final LongAdder crowdedOut = new LongAdder();
    private final LongAdder framesIn = new LongAdder();
    private final LongAdder bytesIn = new LongAdder();
    private final LongAdder messagesIn = new LongAdder();
    private final LongAdder unaddressed = new LongAdder();
    private final LongAdder expired = new LongAdder();
    private final Map<DropReason, LongAdder> dropped = new EnumMap<>(DropReason.class);

    public FrameStatistics() {
        for (DropReason reason : DropReason.values()) {
            dropped.put(reason, new LongAdder());
        }
    }

    /// Counts a frame that was passed to the transport.
    public void recordSent(int bytes) {
        framesOut.increment();
        bytesOut.add(bytes);
    }

    /// Works like [#recordSent] for heartbeats, gossip, and messages that form or join a cluster.
    public void recordSentForMembership(int bytes) {
        recordSent(bytes);
        membershipBytesOut.add(bytes);
    }

    /// Counts a frame that was sent over a direct connection instead of Pekko's remoting.
    public void linked() {
        linked.increment();
    }

    /// Counts a frame that was dropped because too much data was already queued for its destination.
    public void crowdedOut() {
        crowdedOut.increment();
    }

    public void recordSentMessages(int messages) {
        messagesOut.add(messages);
    }

    /// Counts a frame that was received and accepted.
    public void recordReceived(int bytes, int messages) {
        framesIn.increment();
        bytesIn.add(bytes);
        messagesIn.add(messages);
    }

    /// Counts a received frame that was dropped.
    public void dropped(DropReason reason) {
        // Every reason has a counter. The default only avoids a null check.
        dropped.getOrDefault(reason, unaddressed).increment();
    }

    /// Counts messages that were dropped because this process does not know their destination yet.
    public void unaddressed(int messages) {
        unaddressed.add(messages);
    }

    /// Counts a request that was dropped because its sender had stopped waiting.
    public void expired() {
        expired.increment();
    }

    public long membershipBytesOut() {
        return membershipBytesOut.sum();
    }

    public long framesOut() {
        return framesOut.sum();
    }

    /// Returns the number of frames that were sent over a direct connection.
    public long linkedOut() {
        return linked.sum();
    }

    /// Returns the number of frames that were dropped because the queue for their destination was full.
    public long framesCrowdedOut() {
        return crowdedOut.sum();
    }

    public long bytesOut() {
        return bytesOut.sum();
    }

    public long messagesOut() {
        return messagesOut.sum();
    }

    public long framesIn() {
        return framesIn.sum();
    }

    public long bytesIn() {
        return bytesIn.sum();
    }

    public long messagesIn() {
        return messagesIn.sum();
    }

    /// Returns the number of messages that were dropped because their destination was not known yet.
    public long unaddressed() {
        return unaddressed.sum();
    }

    public long expiredCount() {
        return expired.sum();
    }

    public long droppedCount(DropReason reason) {
        return dropped.getOrDefault(reason, unaddressed).sum();
    }
}
