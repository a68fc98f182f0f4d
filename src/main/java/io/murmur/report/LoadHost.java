package io.murmur.report;

import io.murmur.actor.NodeClock;
import io.murmur.actor.Outbox;
import io.murmur.cluster.load.ClusterLoad;
import io.murmur.cluster.load.LoadExchange;
import io.murmur.cluster.load.LoadMessage;
import io.murmur.cluster.load.NodeSummary;
import io.murmur.cluster.load.RequestCounts;
import io.murmur.cluster.load.RestoreTimes;
import io.murmur.cluster.load.Samples;
import io.murmur.cluster.load.TunedSetting;
import io.murmur.cluster.namespace.RefusedCommand;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.server.redis.RedisServer;
import io.murmur.storage.Release;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs this node's [LoadExchange], which gives the dashboard the load of the whole cluster. Thread-safe.
public final class LoadHost {

    private final LoadExchange exchange;
    private final NodeClock clock;
    private final Outbox outbox;
    private final Supplier<RequestCounts> counters;
    private final LastBackup lastBackup;
    private final Supplier<List<RefusedCommand>> refused;
    private final Supplier<List<TunedSetting>> tuned;
    private final Release release = Release.ofThisProgram();
    /// The Redis server, once it accepts clients.
    private volatile @Nullable RedisServer server;

    /// @param self the name of this node
    /// @param clock the cluster's time
    /// @param outbox an outbox that only this class uses
    /// @param tuned provides the changed settings to report to the other nodes
    public LoadHost(
            String self,
            NodeClock clock,
            Outbox outbox,
            Supplier<RequestCounts> counters,
            LastBackup lastBackup,
            Supplier<List<RefusedCommand>> refused,
            Supplier<List<TunedSetting>> tuned) {
        this.exchange = new LoadExchange(self);
        this.clock = clock;
        this.outbox = outbox;
        this.counters = counters;
        this.lastBackup = lastBackup;
        this.refused = refused;
        this.tuned = tuned;
    }

    /// Starts to record this node's own load. The time before that is a gap in its history.
    public void onServerOpened(RedisServer opened) {
        server = opened;
    }

    /// Must be called once per second.
    public synchronized void tick(List<LoadExchange.Member> others) {
        Now now = clock.now();
        if (server != null) {
            exchange.record(now, others.size() + 1, counters);
        }
        exchange.tick(now, others).forEach(due -> send(due.to(), due.request()));
        lastBackup.storeIfDue();
    }

    /// Handles a message on a thread of its own. The calling thread may be the shard, which must not wait.
    public void receive(NodeId from, LoadMessage message) {
        Thread.startVirtualThread(() -> {
            switch (message) {
                case LoadMessage.Request request -> answer(from, request, samples(request.wantsSamples()));
                case LoadMessage.Reply reply -> onReply(from, reply);
                case LoadMessage.Refusals refusals -> onRefusals(from, refusals);
                case LoadMessage.Tuning tuning -> onTuning(from, tuning);
                case LoadMessage.Restores restores -> lastBackup.learn(restores.times());
            }
        });
    }

    private synchronized void answer(NodeId from, LoadMessage.Request request, Samples samples) {
        List<RefusedCommand> recent = refused.get();
        if (!recent.isEmpty()) {
            outbox.send(
                    from, new LoadMessage.Refusals(request.sentMillis(), recent), LoadExchange.ROUND_TRIP_MILLIS_MAX);
        }
        List<TunedSetting> settings = tuned.get();
        if (!settings.isEmpty()) {
            outbox.send(
                    from, new LoadMessage.Tuning(request.sentMillis(), settings), LoadExchange.ROUND_TRIP_MILLIS_MAX);
        }
        RestoreTimes times = lastBackup.times();
        if (!times.equals(RestoreTimes.NONE)) {
            outbox.send(from, new LoadMessage.Restores(times), LoadExchange.ROUND_TRIP_MILLIS_MAX);
        }
        send(from, exchange.answer(from, request, clock.now(), summary(), samples));
    }

    private synchronized void onReply(NodeId from, LoadMessage.Reply reply) {
        lastBackup.learn(reply.summary().lastBackupMillis());
        exchange.onReply(from, reply, clock.now());
    }

    private synchronized void onRefusals(NodeId from, LoadMessage.Refusals refusals) {
        exchange.onRefusals(from, refusals);
    }

    public synchronized List<RefusedCommand> refusedAtOtherNodes() {
        return exchange.refusedAtOtherNodes(clock.now());
    }

    private synchronized void onTuning(NodeId from, LoadMessage.Tuning tuning) {
        exchange.onTuning(from, tuning);
    }

    public synchronized Map<String, List<TunedSetting>> tunedAtOtherNodes() {
        return exchange.tunedAtOtherNodes(clock.now());
    }

    private void send(NodeId to, LoadMessage message) {
        outbox.send(to, message, LoadExchange.ROUND_TRIP_MILLIS_MAX);
        outbox.flush();
    }

    /// Returns what this node knows of the cluster's load.
    ///
    /// @param wantsSamples whether all nodes should sample their commands for the next seconds
    public ClusterLoad snapshot(boolean wantsSamples) {
        Samples samples = samples(wantsSamples);
        synchronized (this) {
            Now now = clock.now();
            if (wantsSamples) {
                exchange.wantSamples(now);
            }
            return exchange.snapshot(now, summary(), samples);
        }
    }

    private Samples samples(boolean isWanted) {
        RedisServer opened = server;
        return isWanted && opened != null ? opened.samples() : Samples.NONE;
    }

    private NodeSummary summary() {
        RedisServer opened = server;
        return new NodeSummary(
                release.version(),
                release.commit() + (release.isChanged() ? "+" : ""),
                opened == null ? 0 : opened.connections(),
                lastBackup.millis());
    }
}
