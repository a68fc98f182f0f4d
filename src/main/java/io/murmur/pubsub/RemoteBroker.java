package io.murmur.pubsub;

import io.murmur.leaderless.operation.message.BrokerFrame;
import io.murmur.machine.Value;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The broker of one process of another node: a stream in each direction, and who waits for it. Not thread-safe.
///
/// Unreachable -> Open: membership reaches the process; a new stream begins with all subscriptions of this node.
/// Open -> Mute: the stream makes no progress, as with a version that has no broker; the process is only asked
/// for receipts. Mute -> Open: a frame of it arrives. Any -> Unreachable: membership says so. When a stream ends,
/// what it holds is dropped and nobody waits for it any more.
final class RemoteBroker {

    static final long TICK_MILLIS = 100;
    /// Ticks without progress until a process counts as mute, if it has never sent a frame.
    private static final int FIRST_PATIENCE = 15;
    private static final int PATIENCE = 50;
    /// One tick may come right after a segment was sent.
    private static final int RESEND_TICKS = 2;

    private record Waiter(long updates, int messages, CompletableFuture<Boolean> done) {}

    private final long ownBoot;
    private final long boot;
    private final Consumer<BrokerFrame> link;
    private final Supplier<OutgoingStream> streams;
    private final LongAdder dropped;
    private final ArrayDeque<Waiter> waiters = new ArrayDeque<>();
    private IncomingStream incoming;
    private @Nullable OutgoingStream outgoing;
    private boolean isReachable;
    private boolean hasSpoken;
    private boolean owesReceipt;
    private int idleTicks;

    /// @param streams begins a stream with the state of this node
    /// @param dropped counts the messages of streams that end
    RemoteBroker(
            long ownBoot, long boot, Consumer<BrokerFrame> link, Supplier<OutgoingStream> streams, LongAdder dropped) {
        this.ownBoot = ownBoot;
        this.boot = boot;
        this.link = link;
        this.streams = streams;
        this.dropped = dropped;
        this.incoming = new IncomingStream(boot, 0);
    }

    long boot() {
        return boot;
    }

    void reach(boolean now) {
        if (now && !isReachable) {
            open();
        } else if (!now) {
            end();
        }
        isReachable = now;
    }

    private void open() {
        outgoing = streams.get();
        idleTicks = 0;
    }

    private void end() {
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

    /// Whether [#counts] has all topics of that node.
    boolean isListed() {
        return incoming.isListed();
    }

    TopicCounts counts() {
        return incoming.counts();
    }

    /// Whether that node may have a subscriber for the messages of `channel`.
    boolean wants(Topic channel) {
        return isOpen() && (!isListed() || counts().receivers(channel) > 0);
    }

    /// Estimated memory of what waits for that node.
    long backlogBytes() {
        return outgoing == null ? 0 : outgoing.waitingBytes() + 64L * waiters.size();
    }

    void send(byte[] update) {
        if (outgoing != null) {
            outgoing.add(update);
        }
    }

    /// Completes with true when all that was sent has taken effect there and the topics of that node are known here, or
    /// with false when the stream ends.
    ///
    /// @param messages how many are dropped in that case
    CompletableFuture<Boolean> acknowledged(int messages) {
        if (outgoing == null) {
            return CompletableFuture.completedFuture(false);
        }
        Waiter waiter = new Waiter(outgoing.updates(), messages, new CompletableFuture<>());
        waiters.add(waiter);
        release();
        return waiter.done();
    }

    /// Takes a frame of the process, and returns the stream that it has continued; null if there is none.
    @Nullable
    IncomingStream take(
            BrokerFrame frame,
            Consumer<Update.Published> messages,
            Consumer<EventSetting> settings,
            Consumer<Value> relayed) {
        hasSpoken = true;
        owesReceipt |= frame.wantsReceipt();
        if (isReachable && outgoing == null) {
            open();
        }
        if (outgoing != null && frame.receipt().boot() == ownBoot && outgoing.acknowledge(frame.receipt())) {
            idleTicks = 0;
        }
        if (frame.stream() > incoming.number()) {
            incoming = new IncomingStream(boot, frame.stream());
        }
        boolean continues = frame.stream() != 0 && frame.stream() == incoming.number();
        if (continues) {
            incoming.take(frame.sequence(), frame.segment(), messages, settings, relayed);
        }
        release();
        return continues ? incoming : null;
    }

    private void release() {
        while (outgoing != null
                && isListed()
                && !waiters.isEmpty()
                && waiters.element().updates() <= outgoing.applied()) {
            waiters.remove().done().complete(true);
        }
    }

    void oweReceipt() {
        owesReceipt = true;
    }

    /// Sends what may be sent now.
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

    /// Whether an answer of the process is outstanding.
    boolean needsTicks() {
        return isReachable && (outgoing == null || !isListed() || outgoing.applied() < outgoing.updates());
    }

    void tick() {
        if (!needsTicks()) {
            idleTicks = 0;
            return;
        }
        if (++idleTicks >= (hasSpoken ? PATIENCE : FIRST_PATIENCE)) {
            end();
        }
        if (idleTicks % RESEND_TICKS == 0) {
            OutgoingStream stream = outgoing;
            if (stream != null) {
                stream.underWay().forEach(segment -> transmit(stream, segment));
            }
            sendReceipt(true);
        }
    }

    private void transmit(OutgoingStream stream, OutgoingStream.Segment segment) {
        owesReceipt = false;
        link.accept(new BrokerFrame(
                ownBoot, stream.number(), segment.sequence(), segment.bytes(), true, incoming.receipt()));
    }

    private void sendReceipt(boolean wantsOne) {
        owesReceipt = false;
        link.accept(new BrokerFrame(ownBoot, 0, 0, Value.EMPTY, wantsOne, incoming.receipt()));
    }
}
