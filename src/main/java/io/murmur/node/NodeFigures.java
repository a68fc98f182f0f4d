package io.murmur.node;

import io.murmur.cluster.features.Feature;
import io.murmur.cluster.load.LoadExchange;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.SizeSummary;
import io.murmur.config.settings.NodeSettings;
import io.murmur.leaderless.version.HybridTime;
import io.murmur.machine.Now;
import io.murmur.membership.epochs.EpochHost;
import io.murmur.membership.peers.FeatureTracker;
import io.murmur.membership.view.KnownCluster;
import io.murmur.metrics.NodeMetrics;
import io.murmur.replication.linked.LinkHost;
import io.murmur.report.CrossGroupTransactionService;
import io.murmur.report.KeyPages;
import io.murmur.report.LastBackup;
import io.murmur.report.LoadHost;
import io.murmur.report.MembersReport;
import io.murmur.report.NodeReport;
import io.murmur.server.http.NodeView;
import io.murmur.server.http.status.Backups;
import io.murmur.server.http.status.Sizes;
import io.murmur.server.redis.RedisServer;
import io.murmur.server.redis.admin.LiveSettings;
import io.murmur.server.redis.statistics.RefusedCommands;
import io.murmur.watch.ClockWatch;
import io.murmur.watch.RefusalWatch;
import io.murmur.watch.SizeWatch;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the figures that a member shows to operators up to date: the cluster's load, the age of the last backup, the
/// sizes of the data, the refused commands, and the state of the clocks. Thread-safe.
final class NodeFigures {

    private static final Logger LOG = LoggerFactory.getLogger(NodeFigures.class);

    private final NodeContext context;
    private final NodeSettings settings;
    private final NodeActors actors;
    private final NodeMetrics metrics;
    private final KnownCluster known;
    private final MembersReport members;
    private final FeatureTracker features;
    private final NodeReplicas replicas;
    private final LiveSettings live;
    private final LastBackup lastBackup;
    private final LoadHost load;

    NodeFigures(
            NodeContext context,
            MembersReport members,
            FeatureTracker features,
            NodeReplicas replicas,
            LiveSettings live) {
        this.members = members;
        this.features = features;
        this.context = context;
        this.settings = context.settings();
        this.actors = context.actors();
        this.metrics = context.metrics();
        this.known = members.known();
        this.replicas = replicas;
        this.live = live;
        this.lastBackup = new LastBackup(context.dataDirectory().file(LastBackup.FILE), known::wallMillis);
        this.load = new LoadHost(
                settings.place().name(),
                known.clock(),
                context.newOutbox(),
                metrics::requestCounts,
                lastBackup,
                replicas.refusedCommands()::recent,
                () -> known.features().has(Feature.TUNING_REPORTS) ? live.tuned() : List.of());
    }

    LastBackup lastBackup() {
        return lastBackup;
    }

    LoadHost load() {
        return load;
    }

    /// Connects the node's report and metrics to the replicas and to the Redis server.
    void publish(RedisServer redisServer, LinkHost links) {
        NodeReport report = context.report();
        report.setActivitySource(redisServer::activity);
        report.setFiguresSource(this::clusterFigures);
        metrics.bindAccess(context.users().users().audit().counts());
        metrics.bindServer(redisServer::connections, redisServer.statistics());
        metrics.bindGossip(() -> known.gossip().oldestAgeSeconds(context.self()));
        report.setBackupsSource(this::backups);
        metrics.bindBackups(this::backups);
        metrics.bindLinks(links::status);
        metrics.bindTuning(live::tuned, live::perSecond);
        report.singlePort(redisServer.singlePort());
        report.setMembership(new NodeReport.Membership(
                actors.addresses()::current,
                members,
                replicas.statistics(),
                replicas.models(),
                replicas.consensus(),
                new CrossGroupTransactionService(replicas.consensus(), known::wallMillis),
                new KeyPages(
                        replicas.unmeasuredOperations(), known.formed().terms().partitions()),
                replicas.outages(),
                redisServer::connections,
                features,
                redisServer.statistics().refusedSelects(),
                replicas.refusedCommands()::recent,
                load::refusedAtOtherNodes,
                links,
                live::tuned,
                load::tunedAtOtherNodes,
                this::sizes));
    }

    /// Starts the periodic checks and exchanges.
    void start(EpochHost epochs) {
        watchClocks();
        watchSizes();
        watchRefusals();
        watchSelfRepair(epochs);
        actors.schedulePeriodically(Duration.ofSeconds(1), epochs::measureCopies);
        actors.schedulePeriodically(Duration.ofSeconds(1), () -> {
            metrics.setLinkTimes(members.roundTripSeconds());
            exchangeLoad();
        });
    }

    private void watchClocks() {
        ClockWatch watch = new ClockWatch();
        metrics.bindClockWatch(watch::jumpedSeconds, watch::writtenAheadSeconds);
        actors.schedulePeriodically(Duration.ofSeconds(1), () -> {
            if (known.isConfirmed()) {
                Now now = known.clock().now();
                watch.check(
                        now.nanos(),
                        now.wallMillis(),
                        HybridTime.millisOf(replicas.models().newestWriteTime()));
            }
        });
    }

    private void watchSelfRepair(EpochHost epochs) {
        NodeReport report = context.report();
        report.selfRepairReport().setSource(epochs::selfRepair);
        if (settings.selfRepair().isEnabled()) {
            actors.schedulePeriodically(Duration.ofSeconds(1), report.selfRepairReport()::logChanges);
        }
    }

    private void watchSizes() {
        metrics.bindSizes(this::sizeSummary, this::tombstones);
        SizeWatch watch = new SizeWatch(settings.place().name(), text -> LOG.warn("Check the sizes: {}", text));
        actors.schedulePeriodically(SizeWatch.INTERVAL, () -> watch.check(sizes(), System.nanoTime()));
    }

    private void watchRefusals() {
        RefusedCommands refused = replicas.refusedCommands();
        metrics.bindRefusals(refused::recent);
        RefusalWatch watch = new RefusalWatch(text -> LOG.warn("Commands fail: {}", text));
        actors.schedulePeriodically(RefusalWatch.INTERVAL, () -> watch.check(refused.recent(), System.nanoTime()));
    }

    private void exchangeLoad() {
        load.tick(known.formed().members().stream()
                .filter(member -> !member.node().equals(context.self()))
                .map(member -> new LoadExchange.Member(member.node(), member.name(), known.isReachable(member.node())))
                .toList());
    }

    private NodeView.ClusterFigures clusterFigures(boolean wantsSamples) {
        Map<String, Integer> levels = new TreeMap<>();
        known.namesOfOtherMembers().forEach((node, name) -> levels.put(name, features.supportedBy(node)));
        levels.values().removeIf(level -> level == 0);
        levels.put(settings.place().name(), Feature.ownLevel());
        return new NodeView.ClusterFigures(load.snapshot(wantsSamples), levels);
    }

    private Backups backups() {
        return lastBackup.describe(known.current().all().stream()
                .filter(namespace -> namespace.changes().isOn())
                .map(Namespace::name)
                .toList());
    }

    private SizeSummary sizeSummary() {
        return SizeSummary.of(known.current(), replicas.capacities());
    }

    private Sizes sizes() {
        return Sizes.of(sizeSummary(), tombstones());
    }

    private long tombstones() {
        return replicas.statistics().tombstones()
                + replicas.consensus().paxosStatistics().tombstones();
    }
}
