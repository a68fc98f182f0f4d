package io.murmur.membership.recovery;

import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.bootstrap.recovery.Recovery;
import io.murmur.cluster.bootstrap.recovery.RecoveryLedger;
import io.murmur.cluster.bootstrap.recovery.RecoveryLedger.Finding;
import io.murmur.cluster.membership.MemberView;
import io.murmur.cluster.membership.MembershipView;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.storage.DataDirectory;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tracks the latest recovery (`murmur recover`) that this node knows. Recoveries spread with heartbeats. This class
/// persists a recovery before the node reports it to other nodes.
///
/// Thread-safe. A method blocks for a disk write when it learns of a new recovery, which happens once per recovery
/// and node.
public final class RecoveryState {

    private static final Logger LOG = LoggerFactory.getLogger(RecoveryState.class);

    /// The replicas of this node, in all replication models.
    public interface Replicas {

        /// Allows the replicas to be refilled from the given nodes, because all other data directories are lost.
        void recover(Set<NodeId> survivors);

        /// Reports that the recovery with the given surviving nodes has refilled the replicas.
        void recovered(Set<NodeId> survivors);

        /// Returns whether all replicas have their data again.
        boolean isRebuilt();
    }

    private final DataDirectory dataDirectory;
    private final Peer self;
    private final Consumer<String> onDeclaredLost;
    private final NodeReplacement replacement;
    private final RestoreHistory history;

    private @Nullable Replicas replicas;

    /// Whether the data directory was restored to an older state, and no recovery has named it as a survivor since.
    private boolean isRestored;

    /// The rules that decide which recovery is the latest. Null until this node is a member of a cluster.
    private @Nullable RecoveryLedger ledger;
    private BooleanSupplier hasNoReplicas = () -> false;
    /// The incarnation of this data directory that a recovery is refilling, or 0 if no refill is in progress.
    private volatile long refilledIncarnation;

    /// Creates the state of a node that is not yet a member of its cluster. See [#joinCluster].
    ///
    /// @param onDeclaredLost called with a message if this node's data directory was declared lost
    /// @param replacement replaces a lost data directory while this node is not a member of any cluster
    public RecoveryState(
            DataDirectory dataDirectory, Peer self, Consumer<String> onDeclaredLost, NodeReplacement replacement) {
        this.dataDirectory = dataDirectory;
        this.self = self;
        this.onDeclaredLost = onDeclaredLost;
        this.replacement = replacement;
        this.history = new RestoreHistory(dataDirectory);
    }

    /// Starts to track the recoveries of the cluster of which this node has become a member.
    ///
    /// @param ownReplicas the replicas of this node. They are notified of the last recovery immediately, and of
    ///     each later one.
    /// @param isEmpty whether this node has no replicas. Such a node joined after the recovery, or has no data to
    ///     discard.
    /// @throws IOException if the stored recovery cannot be read
    public synchronized void joinCluster(ClusterId cluster, Replicas ownReplicas, BooleanSupplier isEmpty)
            throws IOException {
        hasNoReplicas = isEmpty;
        RecoveryFile stored = RecoveryFile.read(dataDirectory, cluster);
        refilledIncarnation = stored.refilledIncarnation();
        replicas = ownReplicas;
        isRestored = dataDirectory.isRebuilding() && !isFilling();
        // Resume a refill that a restart has interrupted.
        if (refilledIncarnation == self.incarnation()) {
            ownReplicas.recover(stored.recovery().survivors().keySet());
        } else if (!stored.recovery().isNone()) {
            ownReplicas.recovered(stored.recovery().survivors().keySet());
        }
        ledger = new RecoveryLedger(self.node(), self.incarnation(), stored.recovery(), Safeguards.ALL);
    }

    /// Returns the recovery that this node reports with each heartbeat, or null while the node is not a member of any
    /// cluster.
    public synchronized @Nullable Recovery known() {
        return ledger == null ? null : ledger.current();
    }

    /// Returns whether the surviving nodes are refilling this data directory. In this state, the nodes exchange all
    /// data that they hold.
    public boolean isFilling() {
        return dataDirectory.isRebuilding() && refilledIncarnation == self.incarnation();
    }

    /// Ends this node's part in a recovery once all its replicas are refilled. Until then, each start resumes the
    /// recovery. Afterwards, a replica that loses data needs a majority again.
    public synchronized void finishIfFilled() {
        RecoveryLedger known = ledger;
        Replicas ownReplicas = replicas;
        if (known == null
                || ownReplicas == null
                || refilledIncarnation != self.incarnation()
                || dataDirectory.isRebuilding()
                || !ownReplicas.isRebuilt()) {
            return;
        }
        // Storing 0 records that no refill is in progress.
        if (tryStore(0, known.current())) {
            ownReplicas.recovered(known.current().survivors().keySet());
        }
    }

    /// Records which members can bring a restored data directory up to date.
    ///
    /// @param sharesData whether a member has replicas of this node's partitions
    public synchronized void recordMembers(MembershipView view, Predicate<NodeId> sharesData) {
        if (isRestored && dataDirectory.isRebuilding()) {
            history.recordContact(
                    view.members().stream()
                            .filter(member -> member.isServing() && sharesData.test(member.node()))
                            .map(MemberView::name)
                            .toList(),
                    System.currentTimeMillis());
        }
    }

    /// Returns the running nodes whose newer data has replaced the data of a backup that was recently restored on
    /// this node.
    List<String> supersededBy() {
        return history.supersededBy(System.currentTimeMillis());
    }

    Peer self() {
        return self;
    }

    boolean lacksData() {
        return dataDirectory.isRebuilding();
    }

    /// Handles the recovery that another node has reported.
    public synchronized void receive(Peer from, Recovery reported) {
        if (ledger == null) {
            replacement.replaceIfPermitted(reported);
            return;
        }
        switch (ledger.receive(
                from.node(),
                from.incarnation(),
                reported,
                dataDirectory.isRebuilding() || hasNoReplicas.getAsBoolean())) {
            case Finding.Nothing _ -> {}
            case Finding.Newer(var recovery) -> adopt(recovery);
            case Finding.Lost _ ->
                onDeclaredLost.accept(
                        "an operator has declared this data directory lost (murmur recover), and the cluster has"
                                + " continued without it");
        }
    }

    /// Returns whether this node may communicate with another process. It must not if that process uses a data
    /// directory that was declared lost.
    public synchronized boolean admits(NodeId node, long incarnation) {
        return ledger == null || ledger.admits(node, incarnation);
    }

    /// Returns whether another process has reported its recovery state, which shows that its version supports `murmur
    /// recover`.
    synchronized boolean hasReportFrom(Introduction other) {
        return ledger != null && ledger.hasReceivedFrom(other.node(), other.incarnation());
    }

    /// Persists `recovery`, and only then lets the heartbeats report it to other nodes.
    synchronized void adopt(Recovery recovery) {
        RecoveryLedger known = ledger;
        if (known == null) {
            return;
        }
        // With the same number and mark, this is an update of the known recovery, and the refill state stays as it
        // is.
        boolean isNew = recovery.number() != known.current().number()
                || recovery.mark() != known.current().mark();
        // Even a data directory that is not being rebuilt may have a replica that lacks data.
        boolean refillsThisNode = recovery.allowsRebuildOf(self.node(), self.incarnation());
        long incarnationToRefill = refillsThisNode ? self.incarnation() : 0;
        if (!tryStore(isNew ? incarnationToRefill : refilledIncarnation, recovery)) {
            return;
        }
        known.adopt(recovery);
        if (isNew && !refillsThisNode) {
            Objects.requireNonNull(replicas).recovered(recovery.survivors().keySet());
        } else if (isNew) {
            LOG.warn(
                    "An operator has declared all data directories lost except those of {} nodes: this node continues"
                            + " with their data",
                    recovery.survivors().size());
            if (recovery.includes(self.node(), self.incarnation())) {
                isRestored = false;
                history.clear();
            }
            Objects.requireNonNull(replicas).recover(recovery.survivors().keySet());
        }
    }

    private boolean tryStore(long incarnationToRefill, Recovery recovery) {
        try {
            new RecoveryFile(incarnationToRefill, recovery).writeTo(dataDirectory);
            refilledIncarnation = incarnationToRefill;
            return true;
        } catch (IOException failed) {
            LOG.error(
                    "A recovery could not be stored, and this node waits to receive it again: {}", failed.getMessage());
            return false;
        }
    }
}
