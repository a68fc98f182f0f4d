package io.murmur.node;

import io.murmur.config.settings.MembershipSettings;
import io.murmur.config.settings.NodeSettings;
import io.murmur.membership.rejoin.Refill;
import io.murmur.membership.view.KnownCluster;
import io.murmur.replication.RebuildWatch;
import io.murmur.replication.ReplicationModels;
import io.murmur.report.NodeReport;
import io.murmur.server.http.status.Texts;
import io.murmur.storage.AcceptLossFile;
import io.murmur.watch.ReadinessGate;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides when a starting member may accept clients, when its rebuild may end, and when it counts towards quorums.
/// Thread-safe.
final class NodeReadiness implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(NodeReadiness.class);

    private final NodeContext context;
    private final NodeSettings settings;
    private final KnownCluster known;
    private final ReplicationModels models;
    private final RebuildWatch rebuildWatch;

    /// The time at which this node began to accept later epochs from other members, or null before that.
    private volatile @Nullable Long listeningSinceNanos;

    NodeReadiness(NodeContext context, KnownCluster known, ReplicationModels models) {
        this.context = context;
        this.settings = context.settings();
        this.known = known;
        this.models = models;
        this.rebuildWatch =
                new RebuildWatch(context.dataDirectory(), models, this::knowsLatestEpoch, this::hasWaitedForMembers);
    }

    /// Starts to watch for the end of a rebuild, if the data directory needs one.
    void watchRebuild() {
        rebuildWatch.poll();
    }

    /// Records that this node now accepts later epochs from other members.
    void onListeningForEpochs() {
        listeningSinceNanos = System.nanoTime();
    }

    /// Returns whether this node has waited long enough for other members to contact it. The backup of a single node
    /// may date from before its cluster grew, and the node can learn this only when a member contacts it.
    private boolean hasWaitedForMembers() {
        Long sinceNanos = listeningSinceNanos;
        long waitNanos = known.formed().nodes().size() == 1
                ? TimeUnit.MILLISECONDS.toNanos(settings.bootstrap().founderWaitMillis())
                : 0;
        return sinceNanos != null && System.nanoTime() - sinceNanos >= waitNanos;
    }

    /// Waits for the other members before the node accepts clients, see [ReadinessGate].
    ///
    /// @param onWaiting called with the members that the node is waiting for, if the wait is long
    void awaitMembers(Consumer<List<InetSocketAddress>> onWaiting) {
        MembershipSettings membershipSettings = settings.membership();
        new ReadinessGate(membershipSettings.unreachableMillis(), membershipSettings.heartbeatMillis())
                .await(
                        () -> new ReadinessGate.View(
                                context.departure().hasStartedDrain() ? List.of() : unreachableAddresses(),
                                context.report().partitionsWithoutWriteQuorum() == 0),
                        onWaiting);
    }

    private List<InetSocketAddress> unreachableAddresses() {
        return known.unreachableAddresses(context.actors().addresses().current());
    }

    /// Returns why this node does not count towards quorums yet although it serves clients, or null if it counts.
    /// During a rolling restart, the operator must wait for null before restarting the next node.
    @Nullable
    String obstacle() {
        if (context.departure().hasStartedDrain()) {
            return null;
        }
        // Report the certificate only if no member is reachable. The other nodes may trust an authority that this
        // node does not know.
        String refusal = known.isAlone() ? context.report().refusedCertificate() : null;
        if (refusal != null) {
            return "other nodes refuse its certificate: " + refusal;
        }
        if (context.opened().origin().isCopy()) {
            return describeCopy();
        }
        String obstacle = models.describeCatchUp();
        if (obstacle == null && isAboutToServe()) {
            obstacle = "finishes its rebuild";
        }
        if (obstacle == null && settings.selfRepair().isEnabled()) {
            obstacle = Refill.describe(known.formed(), context.self());
        }
        return obstacle == null ? null : "it serves clients, but does not count for a majority while it " + obstacle;
    }

    private String describeCopy() {
        List<String> absent = known.otherMembers(node -> !known.isReachable(node)).stream()
                .map(known.formed()::nameOf)
                .filter(Objects::nonNull)
                .toList();
        return AcceptLossFile.appendHint(
                "its data directory is a copy, which serves only when all members have confirmed that it is current."
                        + " Start " + (absent.isEmpty() ? "all members" : Texts.joinWithAnd(absent))
                        + ". If that is impossible, restart this node once with --accept-loss, which gives up the"
                        + " writes that the copy lacks",
                context.dataDirectory().path());
    }

    /// Returns whether the replicas are complete, but the heartbeats do not report this yet.
    private boolean isAboutToServe() {
        return known.isConfirmed() && !known.mayServe() && knowsLatestEpoch() && models.isRebuilt();
    }

    /// Logs a warning if no other node has confirmed this start. The warning explains why this node refuses even
    /// commands that need no other node.
    void warnIfUnconfirmed() {
        if (!known.isConfirmed()) {
            LOG.warn("This node {}", NodeReport.UNCONFIRMED);
        }
    }

    @Override
    public void close() {
        rebuildWatch.close();
    }

    private boolean knowsLatestEpoch() {
        return known.knowsLatestEpoch(context.recoveries().isFilling());
    }
}
