package io.murmur.node;

import io.murmur.core.machine.NodeId;
import io.murmur.core.machine.Safeguards;
import io.murmur.core.sync.ExchangeNotice;
import io.murmur.core.sync.Rebuild;
import io.murmur.storage.DataDirectory;
import java.io.IOException;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tracks the rebuild of a data directory that lost data. Once exchanges have restored everything, the node answers
/// and acknowledges again. Thread-safe.
final class RebuildWatch implements Consumer<ExchangeNotice> {

    private static final Logger LOG = LoggerFactory.getLogger(RebuildWatch.class);

    private final DataDirectory dataDirectory;
    private final CurrentCluster cluster;
    private final BooleanSupplier knowsEpoch;
    private volatile Rebuild progress;

    /// @param knowsEpoch whether this node can be sure that it has no other partitions than its map says
    RebuildWatch(DataDirectory dataDirectory, CurrentCluster cluster, BooleanSupplier knowsEpoch) {
        this.dataDirectory = dataDirectory;
        this.cluster = cluster;
        this.knowsEpoch = knowsEpoch;
        this.progress = Rebuild.of(() -> cluster.current().writeQuorumMin(), Safeguards.ALL);
    }

    /// How many complete replicas are needed to rebuild another one.
    int sourcesOfOthers() {
        return Rebuild.sourcesNeeded(
                cluster.get().partitionMap(), cluster.current().writeQuorumMin());
    }

    /// Rebuilds from `left` only, after an operator has declared all other data directories lost.
    ///
    /// @param isWhole whether a node has all its data again
    void fillFrom(Set<NodeId> left, Predicate<NodeId> isWhole) {
        progress = Rebuild.among(left, isWhole, Safeguards.ALL);
    }

    @Override
    public synchronized void accept(ExchangeNotice notice) {
        if (dataDirectory.isRebuilding()) {
            progress.note(notice);
            finishIfDone();
        }
    }

    /// How many other nodes this one must still catch up with; 0 without a loss of data. Safe to call from any thread.
    int sourcesNeeded() {
        return dataDirectory.isRebuilding() ? progress.sourcesNeeded(cluster.get()) : 0;
    }

    /// Ends the rebuild if it is complete. It is complete at once for a node that shares no partition with others.
    synchronized void finishIfDone() {
        if (dataDirectory.isRebuilding() && knowsEpoch.getAsBoolean() && progress.isDone(cluster.get())) {
            finish();
        }
    }

    private void finish() {
        try {
            dataDirectory.finishRebuilding();
            LOG.info("This data directory holds again what the other replicas hold: it answers and acknowledges from"
                    + " now on");
        } catch (IOException failed) {
            LOG.error("The data directory is whole again, but its mark cannot be taken away: {}", failed.getMessage());
        }
    }
}
