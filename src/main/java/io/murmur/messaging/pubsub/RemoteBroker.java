package io.murmur.messaging.pubsub;

import io.murmur.leaderless.operation.message.BrokerFrame;
import io.murmur.machine.Value;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// This node's view of the broker in one process of another node. It has a stream in each direction, and the futures
/// that wait for acknowledgments. Not thread-safe.
///
/// State changes:
///
/// - Unreachable -> Open: membership reports the process as reachable. A new stream begins with all subscriptions of
///   this node.
/// - Open -> Mute: the stream makes no progress, for example because the peer's release has no broker. The process is
///   then only asked for receipts.
/// - Mute -> Open: a frame arrives from the process.
/// - Any state -> Unreachable: membership reports the process as unreachable.
///
/// When the outgoing stream ends, its contents are dropped and its futures complete with false.
final class RemoteBroker {

    static final long TICK_MILLIS = 100;
    /// The number of ticks without progress after which a process that has never sent a frame counts as mute.
    private static final int FIRST_TIMEOUT_TICKS = 15;
    private static final int TIMEOUT_TICKS = 50;
    /// The number of ticks between resends. It is more than one, because a tick may come right after a segment was
    /// sent.
    private static final int RESEND_TICKS = 2;

    /// A future that completes once the other node has applied `updates` updates.
    private record Waiter(long updates, int messages, CompletableFuture<Boolean> done) {}

    private final long localBootId;
    private final long bootId;
    private final Consumer<BrokerFrame> link;
    private final Supplier<OutgoingStream> streamFactory;
    private final LongAdder dropped;
    private final ArrayDeque<Waiter> waiters = new ArrayDeque<>();
    private IncomingStream incoming;
    private @Nullable OutgoingStream outgoing;
    private boolean isReachable;
    private boolean hasReceivedFrame;
    private boolean owesReceipt;
    private int idleTicks;

    /// @param streamFactory creates a stream that begins with the current state of this node
    /// @param dropped counts the messages that are lost when a stream ends
    RemoteBroker(
            long localBootId,
            long bootId,
            Consumer<BrokerFrame> link,
            Supplier<OutgoingStream> streamFactory,
            LongAdder dropped) {
        this.localBootId = localBootId;
        this.bootId = bootId;
        this.link = link;
        this.streamFactory = streamFactory;
        this.dropped = dropped;
        this.incoming = new IncomingStream(bootId, 0);
    }

    long bootId() {
        return bootId;
    }

    void setReachable(boolean isReachableNow) {
        if (isReachableNow && !isReachable) {
            openStream();
        } else if (!isReachableNow) {
            closeStream();
        }
        isReachable = isReachableNow;
    }

    private void openStream() {
        outgoing = streamFactory.get();
        idleTicks = 0;
    }

    private void closeStream() {
        outgoing = null;
        while (!waiters.isEmpty()) {
            Waiter waiter = waiters.remove();
            dropped.add(waiter.messages());
            waiter.done().complete(false);
        }
    }

    boolean isOpen() {
        return outgoing != null;
    }

    /// Returns whether [#counts] has all topics of the other node.
    boolean hasAllTopics() {
        return incoming.hasAllTopics();
    }

    TopicCounts counts() {
        return incoming.counts();
    }

    /// Returns whether the other node may have a subscriber for `channel`.
    boolean wants(Topic channel) {
        return isOpen() && (!hasAllTopics() || counts().receivers(channel) > 0);
    }

    /// Returns the estimated memory of the updates and futures that wait for the other node.
    long backlogBytes() {
        return outgoing == null ? 0 : outgoing.waitingBytes() + 64L * waiters.size();
    }

    void send(byte[] update) {
        if (outgoing != null) {
            outgoing.add(update);
        }
    }

    /// Returns a future that completes with true once all sent updates have taken effect at the other node and its
    /// topics are known here. It completes with false if the stream ends first.
    ///
    /// @param messages the number of messages to count as dropped in that case
    CompletableFuture<Boolean> whenAcknowledged(int messages) {
        if (outgoing == null) {
            return CompletableFuture.completedFuture(false);
        }
        Waiter waiter = new Waiter(outgoing.updates(), messages, new CompletableFuture<>());
        waiters.add(waiter);
        completeWaiters();
        return waiter.done();
    }

    /// Processes a frame from the other node. Returns the incoming stream that the frame belongs to, or null if it
    /// belongs to no current stream.
    @Nullable
    IncomingStream receive(
            BrokerFrame frame,
            Consumer<Update.Published> messages,
            Consumer<EventSetting> settings,
            Consumer<Update.Relayed> relayed) {
        hasReceivedFrame = true;
        owesReceipt |= frame.wantsReceipt();
        // A frame from a mute process shows that it responds again.
        if (isReachable && outgoing == null) {
            openStream();
        }
        if (outgoing != null && frame.receipt().boot() == localBootId && outgoing.acknowledge(frame.receipt())) {
            idleTicks = 0;
        }
        // A higher stream number means that the sender has started over. The new stream repeats all its topics.
        if (frame.stream() > incoming.number()) {
            incoming = new IncomingStream(bootId, frame.stream());
        }
        // Stream number 0 marks a frame that carries only a receipt.
        boolean isCurrentStream = frame.stream() != 0 && frame.stream() == incoming.number();
        if (isCurrentStream) {
            incoming.receive(frame.sequence(), frame.segment(), messages, settings, relayed);
        }
        completeWaiters();
        return isCurrentStream ? incoming : null;
    }

    private void completeWaiters() {
        while (outgoing != null
                && hasAllTopics()
                && !waiters.isEmpty()
                && waiters.element().updates() <= outgoing.appliedUpdates()) {
            waiters.remove().done().complete(true);
        }
    }

    void oweReceipt() {
        owesReceipt = true;
    }

    /// Sends as many segments as the window allows, and a receipt if one is owed.
    void flush() {
        OutgoingStream stream = outgoing;
        if (stream != null) {
            for (var segment = stream.next(); segment != null; segment = stream.next()) {
                transmit(stream, segment);
            }
        }
        if (owesReceipt) {
            sendReceipt(false);
        }
    }

    /// Returns whether a reply from the other node is outstanding.
    boolean needsTicks() {
        return isReachable && (outgoing == null || !hasAllTopics() || outgoing.appliedUpdates() < outgoing.updates());
    }

    void tick() {
        if (!needsTicks()) {
            idleTicks = 0;
            return;
        }
        if (++idleTicks >= (hasReceivedFrame ? TIMEOUT_TICKS : FIRST_TIMEOUT_TICKS)) {
            closeStream();
        }
        if (idleTicks % RESEND_TICKS == 0) {
            OutgoingStream stream = outgoing;
            if (stream != null) {
                stream.inFlight().forEach(segment -> transmit(stream, segment));
            }
            sendReceipt(true);
        }
    }

    private void transmit(OutgoingStream stream, OutgoingStream.Segment segment) {
        owesReceipt = false;
        link.accept(new BrokerFrame(
                localBootId, stream.number(), segment.sequence(), segment.bytes(), true, incoming.receipt()));
    }

    private void sendReceipt(boolean wantsReceipt) {
        owesReceipt = false;
        link.accept(new BrokerFrame(localBootId, 0, 0, Value.EMPTY, wantsReceipt, incoming.receipt()));
    }
}
