package io.murmur.messaging.monitor;

import io.murmur.machine.NodeId;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// A host for the monitors of a node that has no peers.
public record LoneMonitors(BooleanSupplier hasFeature) implements Monitors.Host {

    public static Monitors create() {
        return new Monitors(1, new LoneMonitors(() -> true));
    }

    @Override
    public void send(NodeId to, byte[] message) {
        throw new AssertionError("there is no node " + to);
    }

    @Override
    public boolean isSupportedByAll() {
        return hasFeature.getAsBoolean();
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
