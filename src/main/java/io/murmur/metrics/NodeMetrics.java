package io.murmur.metrics;

import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.murmur.actor.FrameStatistics;
import io.murmur.actor.background.ExchangeStatistics;
import io.murmur.actor.background.HandoffStatistics;
import io.murmur.actor.background.OversizedKeys;
import io.murmur.actor.background.PullStatistics;
import io.murmur.actor.background.PurgeStatistics;
import io.murmur.actor.background.ScrubStatistics;
import io.murmur.cluster.load.RequestCounts;
import io.murmur.cluster.load.TunedSetting;
import io.murmur.cluster.namespace.RefusedCommand;
import io.murmur.cluster.namespace.SizeSummary;
import io.murmur.cluster.selfrepair.SelfRepairStatus;
import io.murmur.consensus.commit.CommitMeter;
import io.murmur.consensus.group.local.ReadOutcome;
import io.murmur.leaderless.antientropy.message.Flaw;
import io.murmur.messaging.tracking.Tracking;
import io.murmur.server.http.status.Backups;
import io.murmur.server.http.status.LinkStatus;
import io.murmur.server.redis.session.ServerStatistics;
import io.murmur.server.redis.statistics.KeyStatistics;
import io.murmur.shard.hosting.CommitCounts;
import io.murmur.shard.paxos.PaxosStatistics;
import io.murmur.shard.raft.RaftStatistics;
import io.murmur.storage.rocks.StorageCounters;
import io.murmur.storage.rows.RowScrub;
import io.murmur.transport.wire.DropReason;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// The registry of all metrics of a node. Thread-safe.
///
/// When a component of the node starts, its metrics are registered with one of the `bind` methods. Until then they
/// are missing from `/metrics`.
public final class NodeMetrics implements AutoCloseable {

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final Bindings bindings = new Bindings(registry);
    private volatile Supplier<@Nullable RowScrub> rowScrub = () -> null;
    private final OperationMetrics operations = new OperationMetrics(registry);
    private final LatencyMetrics latencies = new LatencyMetrics(registry);
    private final JvmMetrics jvm = new JvmMetrics(registry);
    private final MultiGauge certificateFlaws = MultiGauge.builder("murmur.tls.flawed")
            .description("1 for each flaw in the certificate files, whether they are rejected or in use")
            .register(registry);
    private final LinkMetrics links = new LinkMetrics(registry);
    private final RateWindow readRate = new RateWindow();
    private final RateWindow writeRate = new RateWindow();
    private final KeyStatistics keys = new KeyStatistics();
    private volatile @Nullable ServerStatistics serverStatistics;
    private volatile @Nullable RaftMetrics raft;
    private volatile @Nullable SizeMetrics sizes;
    private volatile @Nullable RefusalMetrics refusals;
    private volatile @Nullable BackupMetrics backups;
    private volatile @Nullable RegionMetrics regions;

    /// Returns the counters of key lookups and expired keys, which the Redis server and the replicas update.
    public KeyStatistics keys() {
        return keys;
    }

    /// Returns the metrics for the durations of operations, which [MeasuredOperations] records.
    public OperationMetrics operations() {
        return operations;
    }

    /// Returns the metrics for latency breakdowns, which [MeasuredOperations] records.
    public LatencyMetrics latencies() {
        return latencies;
    }

    /// Returns the client operations and their delays since the node started.
    public RequestCounts requestCounts() {
        return new RequestCounts(
                operations.tally(false, latencies.parts(false)), operations.tally(true, latencies.parts(true)));
    }

    /// Updates the rates. Must be called once per second.
    ///
    /// @param nowNanos the current monotonic time
    public void tick(long nowNanos) {
        readRate.sample(nowNanos, operations.reads());
        writeRate.sample(nowNanos, operations.writes());
        ServerStatistics server = serverStatistics;
        if (server != null) {
            server.sample(nowNanos);
        }
    }

    /// Returns the successful reads per second, averaged over ten seconds.
    public double readsPerSecond() {
        return readRate.perSecond();
    }

    /// Returns the successful writes per second, averaged over ten seconds.
    public double writesPerSecond() {
        return writeRate.perSecond();
    }

    /// Registers the metrics of the node's readiness, peers, partitions, keys and clock.
    public void bindNode(NodeSource node) {
        bindings.gauge(
                "murmur.ready",
                "1 when this node serves, else 0",
                () -> node.ready().getAsBoolean() ? 1 : 0);
        bindings.gauge("murmur.peers", "Other members of the cluster", asDouble(node.peers()));
        bindings.gauge(
                "murmur.peers.reachable", "Other members that this node can reach", asDouble(node.peersReachable()));
        bindings.gauge(
                "murmur.placement.epoch",
                "Epoch of the partition map this node uses, 0 while it has none",
                asDouble(node.partitionMapEpoch()));
        bindings.gauge(
                "murmur.partitions.short",
                "Partitions with fewer replicas available than writes need, as this node sees it",
                asDouble(node.partitionsBelowWriteQuorum()));
        bindings.gauge(
                "murmur.partitions.degraded",
                "Partitions that lack the replica of a node that was declared lost",
                asDouble(node.partitionsWithLostReplica()));
        bindings.gauge("murmur.keys", "Live keys in the partitions with a replica on this node", asDouble(node.keys()));
        bindings.gauge(
                "murmur.keys.first",
                "Live keys in the partitions whose first replica is on this node",
                asDouble(node.firstReplicaKeys()));
        bindings.secondsGauge(
                "murmur.clock.lead",
                "How far the clock of this node runs ahead of its peers', negative if it is behind",
                node.clockLeadSeconds());
    }

    /// Sets the round trip times of the links to the other members, by name.
    public void setLinkTimes(Map<String, Double> seconds) {
        links.update(seconds);
    }

    /// Registers the metrics of anti-entropy.
    public void bindExchanges(ExchangeStatistics exchanges) {
        String exchangesHelp = "Anti-entropy exchanges that found a difference, by result";
        bindings.counter("murmur.exchanges", exchangesHelp, new Bindings.Tag("result", "done"), exchanges::ended);
        bindings.counter(
                "murmur.exchanges", exchangesHelp, new Bindings.Tag("result", "broken_off"), exchanges::givenUp);
        bindings.counter(
                "murmur.exchange.differing",
                "Partitions that differed when an exchange began, counted for each exchange",
                exchanges::differing);
        String fetchedHelp = "Objects fetched from other nodes, because clocks showed that they were missing or "
                + "because Merkle trees differed";
        bindings.counter(
                "murmur.exchange.fetched", fetchedHelp, new Bindings.Tag("by", "clocks"), exchanges::fetchedByClocks);
        bindings.counter(
                "murmur.exchange.fetched", fetchedHelp, new Bindings.Tag("by", "trees"), exchanges::fetchedByTrees);
        bindings.bytesCounter("murmur.exchange.fetched", "Bytes of fetched objects", exchanges::fetchedBytes);
        bindings.secondsGauge(
                "murmur.exchange.agreement.age",
                "Longest time since this node matched a peer in all partitions that they share",
                exchanges::agreementAgeSeconds);
    }

    /// Registers the number of keys that are too large to repair.
    public void bindOversizedKeys(OversizedKeys keys) {
        bindings.gauge(
                "murmur.repair.oversized.keys",
                "Keys that this node could not repair in the last five minutes, because they are too large",
                keys::count);
    }

    /// Registers the metrics of asynchronous replication in `passive` namespaces.
    public void bindPulls(PullStatistics pulls) {
        bindings.secondsGauge(
                "murmur.pull.behind",
                "Age of the oldest passive write of this node that another replica has not fetched",
                pulls::behindSeconds);
        Timer lag = Timer.builder("murmur.pull.lag")
                .description("Time from a passive write on this node until another replica has stored it")
                .register(registry);
        pulls.setLagListener(nanos -> lag.record(nanos, TimeUnit.NANOSECONDS));
    }

    /// Registers the metrics of `raft` namespaces.
    public void bindRaft(RaftStatistics statistics) {
        raft = new RaftMetrics(registry, bindings, statistics);
    }

    /// Registers the sizes of namespaces and databases.
    ///
    /// @param tombstones provides the number of deleted keys that this node stores
    public void bindSizes(Supplier<SizeSummary> summary, LongSupplier tombstones) {
        sizes = new SizeMetrics(registry, summary);
        bindings.gauge(
                "murmur.tombstones", "Deleted or expired keys that this node still stores", asDouble(tombstones));
    }

    /// Registers the counters of the commands that leaderless namespaces have refused.
    public void bindRefusals(Supplier<List<RefusedCommand>> recent) {
        refusals = new RefusalMetrics(registry, recent);
    }

    public void bindLinks(Supplier<List<LinkStatus>> links) {
        regions = new RegionMetrics(registry, links);
    }

    /// Registers the settings that an operator can change while the node runs.
    ///
    /// @param repairRate provides the limit on the bytes that the node fetches per second
    public void bindTuning(Supplier<List<TunedSetting>> tuned, LongSupplier repairRate) {
        for (String name : TunedSetting.NAMES) {
            bindings.gauge(
                    "murmur.tuned",
                    "1 while the setting differs from the configuration",
                    new Bindings.Tag("setting", name),
                    () -> tuned.get().stream()
                                    .anyMatch(setting -> setting.name().equals(name))
                            ? 1
                            : 0);
        }
        bindings.bytesGauge("murmur.repair.limit", "Bytes that this node may fetch per second", repairRate);
    }

    /// Registers the metrics of `paxos` namespaces.
    public void bindPaxos(PaxosStatistics statistics) {
        PaxosMetrics.bind(bindings, statistics);
    }

    /// Registers the metrics of transactions across Raft groups.
    public void bindTransactions(Supplier<CommitCounts> counts) {
        for (CommitMeter.Event event : CommitMeter.Event.values()) {
            bindings.counter(
                    "murmur.transactions",
                    "Transactions across Raft groups that this node coordinated or recovered, by outcome",
                    new Bindings.Tag("outcome", event.name().toLowerCase(Locale.ROOT)),
                    () -> counts.get().countOf(event));
        }
        bindings.gauge(
                "murmur.transactions.blocked",
                "Two-phase transactions in the cluster that wait for their coordinator",
                () -> counts.get().blocked().size());
    }

    /// Registers the counters of the reads that the local replica was allowed to answer.
    public void bindLocalReads(ToLongFunction<ReadOutcome> counts) {
        for (ReadOutcome outcome : ReadOutcome.values()) {
            bindings.counter(
                    "murmur.local.reads",
                    "Reads of local sessions and stale reads: answered locally, or why they went to the leader",
                    new Bindings.Tag("outcome", outcome.name().toLowerCase(Locale.ROOT)),
                    () -> counts.applyAsLong(outcome));
        }
    }

    /// Registers the metrics of gossip.
    ///
    /// @param oldestSeconds provides the age of the oldest report about another node
    public void bindGossip(DoubleSupplier oldestSeconds) {
        bindings.secondsGauge(
                "murmur.gossip.oldest", "Age of the oldest gossip report about another node", oldestSeconds);
    }

    /// Registers the metrics of self-repair, for a node on which it is switched on.
    public void bindSelfRepair(Supplier<SelfRepairStatus> status, LongSupplier wallMillis) {
        for (SelfRepairStatus.State state : EnumSet.complementOf(EnumSet.of(SelfRepairStatus.State.OFF))) {
            bindings.gauge(
                    "murmur.self.repair.state",
                    "1 for the state of self-repair as this node sees it, and 0 for the other states",
                    new Bindings.Tag("state", state.word()),
                    () -> status.get().state() == state ? 1 : 0);
        }
        bindings.gauge(
                "murmur.self.repair.repairs",
                "Repairs that the cluster has begun since it was formed",
                () -> status.get().repairs());
        bindings.gauge(
                "murmur.self.repair.refilled",
                "1 if the last repair has filled an empty data directory within the last day",
                () -> status.get().recentRefill(wallMillis.getAsLong()) == null ? 0 : 1);
    }

    /// Registers the size of the data that this node has set aside.
    public void bindSetAside(LongSupplier bytes) {
        bindings.bytesGauge("murmur.disk.set.aside", "Bytes from before this node was declared lost", bytes);
    }

    /// Registers the number of members that could form a second cluster.
    public void bindLoneFounders(DoubleSupplier count) {
        bindings.gauge("murmur.lone.founders", "Members whose configuration names no other member", count);
    }

    /// Registers the number of change feeds, and the ages of the backups and of the last rehearsal.
    public void bindBackups(Supplier<Backups> source) {
        backups = new BackupMetrics(registry, source);
    }

    /// Registers the metrics that indicate that the time of the whole cluster is or was wrong.
    public void bindClockWatch(DoubleSupplier jumpedSeconds, DoubleSupplier writtenAheadSeconds) {
        bindings.secondsGauge(
                "murmur.clock.jumped", "Sum of the jumps of the cluster's time since this node started", jumpedSeconds);
        bindings.secondsGauge(
                "murmur.clock.written.ahead",
                "How far the newest write on this node lies in the future",
                writtenAheadSeconds);
    }

    /// Registers the metrics of purging.
    public void bindPurge(PurgeStatistics purge) {
        bindings.counter(
                "murmur.purge.keys", "Deleted keys that this node purged from all replicas", purge::purgedCount);
        bindings.counter(
                "murmur.purge.deferred",
                "Purges deferred because a replica differed or did not reply",
                purge::deferredCount);
        bindings.gauge(
                "murmur.purge.waiting", "Deleted keys that this node knows of and has yet to purge", purge::waiting);
    }

    /// Registers the metrics of hinted handoff.
    ///
    /// @param hintedKeys provides the number of keys that this node currently stores for unreachable replicas
    public void bindHandoff(LongSupplier hintedKeys, HandoffStatistics handoff) {
        bindings.gauge(
                "murmur.handoff.waiting",
                "Keys with a value that this node keeps for replicas that could not be reached",
                asDouble(hintedKeys));
        bindings.counter(
                "murmur.handoff.keys", "Keys that this node handed off to their replicas", handoff::handedOffCount);
    }

    /// Includes the scrub of `raft` and `paxos` rows in the scrub metrics.
    ///
    /// @param rows provides that scrub, or null while there are no such namespaces
    public void bindRowScrub(Supplier<@Nullable RowScrub> rows) {
        rowScrub = rows;
    }

    /// Registers the metrics of the scrub, which checks stored rows for corruption, and of the repair of corrupt
    /// rows.
    public void bindScrub(ScrubStatistics scrub) {
        // Read the field on each call, because bindRowScrub() may be called later.
        Supplier<@Nullable RowScrub> consensusScrub = () -> rowScrub.get();
        bindings.counter(
                "murmur.scrub.rows",
                "Rows that the scrub has checked for corruption",
                () -> scrub.rows() + (long) statisticOf(consensusScrub, RowScrub::rows));
        bindings.bytesCounter(
                "murmur.scrub.read",
                "Bytes of objects that the scrub has read",
                () -> scrub.bytes() + (long) statisticOf(consensusScrub, RowScrub::bytes));
        for (Flaw.Kind kind : Flaw.Kind.values()) {
            if (!kind.isDamage()) {
                continue;
            }
            bindings.counter(
                    "murmur.scrub.flaws",
                    "Corrupt rows and segments, counted each time one is found",
                    new Bindings.Tag("kind", kind.name().toLowerCase(Locale.ROOT)),
                    () -> scrub.flawCount(kind)
                            + (kind == Flaw.Kind.OBJECT_UNREADABLE
                                    ? (long) statisticOf(consensusScrub, RowScrub::damageCount)
                                    : 0));
        }
        bindings.gauge(
                "murmur.restore.waiting",
                "Corrupt keys that are waiting to be restored from other replicas",
                scrub::restoringCount);
        bindings.counter(
                "murmur.restore.keys", "Keys whose rows were restored from other replicas", scrub::restoredCount);
        bindings.counter(
                "murmur.restore.lost.events",
                "Events of restored keys that no other replica held: lost, unless they were never acknowledged",
                scrub::lostCount);
        bindings.secondsGauge(
                "murmur.scrub.age",
                "Longest time since a partition was fully read, or since the node started",
                () -> Math.max(scrub.ageSeconds(), statisticOf(consensusScrub, RowScrub::ageSeconds)));
    }

    /// Registers the metrics of the Redis server.
    ///
    /// @param connections provides the number of open client connections
    public void bindServer(LongSupplier connections, ServerStatistics server) {
        serverStatistics = server;
        String lookupsHelp = "Keys that reading commands looked up, by whether they existed";
        bindings.counter("murmur.keyspace.lookups", lookupsHelp, new Bindings.Tag("result", "hit"), keys.hits()::sum);
        bindings.counter(
                "murmur.keyspace.lookups", lookupsHelp, new Bindings.Tag("result", "miss"), keys.misses()::sum);
        bindings.counter("murmur.keyspace.expired", "Keys deleted because they had expired", keys.expired()::sum);
        bindings.gauge("murmur.redis.connections", "Open client connections", asDouble(connections));
        bindings.counter(
                "murmur.redis.connections.accepted", "Client connections accepted", server.acceptedConnections()::sum);
        bindings.counter(
                "murmur.redis.connections.rejected",
                "Connections refused because there were too many",
                server.rejectedConnections()::sum);
        String closedHelp = "Connections closed by this node, by reason: garbage (protocol error) or stalled "
                + "(unread replies or too much memory)";
        bindings.counter(
                "murmur.redis.connections.cut",
                closedHelp,
                new Bindings.Tag("reason", "garbage"),
                server.protocolErrors()::sum);
        bindings.counter(
                "murmur.redis.connections.cut",
                closedHelp,
                new Bindings.Tag("reason", "stalled"),
                server.evictedConnections()::sum);
        bindings.counter("murmur.redis.commands", "Commands received", server.commands()::sum);
        bindings.counter("murmur.redis.errors", "Commands answered with an error", server.errors()::sum);
        bindings.bytesCounter("murmur.redis.received", "Bytes received from clients", server.bytesIn()::sum);
        bindings.bytesCounter("murmur.redis.sent", "Bytes sent to clients", server.bytesOut()::sum);
    }

    /// Registers the metrics of `CLIENT TRACKING`.
    public void bindTracking(Supplier<Tracking.Figures> figures) {
        bindings.gauge(
                "murmur.tracking.clients",
                "Connections with CLIENT TRACKING on",
                () -> figures.get().clients());
        bindings.gauge(
                "murmur.tracking.keys",
                "Keys that tracking clients may have cached",
                () -> figures.get().keys());
        bindings.counter(
                "murmur.tracking.resets",
                "Times that all caches were invalidated because changes may have been missed",
                () -> figures.get().resets());
    }

    /// Registers the metrics of TLS certificates.
    ///
    /// @param secondsLeft provides the time until this node's certificate expires
    /// @param isOutdated tells whether the certificate files have changed while the node still uses the previous
    ///     ones
    public void bindCertificates(DoubleSupplier secondsLeft, BooleanSupplier isOutdated) {
        bindings.secondsGauge(
                "murmur.tls.expiry", "Time until the first certificate in this node's chain expires", secondsLeft);
        bindings.gauge(
                "murmur.tls.outdated",
                "1 while this node rejects new certificate files and uses the old ones, else 0",
                () -> isOutdated.getAsBoolean() ? 1 : 0);
    }

    /// Sets the current flaws of the certificate files. Each flaw has a series only while it exists.
    ///
    /// @param reasons the current flaws, which replace the previous ones
    public void setCertificateFlaws(Collection<String> reasons) {
        certificateFlaws.register(
                reasons.stream()
                        .map(reason -> MultiGauge.Row.of(Tags.of("reason", reason), 1))
                        .toList(),
                // Overwrite the series that exist already.
                true);
    }

    /// Registers the counters of failed logins and denied requests.
    ///
    /// @param refused the counter for each reason
    public void bindAccess(Map<String, LongSupplier> refused) {
        bindCountersByReason("murmur.access.refused", "Failed logins and denied requests, by reason", refused);
    }

    /// Registers the metrics of frames between nodes.
    ///
    /// @param expired provides the number of requests that were dropped because they had timed out at their senders
    public void bindFrames(FrameStatistics frames, LongSupplier expired) {
        bindings.counter("murmur.frames.sent", "Frames sent to other nodes", frames::framesOut);
        bindings.counter("murmur.messages.sent", "Messages in frames sent to other nodes", frames::messagesOut);
        bindings.counter("murmur.frames.sent.bytes", "Bytes of frames sent to other nodes", frames::bytesOut);
        bindings.counter(
                "murmur.membership.sent.bytes", "Bytes of heartbeats and gossip sent", frames::membershipBytesOut);
        bindings.counter(
                "murmur.frames.linked", "Frames sent over direct links instead of Pekko remoting", frames::linkedOut);
        bindings.counter("murmur.frames.received", "Frames accepted from other nodes", frames::framesIn);
        bindings.counter("murmur.messages.received", "Messages in accepted frames", frames::messagesIn);
        bindings.counter("murmur.frames.received.bytes", "Bytes of accepted frames", frames::bytesIn);
        Map<String, LongSupplier> dropped = new TreeMap<>();
        for (DropReason reason : DropReason.values()) {
            dropped.put(reason.text(), () -> frames.droppedCount(reason));
        }
        dropped.put("unread", frames::framesCrowdedOut);
        bindCountersByReason("murmur.frames.dropped", "Frames between nodes that were dropped, by reason", dropped);
        bindCountersByReason(
                "murmur.messages.dropped",
                "Messages that were neither sent nor delivered, by reason",
                Map.of("unaddressed", frames::unaddressed, "expired", expired));
    }

    /// Registers the metrics of TLS between nodes.
    ///
    /// @param refused the counter of refused connections for each reason
    public void bindNodeTls(Map<String, LongSupplier> refused) {
        bindCountersByReason(
                "murmur.tls.nodes.refused",
                "Connections between nodes that failed because of TLS, at either end, by reason",
                refused);
    }

    private void bindCountersByReason(String name, String description, Map<String, LongSupplier> counters) {
        counters.forEach(
                (reason, counter) -> bindings.counter(name, description, new Bindings.Tag("reason", reason), counter));
    }

    /// Registers the metrics of the storage engine.
    public void bindStorage(StorageCounters storage) {
        bindings.timer(
                "murmur.storage.commit",
                "Writes to the database and to the Raft log, syncs included",
                storage::commits,
                storage::commitNanos);
        bindings.counter("murmur.storage.requests", "Requests written by commits", storage::requests);
        bindings.counter("murmur.storage.syncs", "Commits that waited for the disk", storage::syncs);
        bindings.bytesCounter("murmur.storage.written", "Bytes of commits", storage::bytes);
    }

    /// Registers the metrics of the data directory.
    ///
    /// @param damaged provides the number of corrupt rows that were read
    /// @param freeBytes provides the free space of the file system
    /// @param reserveBytes provides the free space below which writes are refused
    public void bindDisk(LongSupplier damaged, LongSupplier freeBytes, LongSupplier reserveBytes) {
        bindings.counter("murmur.storage.damaged", "Corrupt object and index rows found by reads and writes", damaged);
        bindings.bytesGauge("murmur.disk.free", "Free bytes of the file system of the data directory", freeBytes);
        bindings.bytesGauge("murmur.disk.reserve", "Free bytes below which writes are refused", reserveBytes);
    }

    private static DoubleSupplier asDouble(LongSupplier value) {
        return value::getAsLong;
    }

    /// Returns all metrics in the Prometheus text format, version 0.0.4.
    public synchronized String scrape() {
        RaftMetrics raftMetrics = raft;
        if (raftMetrics != null) {
            raftMetrics.refresh();
        }
        SizeMetrics sizeMetrics = sizes;
        if (sizeMetrics != null) {
            sizeMetrics.refresh();
        }
        RegionMetrics regionMetrics = regions;
        if (regionMetrics != null) {
            regionMetrics.refresh();
        }
        RefusalMetrics refusalMetrics = refusals;
        if (refusalMetrics != null) {
            refusalMetrics.refresh();
        }
        BackupMetrics backupMetrics = backups;
        if (backupMetrics != null) {
            backupMetrics.refresh();
        }
        return registry.scrape() + operations.histogramText() + latencies.histogramText();
    }

    @Override
    public void close() {
        jvm.close();
        registry.close();
    }

    /// Returns a statistic of the scrub of `raft` and `paxos` rows, or 0 while there are no such namespaces.
    private static double statisticOf(
            Supplier<@Nullable RowScrub> consensusScrub, ToDoubleFunction<RowScrub> statistic) {
        RowScrub rows = consensusScrub.get();
        return rows == null ? 0 : statistic.applyAsDouble(rows);
    }
}
