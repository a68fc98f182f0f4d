package io.murmur.node.recovery;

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

/// The latest recovery that this node's data directory knows. It is durable before other nodes are told of it.
///
/// Thread-safe. Blocks for disk writes when there is a new recovery, which happens once per recovery and node.
public final class RecoveryState {

    private static final Logger LOG = LoggerFactory.getLogger(RecoveryState.class);

    /// The replicas of this node, of all replication models.
    public interface Replicas {

        /// They may be filled from these nodes, because all other data directories are lost.
        void recover(Set<NodeId> left);

        /// The recovery that has left these nodes has filled them.
        void recovered(Set<NodeId> left);

        /// Whether none of them lacks data.
        boolean isRebuilt();
    }

    private final DataDirectory dataDirectory;
    private final Peer self;
    private final Consumer<String> stop;
    private final NodeReplacement replacement;
    private final RestoreHistory history;

    private @Nullable Replicas replicas;

    /// Whether the data directory was put back to an older state, and no recovery has named it since.
    private boolean isRestored;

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
        this.history = new RestoreHistory(dataDirectory);
    }

    /// Starts to track recoveries of the cluster that this node now belongs to.
    ///
    /// @param own are told of the last recovery now, and of each later one
    /// @param isEmpty whether this node has no replicas; then it has joined later, or has nothing to give up
    /// @throws IOException when the stored recovery cannot be read
    public synchronized void belongTo(ClusterId cluster, Replicas own, BooleanSupplier isEmpty) throws IOException {
        holdsNothing = isEmpty;
        RecoveryFile kept = RecoveryFile.read(dataDirectory, cluster);
        filledAs = kept.filledAs();
        replicas = own;
        isRestored = dataDirectory.isRebuilding() && !isFilling();
        if (filledAs == self.incarnation()) {
            own.recover(kept.recovery().named().keySet());
        } else if (!kept.recovery().isNone()) {
            own.recovered(kept.recovery().named().keySet());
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

    /// Ends this node's part in a recovery once all its replicas are filled. Until then each start resumes it.
    /// Afterwards a replica that loses data needs a majority again.
    public synchronized void finishIfFilled() {
        RecoveryLedger known = ledger;
        Replicas own = replicas;
        if (known == null
                || own == null
                || filledAs != self.incarnation()
                || dataDirectory.isRebuilding()
                || !own.isRebuilt()) {
            return;
        }
        if (store(0, known.known())) {
            own.recovered(known.known().named().keySet());
        }
    }

    /// Notes which members can bring a restored data directory up to date.
    ///
    /// @param sharesData whether a member has replicas of this node's partitions
    public synchronized void noteMembers(MembershipView view, Predicate<NodeId> sharesData) {
        if (isRestored && dataDirectory.isRebuilding()) {
            history.meet(
                    view.members().stream()
                            .filter(member -> member.answers() && sharesData.test(member.node()))
                            .map(MemberView::name)
                            .toList(),
                    System.currentTimeMillis());
        }
    }

    /// The running nodes whose data has replaced that of a recently restored backup here.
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
        // A data directory that is whole may still have a replica that lacks data.
        boolean fills = recovery.fills(self.node(), self.incarnation());
        long filling = fills ? self.incarnation() : 0;
        if (!store(isNew ? filling : filledAs, recovery)) {
            return;
        }
        known.keep(recovery);
        if (isNew && !fills) {
            Objects.requireNonNull(replicas).recovered(recovery.named().keySet());
        } else if (isNew) {
            LOG.warn(
                    "An operator has declared all data directories lost but those of {} nodes: this node goes on with"
                            + " them",
                    recovery.named().size());
            if (recovery.has(self.node(), self.incarnation())) {
                isRestored = false;
                history.forget();
            }
            Objects.requireNonNull(replicas).recover(recovery.named().keySet());
        }
    }

    private boolean store(long filling, Recovery recovery) {
        try {
            new RecoveryFile(filling, recovery).keepIn(dataDirectory);
            filledAs = filling;
            return true;
        } catch (IOException failed) {
            LOG.error("A recovery could not be kept, and is waited for again: {}", failed.getMessage());
            return false;
        }
    }
}
