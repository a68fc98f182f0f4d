package io.murmur.node;

import io.murmur.storage.DataDirectory;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Ends the rebuild of a data directory that lost data, once every replication model has restored its replicas. Then
/// the node answers and acknowledges again. Thread-safe.
final class RebuildWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RebuildWatch.class);
    private static final Executor SOON =
            CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS, Thread::startVirtualThread);
    private static final Executor MUCH_LATER =
            CompletableFuture.delayedExecutor(5, TimeUnit.SECONDS, Thread::startVirtualThread);

    private final DataDirectory dataDirectory;
    private final ReplicationModels models;
    private final BooleanSupplier knowsEpoch;
    private final BooleanSupplier hasListened;
    private boolean hasAcceptedLoss;
    private boolean isClosed;

    /// @param knowsEpoch whether this node can be sure that it has no other partitions than its map says
    /// @param hasListened whether members that its map does not name have had time to call
    RebuildWatch(
            DataDirectory dataDirectory,
            ReplicationModels models,
            BooleanSupplier knowsEpoch,
            BooleanSupplier hasListened) {
        this.hasListened = hasListened;
        this.dataDirectory = dataDirectory;
        this.models = models;
        this.knowsEpoch = knowsEpoch;
    }

    /// Ends the rebuild when it is complete. That is at once for a node that shares no partition with others.
    synchronized void watch() {
        if (isClosed || !dataDirectory.isRebuilding()) {
            return;
        }
        if (!hasAcceptedLoss && knowsEpoch.getAsBoolean() && hasListened.getAsBoolean()) {
            hasAcceptedLoss = true;
            models.acceptLossOfSoleReplicas();
        }
        if (knowsEpoch.getAsBoolean() && models.isRebuilt()) {
            finish();
        } else {
            SOON.execute(this::watch);
        }
    }

    private void finish() {
        try {
            dataDirectory.finishRebuilding();
            LOG.info("This data directory holds again what the other replicas hold: it answers and acknowledges from"
                    + " now on");
        } catch (IOException failed) {
            LOG.error("The data directory is whole again, but its mark cannot be taken away: {}", failed.getMessage());
            MUCH_LATER.execute(this::watch);
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
    }
}
