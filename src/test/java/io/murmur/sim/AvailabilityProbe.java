package io.murmur.sim;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.sim.check.Conditions;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// Checks availability in the last phase of a run with moves. The probe writes and reads a key through every member.
/// It then crashes one replica of that key and does the same through the remaining members.
///
/// While replicas move, a client's request is required to succeed only if all nodes are healthy and the run has no
/// message loss, wrong clocks or sessions. Few runs have such a request. In this phase the network is reliable and
/// the partition map is stable, so availability can be checked in every run.
final class AvailabilityProbe {

    private static final long TIMEOUT_MILLIS = 1500;
    private static final long POLL_NANOS = 5 * World.MILLI;

    /// The origin in the probe's operation ids. No client uses this origin.
    private static final long ORIGIN = 1000;

    private final SimCluster cluster;
    private final World world;
    private final List<SimNode> members;
    private final SplittableRandom random;
    private final Key key;
    private long sequence;

    AvailabilityProbe(SimCluster cluster, List<SimNode> members) {
        this.cluster = cluster;
        this.world = cluster.world();
        this.members = members;
        this.random = world.stream();
        this.key = Key.of("key" + random.nextInt(cluster.options().keys()));
    }

    void run() {
        members.forEach(node -> writeAndRead(node, false));

        List<SimNode> replicas = members.stream()
                .filter(node -> cluster.partitionMap().isReplica(node.id(), node.partitionOf(key)))
                .toList();
        replicas.get(random.nextInt(replicas.size())).stop(false);
        world.runUntil(world.nanos() + Conditions.SETTLE_NANOS);
        members.stream().filter(SimNode::isAlive).forEach(node -> writeAndRead(node, true));
    }

    private void writeAndRead(SimNode node, boolean isNodeDown) {
        Namespace namespace = node.namespaces().of(key);
        var id = new OperationId(ORIGIN, OperationId.firstSequenceAt(world.wallMillis()) | ++sequence);
        var put = new ClientOperation.Put(
                key, Mutation.of(Value.of("0"), Lifetime.PLAIN), null, id, AttemptCount.ONLY, 0);
        request(node, put, namespace.writeQuorum(), isNodeDown);
        // If replicas differ, a read makes the merged object durable on W replicas before it replies.
        int needed = Math.max(namespace.writeQuorum(), namespace.readQuorum());
        request(node, new ClientOperation.Get(key, 0), needed, isNodeDown);
    }

    /// Sends one request at a time, because in some runs the coordinators accept only one.
    private void request(SimNode node, ClientOperation request, int needed, boolean isNodeDown) {
        long began = world.nanos();
        var conditions = new Conditions.Request(
                cluster.indexOf(node.id()),
                cluster.replicasOf(key),
                needed,
                request instanceof ClientOperation.Put,
                began,
                began);
        if (!cluster.conditions().owes(conditions)) {
            return;
        }
        List<Outcome> replies = new ArrayList<>();
        node.submit(request, TIMEOUT_MILLIS, replies::add);
        while (replies.isEmpty() && world.nanos() < began + 2 * TIMEOUT_MILLIS * World.MILLI) {
            world.runUntil(world.nanos() + POLL_NANOS);
        }
        cluster.history()
                .note(new Fact.Probe(node.id(), request, replies.isEmpty() ? null : replies.getFirst(), isNodeDown));
    }
}
