package io.murmur.sim.selfrepair;

import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.durable.BootstrapRecord;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.consensus.steward.Promise;
import io.murmur.machine.NodeId;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A simulated data directory.
final class Volume {

    /// The name of the node that has created the directory.
    final String name;

    final NodeId node;
    /// For each partition, the numbers of the writes that are stored here.
    final List<BitSet> rows =
            Stream.generate(BitSet::new).limit(RepairCluster.PARTITIONS).toList();

    long incarnation = 1;
    /// The stored epoch; null while the directory is empty.
    @Nullable
    FormedCluster formed;

    Promise promise = Promise.none(incarnation);
    /// Whether the node has accepted a loss of data, and has yet to fetch it from the others.
    boolean isFilling;
    boolean isCorrupt;
    boolean isDestroyed;

    Volume(String name, NodeId node) {
        this.name = name;
        this.node = node;
    }

    BootstrapRecord record() {
        return new BootstrapRecord(
                name, node, formed == null ? new BootstrapPhase.Blank() : new BootstrapPhase.Member(formed));
    }

    void eraseRows() {
        rows.forEach(BitSet::clear);
    }
}
