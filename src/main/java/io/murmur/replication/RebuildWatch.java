package io.murmur.replication;

import io.murmur.storage.DataDirectory;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Ends the rebuild of a data directory that has lost data, once every replication model has restored its replicas.
/// The node then serves reads and acknowledges writes again. Thread-safe.
public final class RebuildWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RebuildWatch.class);
    private static final Executor POLL_EXECUTOR =
            CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS, Thread::startVirtualThread);
    private static final Executor RETRY_EXECUTOR =
            CompletableFuture.delayedExecutor(5, TimeUnit.SECONDS, Thread::startVirtualThread);

    private final DataDirectory dataDirectory;
    private final ReplicationModels models;
    private final BooleanSupplier knowsLatestEpoch;
    private final BooleanSupplier hasWaitedForMembers;
    private boolean hasAcceptedLoss;
    private boolean isClosed;

    /// @param knowsLatestEpoch whether this node can be sure that its partition map lists all its partitions
    /// @param hasWaitedForMembers whether members that are missing from that map have had time to contact this node
    public RebuildWatch(
            DataDirectory dataDirectory,
            ReplicationModels models,
            BooleanSupplier knowsLatestEpoch,
            BooleanSupplier hasWaitedForMembers) {
        this.hasWaitedForMembers = hasWaitedForMembers;
        this.dataDirectory = dataDirectory;
        this.models = models;
        this.knowsLatestEpoch = knowsLatestEpoch;
    }

    /// Checks periodically whether the rebuild is complete, and then ends it. For a node that shares no partition
    /// with other nodes, the rebuild is complete immediately.
    public synchronized void poll() {
        if (isClosed || !dataDirectory.isRebuilding()) {
            return;
        }
        // A partition whose only replica is on this node has no source to fetch from. Accept that loss only when it
        // is certain that the partition map is current.
        if (!hasAcceptedLoss && knowsLatestEpoch.getAsBoolean() && hasWaitedForMembers.getAsBoolean()) {
            hasAcceptedLoss = true;
            models.acceptLossOfSoleReplicas();
        }
        if (knowsLatestEpoch.getAsBoolean() && models.isRebuilt()) {
            finish();
        } else {
            POLL_EXECUTOR.execute(this::poll);
        }
    }

    private void finish() {
        try {
            dataDirectory.finishRebuilding();
            LOG.info("This data directory has been rebuilt from the other replicas: this node serves reads and"
                    + " acknowledges writes again");
        } catch (IOException failed) {
            LOG.error("The data directory has been rebuilt, but this could not be recorded: {}", failed.getMessage());
            RETRY_EXECUTOR.execute(this::poll);
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
    }
}
