package io.murmur.membership.recovery;

import io.murmur.actor.membership.BootstrapFile;
import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.recovery.Recovery;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.machine.NodeId;
import io.murmur.storage.DataDirectory;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lets an empty data directory replace a lost one. The empty directory gets a new incarnation and the node id that
/// the cluster has for this node's name. The node then restarts, joins the cluster, and is filled by the other nodes.
///
/// Three changes are persisted in this order:
///
/// 1. The recovery that permits the replacement, with a marker that the directory lacks data.
/// 2. The record that the directory belongs to no cluster.
/// 3. The new identity.
///
/// If the process stops between these steps, the next start finds either an empty directory or a directory that only
/// has to join.
public final class NodeReplacement {

    private static final Logger LOG = LoggerFactory.getLogger(NodeReplacement.class);

    private final DataDirectory dataDirectory;
    private final String name;
    private final Peer self;
    private final Set<NodeId> removedNodes;
    private final Runnable restart;
    private final AtomicBoolean hasReplaced = new AtomicBoolean();

    /// Creates the replacement for this node's data directory. Nothing happens until a recovery permits the
    /// replacement.
    ///
    /// @param name the name of this node
    /// @param removedNodes the ids that an epoch has declared lost. A recovery counts them as vacant too, but the
    ///     cluster never admits them again
    /// @param restart restarts this node
    public NodeReplacement(
            DataDirectory dataDirectory, String name, Peer self, Set<NodeId> removedNodes, Runnable restart) {
        this.dataDirectory = dataDirectory;
        this.name = name;
        this.self = self;
        this.removedNodes = Set.copyOf(removedNodes);
        this.restart = restart;
    }

    /// Takes the place of the lost data directory if the reported recovery permits it.
    void replaceIfPermitted(Recovery recovery) {
        try {
            BootstrapPhase phase = new BootstrapFile(dataDirectory.file(BootstrapFile.NAME))
                    .read(name, self.node())
                    .phase();
            // `Barred` means that the cluster knows this node's name under another node id. That id is vacant if the
            // recovery has declared its data directory lost. A node that has set data aside is barred again after it
            // has taken that id.
            if (phase instanceof BootstrapPhase.Barred(var cluster, var lostNode)
                    && cluster.equals(recovery.cluster())
                    && recovery.isVacant(lostNode)
                    && !removedNodes.contains(lostNode)
                    && !lostNode.equals(self.node())
                    && hasReplaced.compareAndSet(false, true)) {
                takePlaceOf(lostNode, recovery);
            }
        } catch (IOException failed) {
            LOG.error("This node cannot take the place of a lost data directory: {}", failed.getMessage());
        }
    }

    private void takePlaceOf(NodeId lostNode, Recovery recovery) throws IOException {
        long incarnation = dataDirectory.takePlaceOf(
                lostNode, newIncarnation -> new RecoveryFile(newIncarnation, recovery).writeTo(dataDirectory));
        LOG.warn(
                "The data directory of node {} was declared lost: this empty directory takes its place with the id {}"
                        + " (incarnation {})",
                name,
                lostNode,
                Long.toHexString(incarnation));
        restart.run();
    }
}
