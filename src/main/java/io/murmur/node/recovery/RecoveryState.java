package io.murmur.node.recovery;

import io.murmur.core.bootstrap.message.Introduction;
import io.murmur.core.bootstrap.recovery.Recovery;
import io.murmur.core.bootstrap.recovery.RecoveryLedger;
import io.murmur.core.bootstrap.recovery.RecoveryLedger.Finding;
import io.murmur.core.machine.NodeId;
import io.murmur.core.machine.Safeguards;
import io.murmur.core.operation.message.Envelope.Peer;
import io.murmur.core.ring.ClusterId;
import io.murmur.storage.DataDirectory;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The latest recovery that this node's data directory knows. It is durable before other nodes are told of it.
///
/// Thread-safe. Blocks for disk writes when there is a new recovery, which happens once per recovery and node.
public final class RecoveryState {

    private static final Logger LOG = LoggerFactory.getLogger(RecoveryState.class);

    private final DataDirectory dataDirectory;
    private final Peer self;
    private final Consumer<String> stop;
    private final NodeReplacement replacement;
    private Consumer<Recovery> filling = _ -> {};
    private @Nullable RecoveryLedger ledger;
    private BooleanSupplier holdsNothing = () -> false;
    private volatile long filledAs;

    /// Creates the state of a node that is not yet a member of its cluster, see [#belongTo].
    ///
    /// @param stop called with a message when this node's data directory was declared lost
    /// @param replacement replaces a lost data directory while this node is a member of no cluster
    public RecoveryState(DataDirectory dataDirectory, Peer self, Consumer<String> stop, NodeReplacement replacement) {
        this.dataDirectory = dataDirectory;
        this.self = self;
        this.stop = stop;
        this.replacement = replacement;
    }

    /// Starts to track recoveries of the cluster that this node now belongs to.
    ///
    /// @param whenFilling called when this data directory begins to be filled because of a recovery
    /// @param isEmpty whether this node has no replicas; then it has joined later, or has nothing to give up
    /// @throws IOException when the stored recovery cannot be read
    public synchronized void belongTo(ClusterId cluster, Consumer<Recovery> whenFilling, BooleanSupplier isEmpty)
            throws IOException {
        holdsNothing = isEmpty;
        RecoveryFile kept = RecoveryFile.read(dataDirectory, cluster);
        filledAs = kept.filledAs();
        filling = whenFilling;
        if (isFilling()) {
            whenFilling.accept(kept.recovery());
        }
        ledger = new RecoveryLedger(self.node(), self.incarnation(), kept.recovery(), Safeguards.ALL);
    }

    /// The recovery that this node reports with each heartbeat; null while it is a member of no cluster.
    public synchronized @Nullable Recovery known() {
        return ledger == null ? null : ledger.known();
    }

    /// Whether the remaining nodes are filling this data directory. In this state they exchange all that they hold.
    public boolean isFilling() {
        return dataDirectory.isRebuilding() && filledAs == self.incarnation();
    }

    Peer self() {
        return self;
    }

    boolean lacksData() {
        return dataDirectory.isRebuilding();
    }

    /// Handles the recovery that another node has reported.
    public synchronized void hear(Peer from, Recovery told) {
        if (ledger == null) {
            replacement.consider(told);
            return;
        }
        switch (ledger.hear(
                from.node(), from.incarnation(), told, dataDirectory.isRebuilding() || holdsNothing.getAsBoolean())) {
            case Finding.Nothing _ -> {}
            case Finding.News(var recovery) -> keep(recovery);
            case Finding.Lost _ ->
                stop.accept("an operator has declared this data directory lost (murmur recover), and the cluster went"
                        + " on without it");
        }
    }

    /// Whether this node may communicate with another process. It must not if that process runs on a data directory
    /// that was declared lost.
    public synchronized boolean admits(NodeId node, long incarnation) {
        return ledger == null || ledger.admits(node, incarnation);
    }

    /// Whether another process has reported a recovery, so that it knows this command.
    synchronized boolean hasHeard(Introduction other) {
        return ledger != null && ledger.hasHeard(other.node(), other.incarnation());
    }

    /// Stores `recovery` durably, then reports it to other nodes.
    synchronized void keep(Recovery recovery) {
        RecoveryLedger known = ledger;
        if (known == null) {
            return;
        }
        boolean isNew = recovery.number() != known.known().number()
                || recovery.mark() != known.known().mark();
        boolean begins = isNew && dataDirectory.isRebuilding();
        try {
            new RecoveryFile(begins ? self.incarnation() : filledAs, recovery).keepIn(dataDirectory);
        } catch (IOException failed) {
            LOG.error("A recovery could not be kept, and is waited for again: {}", failed.getMessage());
            return;
        }
        known.keep(recovery);
        if (isNew) {
            LOG.warn(
                    "An operator has declared all data directories lost but those of {} nodes: this node goes on with"
                            + " them",
                    recovery.named().size());
        }
        if (begins) {
            filledAs = self.incarnation();
            filling.accept(recovery);
        }
    }
}
