package io.murmur.leaderless.antientropy;

import io.murmur.cluster.ring.ClusterId;
import io.murmur.leaderless.antientropy.message.KeyedObject;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.transport.wire.FrameEncoder;
import io.murmur.transport.wire.FrameHeader;
import io.murmur.transport.wire.FrameLimits;
import io.murmur.transport.wire.FramedMessage;
import io.murmur.transport.wire.Timing;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/// Connects two nodes with a latency of one millisecond and counts their traffic. Messages are lost only if a test
/// asks for it.
final class TwoNodeExchange {

    /// The maximum size of one announcement, including its frame.
    static final int ANNOUNCEMENT_BYTES = 124;

    private static final long MILLI = 1_000_000;

    private record Said(NodeId from, NodeId to, Message message) {}

    private final ModelNode one;
    private final ModelNode two;
    private final Deque<Said> said = new ArrayDeque<>();
    private final FrameEncoder encoder = new FrameEncoder(new FrameLimits(64 << 20, 16));
    private Predicate<Message> loses = _ -> false;
    private long millis;
    private long frames;
    private long bytes;
    private long objectBytes;
    private long objects;
    private long announcements;
    private long announcementBytes;

    TwoNodeExchange(ModelNode one, ModelNode two) {
        this.one = one;
        this.two = two;
    }

    void loses(Predicate<Message> lost) {
        loses = lost;
    }

    /// Advances time until `done` is true, for at most `millisMax`.
    ///
    /// @return whether `done` became true
    boolean runUntil(BooleanSupplier done, long millisMax) {
        long limit = millis + millisMax;
        boolean isDone = done.getAsBoolean();
        while (!isDone && millis < limit) {
            millis++;
            boolean isTick = millis % 50 == 0;
            if (said.isEmpty() && !isTick) {
                // No node changes, and the condition may be expensive.
                continue;
            }
            for (int waiting = said.size(); waiting > 0; waiting--) {
                hear(said.removeFirst());
            }
            if (isTick) {
                say(one, one.tick(now()));
                say(two, two.tick(now()));
            }
            isDone = done.getAsBoolean();
        }
        return isDone;
    }

    private Now now() {
        return new Now(millis * MILLI, millis);
    }

    private void hear(Said heard) {
        ModelNode node = heard.to().equals(one.id()) ? one : two;
        say(node, node.on(heard.from(), heard.message(), now()));
    }

    private void say(ModelNode node, List<Output<ExchangeNotice>> outputs) {
        for (Output<ExchangeNotice> output : outputs) {
            if (output instanceof Output.Send<ExchangeNotice>(var to, var message, _)) {
                if (!to.equals(node.id())) {
                    count(node.id(), to, message);
                }
                if (to.equals(node.id()) || !loses.test(message)) {
                    said.add(new Said(node.id(), to, message));
                }
            }
        }
    }

    private void count(NodeId from, NodeId to, Message message) {
        FrameHeader header = new FrameHeader(new ClusterId(1, 2), new Peer(from, 1, 1), new Peer(to, 1, 1), 1, 1);
        var batch = encoder.encode(header, List.of(new FramedMessage(message, new Timing(0, 0, -1))));
        frames++;
        if (message instanceof SyncMessage.Announced) {
            announcements++;
            announcementBytes += batch.frames().getFirst().length();
        }
        bytes += batch.frames().getFirst().length();
        List<KeyedObject> carried = switch (message) {
            case SyncReply.MissingSent sent -> sent.objects();
            case SyncReply.ObjectsSent sent -> sent.objects();
            default -> List.of();
        };
        for (KeyedObject object : carried) {
            objects++;
            objectBytes += object.object().encoded().length;
        }
    }

    /// Returns the number of frames sent between the nodes so far.
    long frames() {
        return frames;
    }

    /// Returns the number of bytes sent between the nodes so far, excluding the objects themselves.
    long bytesBelowObjects() {
        return bytes - objectBytes;
    }

    long announcementBytes() {
        return announcementBytes;
    }

    long announcements() {
        return announcements;
    }

    long objects() {
        return objects;
    }
}
