package io.murmur.node;

import io.murmur.actor.Outbox;
import io.murmur.cluster.gossip.DatedReport;
import io.murmur.config.settings.NodeSettings;
import io.murmur.machine.NodeId;
import io.murmur.membership.recovery.RecoveryState;
import io.murmur.membership.rejoin.RegionRenewal;
import io.murmur.membership.view.KnownCluster;
import io.murmur.metrics.NodeMetrics;
import io.murmur.protection.SharedUsers;
import io.murmur.report.NodeReport;
import io.murmur.storage.DataDirectory;
import io.murmur.transport.tls.ServerTls;
import io.murmur.watch.Departure;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The components that a node has before it is a member of a cluster. The parts of a [ServingNode] build on them.
///
/// @param tls the TLS setup for client connections, or null if they are not encrypted
/// @param fatal halts the process with a message
/// @param departure is notified when this node leaves the cluster
record NodeContext(
        NodeSettings settings,
        OpenDataDirectory opened,
        SharedUsers users,
        NodeActors actors,
        RecoveryState recoveries,
        NodeReport report,
        NodeMetrics metrics,
        @Nullable ServerTls tls,
        Consumer<String> fatal,
        Departure departure,
        RegionRenewal renewal) {

    NodeId self() {
        return actors.self().node();
    }

    /// Returns whether this node's replicas may serve reads and acknowledge writes.
    boolean mayServe(KnownCluster known) {
        return known.mayServe() && !actors.isMisplaced();
    }

    /// Returns the free space that a member has last reported, less the reserve. All members are assumed to have the
    /// reserve of this node.
    OptionalLong spareDiskBytesOf(KnownCluster known, NodeId node) {
        OptionalLong freeBytes = freeDiskBytesOf(known, node);
        return freeBytes.isEmpty()
                ? freeBytes
                : OptionalLong.of(freeBytes.getAsLong() - settings.storage().reserveBytes());
    }

    OptionalLong freeDiskBytesOf(KnownCluster known, NodeId node) {
        if (node.equals(self())) {
            // Gossip has no report in the first second after a start.
            return OptionalLong.of(report.disk().freeBytes());
        }
        DatedReport dated = known.gossip().reportOf(node);
        return dated == null
                ? OptionalLong.empty()
                : OptionalLong.of(dated.report().condition().freeDiskBytes());
    }

    DataDirectory dataDirectory() {
        return opened.dataDirectory();
    }

    /// Returns a new outbox. Each component that sends messages needs its own.
    Outbox newOutbox() {
        return new Outbox(actors.routes(), settings.frames());
    }
}
