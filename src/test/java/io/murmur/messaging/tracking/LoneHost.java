package io.murmur.messaging.tracking;

import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguards;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// A tracking host for a node that has no peers.
public final class LoneHost implements Tracking.Host {

    private LoneHost() {}

    public static Tracking tracking() {
        return new Tracking(32 << 20, 1, new LoneHost(), Safeguards.ALL);
    }

    @Override
    public void send(NodeId to, byte[] message) {
        throw new AssertionError("there is no node " + to);
    }

    @Override
    public boolean isSupportedByAll() {
        return true;
    }

    @Override
    public Now now() {
        return new Now(System.nanoTime(), System.currentTimeMillis());
    }

    @Override
    public void schedule(Runnable task, long delayMillis) {
        CompletableFuture.delayedExecutor(delayMillis, TimeUnit.MILLISECONDS).execute(task);
    }
}
