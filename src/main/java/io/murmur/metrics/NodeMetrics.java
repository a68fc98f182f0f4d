package io.murmur.metrics;

import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.murmur.actor.FrameStatistics;
import io.murmur.actor.background.ExchangeStatistics;
import io.murmur.actor.background.HandoffStatistics;
import io.murmur.actor.background.PullStatistics;
import io.murmur.actor.background.PurgeStatistics;
import io.murmur.actor.background.ScrubStatistics;
import io.murmur.consensus.commit.CommitMeter;
import io.murmur.leaderless.antientropy.message.Flaw;
import io.murmur.server.redis.session.ServerStatistics;
import io.murmur.server.redis.statistics.KeyStatistics;
import io.murmur.shard.CommitCounts;
import io.murmur.shard.paxos.PaxosStatistics;
import io.murmur.shard.raft.RaftStatistics;
import io.murmur.storage.rocks.StorageCounters;
import io.murmur.storage.rows.RowScrub;
import io.murmur.tracking.Tracking;
import io.murmur.wire.DropReason;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/// All metrics of a node. Each part of the node registers its metrics when it starts; until then they are missing on
/// the page. Thread-safe.
public final class NodeMetrics implements AutoCloseable {

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final Bindings bindings = new Bindings(registry);
    private volatile Supplier<@Nullable RowScrub> rowScrub = () -> null;
    private final OperationMetrics operations = new OperationMetrics(registry);
    private final LatencyMetrics delays = new LatencyMetrics(registry);
    private final JvmMetrics jvm = new JvmMetrics(registry);
    private final MultiGauge certificateFlaws = MultiGauge.builder("murmur.tls.flawed")
            .description("1 for each flaw of the files of certificates, whether they are refused or in use")
            .register(registry);
    private final RateWindow reads = new RateWindow();
    private final RateWindow writes = new RateWindow();
    private final KeyStatistics keys = new KeyStatistics();
    private volatile @Nullable ServerStatistics served;
    private volatile @Nullable RaftMetrics raft;

    /// Key lookups and expired keys, counted by the Redis server and by the replicas.
    public KeyStatistics keys() {
        return keys;
    }

    /// Durations of operations, recorded by [MeasuredOperations].
    public OperationMetrics operations() {
        return operations;
    }

    /// Latency breakdowns, recorded by [MeasuredOperations].
    public LatencyMetrics delays() {
        return delays;
    }

    /// Updates rates. To be called once a second.
    ///
    /// @param nowNanos monotonic nanoseconds
    public void tick(long nowNanos) {
        reads.sample(nowNanos, operations.reads());
        writes.sample(nowNanos, operations.writes());
        ServerStatistics server = served;
        if (server != null) {
            server.sample(nowNanos);
        }
    }

    /// Successful reads per second, averaged over ten seconds.
    public double readsPerSecond() {
        return reads.perSecond();
    }

    /// Successful writes per second, averaged over ten seconds.
    public double writesPerSecond() {
        return writes.perSecond();
    }

    public void bindNode(NodeSource node) {
        bindings.gauge(
                "murmur.ready",
                "1 when this node serves, else 0",
                () -> node.ready().getAsBoolean() ? 1 : 0);
        bindings.gauge("murmur.peers", "Other members of the cluster", asDouble(node.peers()));
        bindings.gauge(
                "murmur.peers.reachable",
                "Other members this node was in touch with lately",
                asDouble(node.peersReachable()));
        bindings.gauge(
                "murmur.placement.epoch",
                "Epoch of the partition map this node uses, 0 while it has none",
                asDouble(node.partitionMapEpoch()));
        bindings.gauge(
                "murmur.partitions.short",
                "Partitions with fewer replicas available than writes need, as this node sees it",
                asDouble(node.partitionsShort()));
        bindings.gauge(
                "murmur.partitions.degraded",
                "Partitions that lack the replica of a node that was declared lost",
                asDouble(node.partitionsWithLostReplica()));
        bindings.gauge("murmur.keys", "Living keys in the partitions this node owns", asDouble(node.keys()));
        bindings.gauge(
                "murmur.keys.first",
                "Living keys in the partitions this node is the first replica of",
                asDouble(node.keysFirst()));
        bindings.seconds(
                "murmur.clock.lead",
                "How far the clock of this node runs ahead of its peers', negative if it is behind",
                node.clockLeadSeconds());
    }

    public void bindExchanges(ExchangeStatistics exchanges) {
        String ended = "Exchanges, which follow an announcement of another node that differs from what this one holds, "
                + "by how they ended";
        bindings.counter("murmur.exchanges", ended, new Bindings.Tag("result", "done"), exchanges::ended);
        bindings.counter("murmur.exchanges", ended, new Bindings.Tag("result", "broken_off"), exchanges::givenUp);
        bindings.counter(
                "murmur.exchange.differing",
                "Partitions that differed when an exchange began, each time one did",
                exchanges::differing);
        String fetched = "Objects fetched from other nodes: clocks told that they were missing, or trees that they "
                + "differed although clocks did not";
        bindings.counter(
                "murmur.exchange.fetched", fetched, new Bindings.Tag("by", "clocks"), exchanges::fetchedByClocks);
        bindings.counter(
                "murmur.exchange.fetched", fetched, new Bindings.Tag("by", "trees"), exchanges::fetchedByTrees);
        bindings.bytesCounter("murmur.exchange.fetched", "Bytes of fetched objects", exchanges::fetchedBytes);
        bindings.seconds(
                "murmur.exchange.agreement.age",
                "Since this node and each other one held the same of every partition that both own",
                exchanges::agreementAgeSeconds);
    }

    /// Registers the metrics of asynchronous replication.
    public void bindPulls(PullStatistics pulls) {
        bindings.seconds(
                "murmur.pull.behind",
                "Since the first passive write of this node that another replica has not fetched",
                pulls::behindSeconds);
        Timer lag = Timer.builder("murmur.pull.lag")
                .description("From a passive write of this node until another replica had it on its disk")
                .register(registry);
        pulls.listen(nanos -> lag.record(nanos, TimeUnit.NANOSECONDS));
    }

    /// Registers the metrics of `raft` namespaces.
    public void bindRaft(RaftStatistics statistics) {
        raft = new RaftMetrics(registry, bindings, statistics);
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
                    () -> counts.get().of(event));
        }
        bindings.gauge(
                "murmur.transactions.blocked",
                "Two-phase transactions in the cluster that wait for their coordinator",
                () -> counts.get().blocked().size());
    }

    /// Registers the metrics of gossip.
    ///
    /// @param oldestSeconds age of the oldest report about another node
    public void bindGossip(DoubleSupplier oldestSeconds) {
        bindings.seconds(
                "murmur.gossip.oldest", "Since the node that was heard of longest ago said how it is", oldestSeconds);
    }

    /// Registers the age of the last backup.
    public void bindBackup(DoubleSupplier ageSeconds) {
        bindings.seconds("murmur.backup.age", "Since the last online backup of the cluster was complete", ageSeconds);
    }

    /// Registers the signs that the time of the whole cluster is or was wrong.
    public void bindClockWatch(DoubleSupplier jumpedSeconds, DoubleSupplier writtenAheadSeconds) {
        bindings.seconds(
                "murmur.clock.jumped", "Sum of the jumps of the cluster's time since this node started", jumpedSeconds);
        bindings.seconds(
                "murmur.clock.written.ahead",
                "How far the newest write on this node lies in the future",
                writtenAheadSeconds);
    }

    /// Registers the metrics of purging.
    public void bindPurge(PurgeStatistics purge) {
        bindings.counter(
                "murmur.purge.keys", "Deleted keys that this node had all replicas forget", purge::purgedSoFar);
        bindings.counter(
                "murmur.purge.deferred",
                "Tries that were given up because a replica did not hold the same, or did not answer",
                purge::deferredSoFar);
        bindings.gauge(
                "murmur.purge.waiting",
                "Deleted keys this node is to purge: those it knows of just now",
                purge::waiting);
    }

    /// Registers the metrics of hinted handoff.
    ///
    /// @param kept keys currently kept for unreachable replicas
    public void bindHandoff(LongSupplier kept, HandoffStatistics handoff) {
        bindings.gauge(
                "murmur.handoff.waiting",
                "Keys with a value that this node keeps for replicas that could not be reached",
                asDouble(kept));
        bindings.counter(
                "murmur.handoff.keys",
                "Keys that this node kept until their replicas held them",
                handoff::handedOffSoFar);
    }

    /// Adds the scrub of `raft` namespaces to the metrics of scrub.
    ///
    /// @param rows gives null while there are no such namespaces
    public void bindRowScrub(Supplier<@Nullable RowScrub> rows) {
        rowScrub = rows;
    }

    /// Registers the metrics of scrub.
    public void bindScrub(ScrubStatistics scrub) {
        Supplier<@Nullable RowScrub> led = () -> rowScrub.get();
        bindings.counter(
                "murmur.scrub.rows",
                "Rows read to find what is not as it was written",
                () -> scrub.rows() + (long) ofLed(led, RowScrub::rows));
        bindings.bytesCounter(
                "murmur.scrub.read",
                "Bytes of their objects",
                () -> scrub.bytes() + (long) ofLed(led, RowScrub::bytes));
        for (Flaw.Kind kind : Flaw.Kind.values()) {
            bindings.counter(
                    "murmur.scrub.flaws",
                    "Rows and segments that are not as they were written, each time one was met",
                    new Bindings.Tag("kind", kind.name().toLowerCase(Locale.ROOT)),
                    () -> scrub.foundSoFar(kind)
                            + (kind == Flaw.Kind.OBJECT_UNREADABLE ? (long) ofLed(led, RowScrub::flaws) : 0));
        }
        bindings.gauge(
                "murmur.restore.waiting",
                "Keys whose rows are not as they were written and wait to be restored from other replicas",
                scrub::restoringNow);
        bindings.counter(
                "murmur.restore.keys", "Keys whose rows were restored from other replicas", scrub::restoredSoFar);
        bindings.counter(
                "murmur.restore.lost.events",
                "Events of restored keys that no other replica held: lost, unless they were never acknowledged",
                scrub::lostSoFar);
        bindings.seconds(
                "murmur.scrub.age",
                "Since the partition for which that is longest ago was read whole, or since the start",
                () -> Math.max(scrub.ageSeconds(), ofLed(led, RowScrub::ageSeconds)));
    }

    /// Registers the metrics of the Redis server.
    ///
    /// @param connections open client connections
    public void bindServer(LongSupplier connections, ServerStatistics server) {
        served = server;
        String lookups = "Keys that reading commands looked up, by whether they existed";
        bindings.counter("murmur.keyspace.lookups", lookups, new Bindings.Tag("result", "hit"), keys.hits()::sum);
        bindings.counter("murmur.keyspace.lookups", lookups, new Bindings.Tag("result", "miss"), keys.misses()::sum);
        bindings.counter("murmur.keyspace.expired", "Keys deleted because they had expired", keys.expired()::sum);
        bindings.gauge("murmur.redis.connections", "Connections of clients open now", asDouble(connections));
        bindings.counter("murmur.redis.connections.accepted", "Connections of clients taken", server.accepted()::sum);
        bindings.counter(
                "murmur.redis.connections.rejected",
                "Connections refused because there were too many",
                server.rejected()::sum);
        String closed = "Connections closed by this node: garbage did not speak the protocol, stalled did not read "
                + "its answers or held too much memory";
        bindings.counter(
                "murmur.redis.connections.cut", closed, new Bindings.Tag("reason", "garbage"), server.garbage()::sum);
        bindings.counter(
                "murmur.redis.connections.cut", closed, new Bindings.Tag("reason", "stalled"), server.cut()::sum);
        bindings.counter("murmur.redis.commands", "Commands taken in", server.commands()::sum);
        bindings.counter("murmur.redis.errors", "Commands answered with an error", server.errors()::sum);
        bindings.bytesCounter("murmur.redis.received", "Bytes received from clients", server.bytesIn()::sum);
        bindings.bytesCounter("murmur.redis.sent", "Bytes sent to clients", server.bytesOut()::sum);
    }

    /// Shows the state of `CLIENT TRACKING`.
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

    /// Registers the metrics of certificates.
    ///
    /// @param secondsLeft until the certificate of this node expires
    /// @param areOld whether files have changed and are not in use
    public void bindCertificates(DoubleSupplier secondsLeft, BooleanSupplier areOld) {
        bindings.seconds(
                "murmur.tls.expiry",
                "Until the certificate of this node, or one that leads to its authority, expires",
                secondsLeft);
        bindings.gauge(
                "murmur.tls.outdated",
                "1 while changed files of certificates are refused and earlier ones hold, else 0",
                () -> areOld.getAsBoolean() ? 1 : 0);
    }

    /// Shows what is wrong with the files of certificates. There is a series only for what is.
    ///
    /// @param reasons replace those from before
    public void showCertificateFlaws(Collection<String> reasons) {
        certificateFlaws.register(
                reasons.stream()
                        .map(reason -> MultiGauge.Row.of(Tags.of("reason", reason), 1))
                        .toList(),
                true);
    }

    /// Registers refusals of users.
    ///
    /// @param refused how many there were, by reason
    public void bindAccess(Map<String, LongSupplier> refused) {
        byReason("murmur.access.refused", "Refusals of users, by reason", refused);
    }

    /// Registers the metrics of frames between nodes.
    ///
    /// @param expired requests that were dropped because their senders had stopped waiting
    public void bindFrames(FrameStatistics frames, LongSupplier expired) {
        bindings.counter("murmur.frames.sent", "Frames sent to other nodes", frames::framesOut);
        bindings.counter("murmur.messages.sent", "Messages in frames sent to other nodes", frames::messagesOut);
        bindings.counter("murmur.frames.sent.bytes", "Bytes of frames sent to other nodes", frames::bytesOut);
        bindings.counter(
                "murmur.frames.linked",
                "Of the frames sent, those that went over links of their own",
                frames::linkedOut);
        bindings.counter("murmur.frames.received", "Frames of other nodes that were taken", frames::framesIn);
        bindings.counter("murmur.messages.received", "Messages in frames that were taken", frames::messagesIn);
        bindings.counter("murmur.frames.received.bytes", "Bytes of frames that were taken", frames::bytesIn);
        Map<String, LongSupplier> dropped = new TreeMap<>();
        for (DropReason reason : DropReason.values()) {
            dropped.put(reason.text(), () -> frames.droppedFor(reason));
        }
        dropped.put("unread", frames::framesCrowdedOut);
        byReason("murmur.frames.dropped", "Frames of other nodes that were not taken, by reason", dropped);
        byReason(
                "murmur.messages.dropped",
                "Messages neither sent nor handed over, by reason",
                Map.of("unaddressed", frames::unaddressed, "expired", expired));
    }

    /// Registers the metrics of TLS between nodes.
    ///
    /// @param refused how many connections were refused, by reason
    public void bindNodeTls(Map<String, LongSupplier> refused) {
        byReason(
                "murmur.tls.nodes.refused",
                "Connections between nodes that failed because of TLS, at either end, by reason",
                refused);
    }

    private void byReason(String name, String description, Map<String, LongSupplier> counters) {
        counters.forEach(
                (reason, counter) -> bindings.counter(name, description, new Bindings.Tag("reason", reason), counter));
    }

    /// Registers the metrics of the database.
    public void bindStorage(StorageCounters storage) {
        bindings.timer(
                "murmur.storage.commit",
                "Writes to the database and to the Raft log, syncs included",
                storage::commits,
                storage::commitNanos);
        bindings.counter("murmur.storage.requests", "Requests carried out by commits", storage::requests);
        bindings.counter("murmur.storage.syncs", "Commits that waited for the disk", storage::syncs);
        bindings.bytesCounter("murmur.storage.written", "Bytes of commits", storage::bytes);
    }

    /// Registers the metrics of the data directory.
    ///
    /// @param damaged rows that were read and are damaged
    /// @param freeBytes of its file system
    /// @param reserveBytes below which writes are refused
    public void bindDisk(LongSupplier damaged, LongSupplier freeBytes, LongSupplier reserveBytes) {
        bindings.counter(
                "murmur.storage.damaged", "Rows of objects and index that were met and could not be trusted", damaged);
        bindings.bytes("murmur.disk.free", "Free bytes of the file system of the data directory", freeBytes);
        bindings.bytes("murmur.disk.reserve", "Free bytes below which writes are refused", reserveBytes);
    }

    private static DoubleSupplier asDouble(LongSupplier value) {
        return value::getAsLong;
    }

    /// The page in the text format of Prometheus, version 0.0.4.
    public synchronized String page() {
        RaftMetrics groups = raft;
        if (groups != null) {
            groups.refresh();
        }
        return registry.scrape();
    }

    @Override
    public void close() {
        jvm.close();
        registry.close();
    }

    /// A figure of the scrub of `raft` partitions; zero while there are none.
    private static double ofLed(Supplier<@Nullable RowScrub> led, ToDoubleFunction<RowScrub> figure) {
        RowScrub rows = led.get();
        return rows == null ? 0 : figure.applyAsDouble(rows);
    }
}
