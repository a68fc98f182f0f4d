package io.murmur.sim;

import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.transport.wire.message.Relayed;

/// The network from one region to the others, with a fixed delay and bandwidth. It keeps the order of the messages,
/// as a link's connection does, and counts the objects in them.
final class SimWan {

    private final World world;
    private final long delayNanos;
    private final long bytesPerSecond;
    private long busyUntilNanos;
    private long objects;

    SimWan(World world, long delayMillis, long bytesPerSecond) {
        this.world = world;
        this.delayNanos = delayMillis * World.MILLI;
        this.bytesPerSecond = bytesPerSecond;
    }

    /// Queues a message, and returns the time until it arrives.
    long transitNanos(Relayed relayed) {
        objects += switch (relayed.message()) {
            case SyncMessage.Offered offered ->
                offered.deltas().page().objects().size();
            case SyncReply.DeltasSent deltas -> deltas.page().objects().size();
            case SyncReply.MissingSent page -> page.objects().size();
            case SyncReply.ObjectsSent page -> page.objects().size();
            default -> 0;
        };
        busyUntilNanos = Math.max(busyUntilNanos, world.nanos())
                + relayed.body().length() * 1_000L * World.MILLI / bytesPerSecond;
        return busyUntilNanos - world.nanos() + delayNanos;
    }

    long objects() {
        return objects;
    }
}
