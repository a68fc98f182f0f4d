package io.murmur.messaging.hosting;

import io.murmur.actor.NodeClock;
import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.features.Feature;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.messaging.pubsub.Broker;
import io.murmur.messaging.pubsub.RelayedService;
import io.murmur.messaging.tracking.Tracking;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Connects this node's [Tracking], which invalidates the caches of clients, to the other nodes. Its messages travel
/// through the streams of the publish/subscribe broker.
public record TrackingHost(Broker broker, CommonFeatures features, NodeClock clock) implements Tracking.Host {

    @Override
    public void send(NodeId to, byte[] message) {
        broker.relay(RelayedService.TRACKING, to, message);
    }

    @Override
    public boolean isSupportedByAll() {
        return features.has(Feature.TRACKING);
    }

    @Override
    public Now now() {
        return clock.now();
    }

    @Override
    public void schedule(Runnable task, long delayMillis) {
        CompletableFuture.delayedExecutor(delayMillis, TimeUnit.MILLISECONDS).execute(task);
    }
}
