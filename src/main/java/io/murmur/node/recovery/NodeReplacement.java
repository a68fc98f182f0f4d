package io.murmur.node.recovery;

import io.murmur.actor.membership.BootstrapFile;
import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.recovery.Recovery;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.machine.NodeId;
import io.murmur.storage.DataDirectory;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Replaces a lost data directory with an empty one. The empty directory receives the node id that the cluster knows
/// for this name, and a new incarnation. The node then restarts, joins the cluster and is filled by the other nodes.
///
/// Three steps are made durable in this order: the recovery that permits the replacement, with a mark that the
/// directory lacks data; that it belongs to no cluster; its identity. If the process stops in between, the next start
/// finds either an empty directory or one that only has to join.
public final class NodeReplacement {

    private static final Logger LOG = LoggerFactory.getLogger(NodeReplacement.class);

    private final DataDirectory dataDirectory;
    private final String name;
    private final Peer self;
    private final Runnable beginAnew;
    private final AtomicBoolean done = new AtomicBoolean();

    /// Takes the data directory to replace. Nothing happens until a recovery permits the replacement.
    ///
    /// @param name the name of this node
    /// @param beginAnew restarts this node
    public NodeReplacement(DataDirectory dataDirectory, String name, Peer self, Runnable beginAnew) {
        this.dataDirectory = dataDirectory;
        this.name = name;
        this.self = self;
        this.beginAnew = beginAnew;
    }

    void consider(Recovery told) {
        try {
            BootstrapPhase phase = new BootstrapFile(dataDirectory.file(BootstrapFile.NAME))
                    .read(name, self.node())
                    .phase();
            if (phase instanceof BootstrapPhase.Barred(var cluster, var missing)
                    && cluster.equals(told.cluster())
                    && told.isVacant(missing)
                    && done.compareAndSet(false, true)) {
                takePlaceOf(missing, told);
            }
        } catch (IOException failed) {
            LOG.error("This node cannot take the place of a lost data directory: {}", failed.getMessage());
        }
    }

    private void takePlaceOf(NodeId missing, Recovery told) throws IOException {
        long incarnation =
                dataDirectory.takePlaceOf(missing, fresh -> new RecoveryFile(fresh, told).keepIn(dataDirectory));
        LOG.warn(
                "The data directory of node {} was declared lost: this blank one takes its place with the id {}"
                        + " (incarnation {})",
                name,
                missing,
                Long.toHexString(incarnation));
        beginAnew.run();
    }
}
