package io.murmur.replication.linked;

import io.murmur.actor.Outbox;
import io.murmur.cluster.linked.RegionHeartbeat;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.server.redis.session.IncomingLink;
import io.murmur.transport.wire.LinkStreamReader;
import io.murmur.transport.wire.message.Relayed;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Passes on what arrives over one connection of a linked cluster to the members of this one. Not thread-safe.
///
/// Only the target of a message decides whether to accept it. So this node also relays while its own link is broken.
final class LinkRelay implements IncomingLink {

    /// The age at which data repeats the last heartbeat. On a slow link, the next one can wait behind megabytes.
    private static final long REPEAT_NANOS = 1_000_000_000;

    private final Supplier<ClusterState> cluster;
    private final LinkStreamReader stream;
    private final Outbox outbox;
    private final Function<ClusterId, @Nullable RegionHeartbeat> ownHeartbeats;
    private @Nullable RegionHeartbeat last;
    private long lastNanos;

    /// @param ownHeartbeats returns this node's heartbeat for a cluster, or null if it is not linked
    LinkRelay(
            Supplier<ClusterState> cluster,
            long messageBytesMax,
            Outbox outbox,
            Function<ClusterId, @Nullable RegionHeartbeat> ownHeartbeats) {
        this.cluster = cluster;
        this.stream = new LinkStreamReader(messageBytesMax);
        this.outbox = outbox;
        this.ownHeartbeats = ownHeartbeats;
    }

    @Override
    public void onChunk(byte[] chunk) {
        if (last != null && System.nanoTime() - lastNanos > REPEAT_NANOS) {
            spread(last);
        }
        stream.read(chunk, relayed -> {
            ClusterState state = cluster.get();
            if (!state.linked().isEmpty()
                    && state.members().contains(relayed.target().node())) {
                outbox.send(relayed.target().node(), relayed);
            }
        });
        outbox.flush();
    }

    @Override
    public byte[] onHeartbeat(byte[] bytes) {
        RegionHeartbeat heartbeat = RegionHeartbeat.decode(bytes);
        if (!cluster.get().linked().isEmpty()) {
            spread(heartbeat);
            outbox.flush();
        }
        RegionHeartbeat own = ownHeartbeats.apply(heartbeat.cluster());
        return own == null ? new byte[0] : own.encode();
    }

    private void spread(RegionHeartbeat heartbeat) {
        last = heartbeat;
        lastNanos = System.nanoTime();
        Relayed relayed = Relayed.of(heartbeat);
        cluster.get().members().forEach(member -> outbox.send(member, relayed));
    }
}
