package io.murmur.messaging.hosting;

import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.features.Feature;
import io.murmur.machine.NodeId;
import io.murmur.messaging.monitor.Monitors;
import io.murmur.messaging.pubsub.Broker;
import io.murmur.messaging.pubsub.RelayedService;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Connects this node's [Monitors] to the other nodes. Their messages travel through the streams of the
/// publish/subscribe broker, whose window keeps them from delaying replication.
public record MonitorHost(Broker broker, CommonFeatures features) implements Monitors.Host {

    @Override
    public void send(NodeId to, byte[] message) {
        broker.relay(RelayedService.MONITOR, to, message);
    }

    @Override
    public boolean isSupportedByAll() {
        return features.has(Feature.MONITOR);
    }

    @Override
    public Instant now() {
        return Instant.now();
    }

    @Override
    public void schedule(Runnable task, long delayMillis) {
        CompletableFuture.delayedExecutor(delayMillis, TimeUnit.MILLISECONDS).execute(task);
    }
}
