package io.murmur.sim;

import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.ReplicationProtocol;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.Partitions;
import io.murmur.cluster.ring.Planner;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.sim.check.Conditions;
import io.murmur.sim.epochs.SimEpochs;
import io.murmur.sim.execution.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The state that all nodes of a run share: names, partition map, namespaces and safeguards.
///
/// @param first the partition map with which the cluster was formed
/// @param namespaces the namespaces with which the cluster was formed
/// @param batchesPurges whether the nodes purge keys in batches, as they do from feature level 13 on
/// @param epochs the stewards and the operator; null if no replica moves
/// @param limit the size limit; null if no key is evicted
/// @param workload the commands, transactions and scripts; null if clients send only plain operations
record SimCluster(
        World world,
        Options options,
        Safeguards safeguards,
        History history,
        Conditions conditions,
        List<NodeId> ids,
        PartitionMap first,
        Namespaces namespaces,
        boolean batchesPurges,
        @Nullable SimEpochs epochs,
        @Nullable SimLimit limit,
        @Nullable Workload workload) {

    /// The time for which a request may still run after its outcome was reported as unknown. It is the longest
    /// pause of a node plus the timeout of a client.
    private static final long LINGERING_NANOS = 3_000 * World.MILLI;

    /// Returns whether a retry is recognised whatever the clocks say. That needs nodes that copy operation ids, and a
    /// second replica that knows each operation.
    boolean copiesAllOperations() {
        return world.copiesOperations() && namespaces.quorumMin() > 1;
    }

    /// Returns whether a replica may be filled, and must then estimate the earlier operation ids by the cluster's time.
    boolean mayEstimateOperations() {
        return !copiesAllOperations() && (options.losesDataDirectory() || epochs != null);
    }

    static SimCluster draw(World world, Options options, Safeguards safeguards, boolean batchesPurges) {
        SplittableRandom random = world.stream();
        List<NodeId> ids = new ArrayList<>();
        for (int node = 0; node < options.nodes(); node++) {
            ids.add(new NodeId(random.nextLong()));
        }
        Partitions partitions = new Partitions(options.partitions());
        Namespace namespace = new Namespace(
                "default",
                options.writeQuorum(),
                options.readQuorum(),
                options.conflict(),
                options.synced(),
                options.passive() ? ReplicationProtocol.PASSIVE : ReplicationProtocol.ACTIVE,
                options.repair(),
                options.sloppy());
        return new SimCluster(
                world,
                options,
                options.exchanges() ? safeguards : withoutPurges(safeguards),
                new History(partitions),
                new Conditions(options.nodes()),
                ids,
                Planner.firstMap(ids, partitions, options.replicas()),
                new Namespaces(namespace, List.of()),
                batchesPurges,
                null,
                null,
                null);
    }

    /// Returns the same cluster with stewards.
    SimCluster moving(SimEpochs.Links links) {
        ClusterTerms terms = SimEpochs.termsOf(ids.size(), options.replicas(), options.partitions());
        SimEpochs stewards = new SimEpochs(world, safeguards, ids, terms, links, history::violate);
        return new SimCluster(
                world,
                options,
                safeguards,
                history,
                conditions,
                ids,
                stewards.latest().partitionMap(),
                namespaces,
                batchesPurges,
                stewards,
                limit,
                workload);
    }

    /// Returns the same cluster with a size limit, and with a second namespace that has none.
    SimCluster evicting() {
        Namespaces both = new Namespaces(namespaces.defaultNamespace(), List.of(copyOf(SimLimit.KEPT, 0)));
        return new SimCluster(
                world,
                options,
                safeguards,
                history,
                conditions,
                ids,
                first,
                both,
                batchesPurges,
                epochs,
                new SimLimit(world, options),
                workload);
    }

    /// Returns the same cluster with clients that send commands, transactions and scripts.
    SimCluster executing() {
        return new SimCluster(
                world,
                options,
                safeguards,
                history,
                conditions,
                ids,
                first,
                namespaces,
                batchesPurges,
                epochs,
                limit,
                new Workload(world, options.keys(), options.setsExpiries(), safeguards));
    }

    /// Returns whether all nodes were healthy and agreed on the replicas from `firstNanos` to `lastNanos`.
    boolean isCalm(long firstNanos, long lastNanos) {
        return options.isTimely()
                && (epochs == null || !epochs.hasChangedSince(firstNanos - Conditions.SETTLE_NANOS))
                && conditions.areGood(firstNanos, lastNanos);
    }

    /// Returns the key with this number. In a run with a size limit, every third key is in the namespace without one.
    Key key(int number) {
        if (workload != null) {
            return workload.key(number);
        }
        return Key.of((limit != null && number % 3 == 2 ? SimLimit.KEPT + ":key" : "key") + number);
    }

    /// Returns the latest partition map that any node has learned.
    PartitionMap partitionMap() {
        return epochs == null ? first : epochs.latest().partitionMap();
    }

    /// Returns the namespaces of an epoch. If the epoch has one more replica, the write quorum grows by one.
    Namespaces namespacesIn(FormedCluster formed) {
        FormedCluster.Rules next = formed.nextRules();
        int before = formed.rules().replicas();
        if (next == null) {
            return namespacesWith(before);
        }
        int after = next.replicas();
        return namespacesWith(Math.max(before, after))
                .whileChanging(null, namespacesWith(before), before, namespacesWith(after), after);
    }

    private Namespaces namespacesWith(int replicas) {
        int more = replicas - options.replicas();
        return new Namespaces(
                copyOf(namespaces.defaultNamespace().name(), more),
                namespaces.named().stream()
                        .map(named -> copyOf(named.name(), more))
                        .toList());
    }

    /// Returns a namespace with the settings of the default namespace, and a write quorum that is larger by `more`.
    private Namespace copyOf(String name, int more) {
        Namespace old = namespaces.defaultNamespace();
        return new Namespace(
                name,
                old.writeQuorum() + more,
                old.readQuorum(),
                old.conflict(),
                old.synced(),
                old.protocol(),
                old.repair(),
                old.sloppy());
    }

    /// Records that client requests have ended. If no replica reported the outcome, a paused replica may still
    /// execute the requests later.
    void ended(int requests, Outcome outcome) {
        boolean isOver = !(outcome instanceof Outcome.Failed(var failure)
                && (failure == Failure.UNKNOWN || failure == Failure.TRY_AGAIN));
        if (isOver) {
            conditions.underWay(-requests, world.nanos());
        } else {
            world.after(LINGERING_NANOS, () -> conditions.underWay(-requests, world.nanos()));
        }
    }

    /// Switches off the safeguards for restoring lost data and for purging. Neither happens without anti-entropy.
    private static Safeguards withoutPurges(Safeguards safeguards) {
        return without(Safeguard.REFUSE_SEEN_BEFORE, safeguards);
    }

    static Safeguards without(Safeguard disabled, Safeguards safeguards) {
        Safeguard[] off = Stream.of(Safeguard.values())
                .filter(safeguard -> safeguard == disabled || !safeguards.has(safeguard))
                .toArray(Safeguard[]::new);
        return Safeguards.without(off);
    }

    /// Returns the partitions that a node holds, as a replica or as a fallback node.
    List<Integer> partitionsOf(NodeId node) {
        List<Integer> held = new ArrayList<>(first.partitionsOf(node));
        if (namespaces.hasSloppyNamespace() || epochs != null) {
            held.addAll(first.partitionsWithout(node));
        }
        return held;
    }

    /// Returns whether a node is a replica of a key or may act as a fallback node for it.
    boolean mayHold(NodeId node, Key key) {
        return namespaces.of(key).sloppy()
                || epochs != null
                || first.isReplica(node, first.partitions().of(key));
    }

    /// Returns the node indexes of a key's replicas.
    List<Integer> replicasOf(Key key) {
        return partitionMap().replicasOf(first.partitions().of(key)).stream()
                .map(ids::indexOf)
                .toList();
    }

    int indexOf(NodeId node) {
        return ids.indexOf(node);
    }
}
