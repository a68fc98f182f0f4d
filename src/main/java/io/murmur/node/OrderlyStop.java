package io.murmur.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.murmur.config.settings.ShutdownSettings;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stops a node's servers and its actor system. A member does so through Pekko's Coordinated Shutdown, and leaves the
/// Pekko cluster on the way. Leaving needs the agreement of all members, so each of its phases has a timeout.
///
/// @param serveGracePeriod waits while load balancers notice that the node is stopping
/// @param stopServers disconnects the clients
record OrderlyStop(ActorSystem<?> system, ShutdownSettings settings, Runnable serveGracePeriod, Runnable stopServers) {

    /// The phase that `pekko.conf` adds between the members' agreement and this node's removal.
    private static final String DRAIN_PHASE = "murmur-drain";

    private static final Logger LOG = LoggerFactory.getLogger(OrderlyStop.class);
    private static final long TERMINATE_TIMEOUT_MILLIS = 4_000;

    /// Returns the configuration with the timeouts of the phases. Three phases involve only this node, and normally
    /// take milliseconds. So the members' agreement gets nearly all the time for leaving.
    static Config withTimeouts(Config pekko, ShutdownSettings settings) {
        long localMillis = Math.max(1, settings.pekkoMillis() / 6);
        Map<String, Long> timeouts = Map.of(
                DRAIN_PHASE,
                settings.limitMillis(),
                CoordinatedShutdown.PhaseClusterLeave(),
                localMillis,
                CoordinatedShutdown.PhaseClusterExiting(),
                settings.leaveMillis() + 5 * localMillis,
                CoordinatedShutdown.PhaseClusterExitingDone(),
                localMillis,
                CoordinatedShutdown.PhaseClusterShutdown(),
                localMillis);
        Config config = pekko;
        for (Map.Entry<String, Long> timeout : timeouts.entrySet()) {
            config = config.withValue(
                    "pekko.coordinated-shutdown.phases." + timeout.getKey() + ".timeout",
                    ConfigValueFactory.fromAnyRef(timeout.getValue()));
        }
        return config;
    }

    /// Stops, and leaves the Pekko cluster. The members agree on that while the clients are still being served.
    void leaveAndStop() {
        CoordinatedShutdown shutdown = CoordinatedShutdown.get(system);
        CompletableFuture<Done> hasExited = new CompletableFuture<>();
        CompletableFuture<Done> hasDrained = new CompletableFuture<>();
        Supplier<CompletionStage<Done>> drain = () -> {
            hasExited.complete(Done.getInstance());
            return hasDrained;
        };
        shutdown.addTask(DRAIN_PHASE, "stop-servers", drain);
        var _ = shutdown.runAll(CoordinatedShutdown.clusterLeavingReason());
        try {
            serveGracePeriod.run();
            var _ = await(hasExited, settings.pekkoMillis());
            stopServers.run();
        } finally {
            hasDrained.complete(Done.getInstance());
        }
        awaitTermination();
    }

    /// Stops without leaving. The node's next process then replaces this one in the Pekko cluster.
    void stop() {
        serveGracePeriod.run();
        stopServers.run();
        system.terminate();
        awaitTermination();
    }

    private void awaitTermination() {
        if (!await(system.getWhenTerminated(), TERMINATE_TIMEOUT_MILLIS)) {
            LOG.warn("The actors did not end within {} ms", TERMINATE_TIMEOUT_MILLIS);
        }
    }

    private static boolean await(CompletionStage<Done> stage, long millis) {
        try {
            stage.toCompletableFuture().get(millis, TimeUnit.MILLISECONDS);
            return true;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException | TimeoutException failure) {
            return false;
        }
    }
}
