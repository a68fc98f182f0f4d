package io.murmur.sim;

import io.murmur.cluster.ring.LinkTimes;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.RunRequest;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;

/// Reads a key through every member of a quiet cluster, and records which other nodes each member asks.
final class NearnessProbe {

    private static final long TIMEOUT_MILLIS = 1500;
    private static final long POLL_NANOS = 5 * World.MILLI;
    private static final Key KEY = Key.of("key0");

    private final SimCluster cluster;
    private final World world;
    private final LinkTimes times;

    NearnessProbe(SimCluster cluster, LinkTimes times) {
        this.cluster = cluster;
        this.world = cluster.world();
        this.times = times;
    }

    void read(SimNode node) {
        List<NodeId> replicas = node.known().replicasOf(node.partitionOf(KEY)).nodes();
        if (node.known().countReachable(replicas) < replicas.size()) {
            return;
        }
        List<Long> askedMicros = new ArrayList<>();
        node.watchRequests((to, message) -> {
            if (isRead(message) && !to.equals(node.id())) {
                askedMicros.add(times.roundTripMicros(node.id(), to));
            }
        });
        List<Outcome> replies = new ArrayList<>();
        long endNanos = world.nanos() + 2 * TIMEOUT_MILLIS * World.MILLI;
        node.submit(new ClientOperation.Get(KEY, 0), TIMEOUT_MILLIS, replies::add);
        while (replies.isEmpty() && world.nanos() < endNanos) {
            world.runUntil(world.nanos() + POLL_NANOS);
        }
        node.watchRequests((_, _) -> {});

        List<Long> replicaMicros = replicas.stream()
                .filter(replica -> !replica.equals(node.id()))
                .map(replica -> times.roundTripMicros(node.id(), replica))
                .toList();
        int readQuorum = Math.min(node.namespaces().of(KEY).readQuorum(), replicas.size());
        int needed = replicas.contains(node.id()) ? readQuorum - 1 : 1;
        cluster.history().note(new Fact.Asked(node.id(), needed, askedMicros, replicaMicros));
    }

    /// A node that still waits for its own `passive` writes reads with `ReadAfter`.
    private static boolean isRead(Message message) {
        return message instanceof ReplicaRequest.Read
                || message instanceof ReplicaRequest.ReadAfter
                || message instanceof RunRequest.Comparisons
                || message instanceof PeerMessage.Forward;
    }
}
