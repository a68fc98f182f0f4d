package io.murmur.node;

import io.murmur.actor.background.Filling;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.plan.Steps;
import io.murmur.cluster.ring.LinkTimes;
import io.murmur.cluster.ring.Moves;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.selfrepair.NodeHealth;
import io.murmur.config.BadSettings;
import io.murmur.config.settings.AgreedSettings;
import io.murmur.config.settings.NodeSettings;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.membership.epochs.EpochHost;
import io.murmur.membership.epochs.HiddenKeySweep;
import io.murmur.membership.epochs.MoveWatch;
import io.murmur.membership.epochs.PrefixSearch;
import io.murmur.membership.peers.FeatureTracker;
import io.murmur.membership.view.KnownCluster;
import io.murmur.replication.IssuedTokens;
import io.murmur.replication.ReplicationModels;
import io.murmur.server.redis.backup.GroupQueries;
import io.murmur.server.redis.leaderless.data.OperationIds;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This node's part in changes of the cluster. It applies each new epoch to the node's components, in a safe order,
/// and tells [EpochHost] how far the node has come with the running plan.
final class EpochMember implements EpochHost.Member {

    private static final Logger LOG = LoggerFactory.getLogger(EpochMember.class);

    private final NodeContext context;
    private final NodeSettings settings;
    private final KnownCluster known;
    private final FeatureTracker features;
    private final NodeMessaging messaging;
    private final NodeReplicas replicas;
    private final ReplicationModels models;
    private final PrefixSearch prefixSearch;
    private final HiddenKeySweep sweep;
    private final MoveWatch moveWatch = new MoveWatch();

    EpochMember(
            NodeContext context,
            KnownCluster known,
            FeatureTracker features,
            NodeMessaging messaging,
            NodeReplicas replicas) {
        this.features = features;
        this.context = context;
        this.settings = context.settings();
        this.known = known;
        this.messaging = messaging;
        this.replicas = replicas;
        this.models = replicas.models();
        this.sweep = new HiddenKeySweep(
                replicas.moves().leaderless(),
                known,
                new OperationIds(new SecureRandom().nextLong(), InstantSource.system()),
                settings.redis().commandTimeoutMillis());
        this.prefixSearch = new PrefixSearch(
                replicas.unmeasuredOperations(),
                replicas.consensus()::compareNamespace,
                new IssuedTokens(
                        new GroupQueries(
                                replicas.consensus()::plan, replicas.consensus().commands(), (int)
                                        settings.redis().commandTimeoutMillis()),
                        () -> known.features().has(Feature.TOKEN_FLOOR)),
                known,
                known.formed().terms().partitions(),
                () -> known.features().has(Feature.DATABASES) ? Key.DATABASES : 1,
                Safeguards.ALL);
    }

    /// Warns if the cache of this node is too small for the namespaces.
    static void warnOfSmallCache(NodeSettings settings, AgreedSettings agreed) {
        String warning = settings.resources().warningFor(agreed.namespaces());
        if (warning != null) {
            LOG.warn(warning);
        }
    }

    PrefixSearch prefixSearch() {
        return prefixSearch;
    }

    @Override
    public boolean restartsFor(FormedCluster nextEpoch) throws IOException {
        return nextEpoch.nameOf(context.self()) != null
                && context.renewal().beginIfDue(nextEpoch, !known.isConfirmed());
    }

    @Override
    public void applyEpoch(FormedCluster nextEpoch) throws IOException, BadSettings {
        NodeId self = context.self();
        context.opened().note().update(self, nextEpoch);
        // This node is not a member in the new epoch.
        if (nextEpoch.nameOf(self) == null) {
            context.actors().applyEpoch(nextEpoch);
            context.departure().onMembershipEnded(nextEpoch);
            return;
        }
        AgreedSettings nextSettings =
                AgreedSettings.of(settings.cluster().terms(), settings.place().name(), nextEpoch);
        Set<NodeId> joined = new TreeSet<>(nextEpoch.nodes());
        known.formed().nodes().forEach(joined::remove);
        known.functions().applyEpoch(nextEpoch);
        replicas.capacityHost().applyEpoch(nextSettings.namespaces());
        models.prepareEpoch(nextEpoch, nextSettings);
        if (settings.resources().warningFor(known.current()) == null) {
            warnOfSmallCache(settings, nextSettings);
        }
        known.applyEpoch(nextEpoch, nextSettings);
        Map<NodeId, Set<Integer>> sharedPartitions = new TreeMap<>();
        known.otherMembers(_ -> true)
                .forEach(node ->
                        sharedPartitions.put(node, new TreeSet<>(known.get().sharedWith(node))));
        replicas.outages().updateMembers(sharedPartitions, joined);
        features.updateMembers(known.otherMembers(_ -> true));
        messaging.updateMembers();
        nextEpoch.members().forEach(member -> context.metrics().latencies().name(member.node(), member.name()));
        context.actors().applyEpoch(nextEpoch);
        known.reconnect();
        models.applyEpoch(nextEpoch);
        context.departure().applyEpoch(nextEpoch);
    }

    @Override
    public Steps.NodeProgress facts() {
        FormedCluster applied = known.formed();
        NodeId self = context.self();
        Filling.Progress moves = replicas.leaderless().moves();
        Map<Integer, Long> caughtUp = new TreeMap<>(moves.done().caughtUp());
        Map<Integer, Long> epochsByPartition = new TreeMap<>();
        for (int partition = 0; partition < applied.terms().partitions(); partition++) {
            PartitionMap.ReplicaSet replicaSet =
                    applied.partitionMap().replicaSets().get(partition);
            if (self.equals(replicaSet.nodeToCatchUp())) {
                epochsByPartition.put(partition, replicaSet.epoch());
            }
        }
        // `caughtUp` starts as the progress of the leaderless model. A moving partition stays in it only if all
        // models have caught up.
        Set<Integer> done = models.caughtUpPartitions(epochsByPartition);
        caughtUp.keySet().removeIf(partition -> epochsByPartition.containsKey(partition) && !done.contains(partition));
        String delay = moveWatch.check(epochsByPartition, caughtUp.keySet(), moves.awaited(), System.nanoTime());
        if (delay != null) {
            LOG.info("{}", delay);
        }
        boolean isWaitingForClients =
                moves.emptyEpoch() == applied.epoch() && context.departure().waitsForClients(applied);
        PrefixSearch.Findings findings = Steps.mustSearchForKeys(applied, self)
                ? prefixSearch.resultFor(applied, settings.redis().commandTimeoutMillis())
                : PrefixSearch.Findings.UNKNOWN;
        return new Steps.NodeProgress(
                new Moves.Done(caughtUp, moves.done().emptied()),
                // Report that this node is empty only after it has disconnected its clients, because the report leads
                // to its removal.
                isWaitingForClients ? 0 : moves.emptyEpoch(),
                Steps.mustSweep(applied, self) && sweep.isDone(applied) ? Steps.KeySearchResult.FREE : findings.keys(),
                findings.lastToken(),
                replicas.moves().gate().mayHoldCommands());
    }

    @Override
    public boolean isConfirmed() {
        return known.isConfirmed();
    }

    @Override
    public LinkTimes linkTimes() {
        return known.linkTimes();
    }

    @Override
    public boolean isServing(NodeId node) {
        return known.get().isReachable(node);
    }

    @Override
    public boolean isReachable(NodeId node) {
        return known.isReachable(node);
    }

    @Override
    public long storedBytes() {
        return models.status().storedBytes();
    }

    @Override
    public NodeHealth health() {
        // A negative number means that the free space is unknown.
        long freeBytes = context.report().disk().freeBytes();
        return new NodeHealth(
                context.mayServe(known) && !context.dataDirectory().isRebuilding() && models.isIntact(),
                storedBytes(),
                Math.max(0, context.spareDiskBytesOf(known, context.self()).orElse(0)),
                freeBytes >= 0 && freeBytes < NodeHealth.FREE_BYTES_MIN,
                replicas.weakWrites().namespaces());
    }

    @Override
    public Set<Integer> largePartitions() {
        return replicas.consensus().plan().homesOfTogether();
    }
}
