package io.murmur.replication;

import io.murmur.actor.Inbox;
import io.murmur.actor.Outbox;
import io.murmur.actor.capacity.CapacityActor;
import io.murmur.capacity.Capacities;
import io.murmur.capacity.Gateways;
import io.murmur.capacity.IdleInquiries;
import io.murmur.capacity.IdleTime;
import io.murmur.capacity.Limits;
import io.murmur.capacity.NodeCapacities;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkedCluster;
import io.murmur.cluster.ring.Partitions;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.shard.GroupPlan;
import io.murmur.watch.NodeGuardian;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Props;
import org.jspecify.annotations.Nullable;

/// Connects this node's [NodeCapacities] to the epochs, the clock and the other nodes. Thread-safe.
public final class CapacityHost {

    /// The maximum number of queued messages. Further messages are dropped, and sizes are sent again later.
    private static final int QUEUE_CAPACITY = 4_096;

    private final long startNanos = System.nanoTime();
    private final Inbox<CapacityActor.Command> inbox = new Inbox<>(QUEUE_CAPACITY, CapacityActor.Command::readBytes);
    private final long boot;
    private final Partitions partitions;
    private final NodeCapacities capacities;

    /// @param boot identifies this process of the node
    /// @param useBytesMax the memory for the uses of keys
    public CapacityHost(long boot, Partitions partitions, long useBytesMax, Namespaces namespaces) {
        this.boot = boot;
        this.partitions = partitions;
        this.capacities = new NodeCapacities(
                boot, partitions.count(), useBytesMax, this::millis, limitsOf(namespaces, partitions));
    }

    /// Returns the limits that the namespaces of an epoch have.
    public static Limits limitsOf(Namespaces namespaces, Partitions partitions) {
        List<Limits.OfNamespace> limits = new ArrayList<>();
        for (int index = 0; index < namespaces.all().size(); index++) {
            Namespace namespace = namespaces.all().get(index);
            int generation = namespace.isLeaderless() ? Limits.OfNamespace.LEADERLESS : namespaces.groupRangeAt(index);
            limits.add(new Limits.OfNamespace(namespace.name(), generation, namespace.limit()));
        }
        return new Limits(
                limits,
                IntStream.range(0, Key.DATABASES)
                        .mapToObj(namespaces::limitOfDatabase)
                        .toList(),
                namespaces::indexOf,
                key -> GroupPlan.homeOf(key, namespaces, partitions));
    }

    /// Returns the nodes through which reads cross to the linked regions.
    ///
    /// @param isSupported whether all members of this cluster can pass reads on
    public static Gateways gatewaysOf(ClusterState cluster, boolean isSupported) {
        Map<String, Map<Integer, NodeId>> linked = new TreeMap<>();
        for (LinkedCluster region : cluster.linked().all()) {
            if (isSupported && Feature.LINKED_READS.isAvailableAt(region.level())) {
                linked.put(region.id().toString(), byPartition(cluster, region::gatewayOf));
            }
        }
        return linked.isEmpty()
                ? Gateways.NONE
                : new Gateways(cluster.self(), byPartition(cluster, cluster::gatewayOf), linked);
    }

    private static Map<Integer, NodeId> byPartition(ClusterState cluster, IntFunction<@Nullable NodeId> gatewayOf) {
        Map<Integer, NodeId> gateways = new TreeMap<>();
        for (int partition = 0; partition < cluster.partitionMap().partitions().count(); partition++) {
            NodeId gateway = gatewayOf.apply(partition);
            if (gateway != null) {
                gateways.put(partition, gateway);
            }
        }
        return gateways;
    }

    private long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }

    public Capacities capacities() {
        return capacities;
    }

    public Inbox<CapacityActor.Command> inbox() {
        return inbox;
    }

    /// Starts to exchange sizes and uses.
    ///
    /// @param reachable see [CapacityActor.Dependencies]
    /// @param outbox an outbox that only the actor uses
    public void start(
            ActorRef<NodeGuardian.Command> guardian,
            Supplier<List<NodeId>> reachable,
            BooleanSupplier comparesAges,
            Supplier<Gateways> gateways,
            Outbox outbox) {
        var dependencies = new CapacityActor.Dependencies(
                capacities,
                new IdleInquiries(capacities, this::millis, boot),
                reachable,
                comparesAges,
                gateways,
                outbox);
        NodeGuardian.start(guardian, CapacityActor.create(dependencies, inbox), "capacity", Props.empty());
    }

    /// Applies the namespaces of a later epoch. Must be called before the replicas of that epoch are created, because
    /// they look up their namespace.
    public void applyEpoch(Namespaces namespaces) {
        capacities.configure(limitsOf(namespaces, partitions));
    }

    /// Asks the replicas of a key when it was last used.
    public CompletionStage<IdleTime> findIdleTime(Key key) {
        CompletableFuture<IdleTime> result = new CompletableFuture<>();
        if (!inbox.offer(new CapacityActor.Command.FindIdleTime(key, result::complete))) {
            result.completeExceptionally(new RejectedExecutionException("too many idle times are being looked up"));
        }
        return result;
    }
}
