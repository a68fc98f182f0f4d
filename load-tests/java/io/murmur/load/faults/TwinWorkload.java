package io.murmur.load.faults;

import io.murmur.load.target.Fleet;
import io.murmur.load.target.Pause;
import io.murmur.load.twin.TwinClient;
import io.murmur.load.twin.TwinClient.Phase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/// Keeps a [TwinClient] busy, and tells it about the faults. On a slow machine, a fault and the time after it last
/// longer, so that most keys get a command in both.
final class TwinWorkload implements Workload {

    private static final long POLL_MILLIS = 50;

    private final TwinClient client;
    private final int stepsMin;
    private final AtomicInteger steps = new AtomicInteger();
    private volatile Phase phase = new Phase("before the faults", false, List.of());
    private volatile boolean isStopped;
    private CompletableFuture<Void> running = CompletableFuture.completedFuture(null);

    /// @param stepsMin the least number of commands during a fault, and after it
    TwinWorkload(TwinClient client, int stepsMin) {
        this.stepsMin = stepsMin;
        this.client = client;
    }

    @Override
    public void start(Fleet nodes) {
        isStopped = false;
        running = CompletableFuture.runAsync(this::run, Thread.ofPlatform().daemon()::start);
    }

    private void run() {
        try {
            while (!isStopped) {
                client.step(phase);
                steps.incrementAndGet();
            }
        } catch (IOException redisFailed) {
            throw new UncheckedIOException(redisFailed);
        }
    }

    @Override
    public void injecting(String outage) {
        phase = new Phase("during " + outage, true, List.of());
        steps.set(0);
    }

    @Override
    public void healing() {
        awaitSteps();
    }

    @Override
    public void served(Outage outage) {
        phase = new Phase("after " + outage.name(), false, List.copyOf(outage.victims()));
        steps.set(0);
        awaitSteps();
    }

    private void awaitSteps() {
        while (steps.get() < stepsMin && !running.isDone()) {
            Pause.millis(POLL_MILLIS);
        }
    }

    @Override
    public void stop() {
        isStopped = true;
        running.join();
    }
}
