package io.murmur.membership.recovery;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.bootstrap.recovery.Recovery;
import io.murmur.cluster.membership.MemberView;
import io.murmur.cluster.membership.MembershipView;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.leaderless.version.HybridTime;
import io.murmur.machine.NodeId;
import io.murmur.server.http.RecoveryService;
import io.murmur.server.http.SurvivingRows;
import io.murmur.server.http.status.RecoveryDocument;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Executes `murmur recover`, with which an operator declares data directories lost. Refuses the declaration if it
/// would discard more data than is already lost.
public final class RecoveryHandler implements RecoveryService {

    /// Checks whether this node serves again. Both methods block.
    public interface Service {

        /// Returns what the recovery is still waiting for. Each entry completes a sentence that begins with "Waiting
        /// for". The list is empty if the recovery is complete as far as this node can tell.
        List<String> waitsFor();

        /// Returns whether a read succeeds in every partition, in all namespaces.
        boolean canReadAllPartitions();
    }

    private static final int FORMAT = 1;

    private final Supplier<FormedCluster> cluster;
    private final RecoveryState recovery;
    private final Supplier<@Nullable MembershipView> members;
    private final LongSupplier newestWriteTime;
    private final IntSupplier sourcesNeeded;
    private final Service serviceCheck;
    private final SurvivingRows rows;
    private final SecureRandom random = new SecureRandom();

    /// Creates the service for a member of a cluster.
    ///
    /// @param newestWriteTime the hybrid time of the newest write on this node
    /// @param sourcesNeeded how many intact replicas of each partition are needed to refill the other replicas
    ///     without `murmur recover`
    public RecoveryHandler(
            Supplier<FormedCluster> cluster,
            RecoveryState recovery,
            Supplier<@Nullable MembershipView> members,
            LongSupplier newestWriteTime,
            IntSupplier sourcesNeeded,
            Service serviceCheck,
            SurvivingRows rows) {
        this.rows = rows;
        this.serviceCheck = serviceCheck;
        this.cluster = cluster;
        this.recovery = recovery;
        this.members = members;
        this.newestWriteTime = newestWriteTime;
        this.sourcesNeeded = sourcesNeeded;
    }

    @Override
    public RecoveryDocument remainingData() {
        return buildDocument(null);
    }

    @Override
    public RecoveryDocument progress() {
        return buildDocument(serviceCheck.waitsFor());
    }

    private RecoveryDocument buildDocument(@Nullable List<String> waitsFor) {
        FormedCluster formed = cluster.get();
        Recovery lastRecovery = Objects.requireNonNull(recovery.known());
        return new RecoveryDocument(
                FORMAT,
                String.valueOf(formed.nameOf(recovery.self().node())),
                formed.cluster().toString(),
                recovery.lacksData(),
                HybridTime.millisOf(newestWriteTime.getAsLong()),
                lastRecovery.number(),
                lastRecovery.survivors().size(),
                recovery.supersededBy(),
                waitsFor,
                formed.namesWithLostDirectory(),
                rows.spreadNamespaces(),
                null);
    }

    @Override
    public SurvivingRows rows() {
        return rows;
    }

    @Override
    public synchronized @Nullable String declareOthersLost(List<String> survivors, boolean shouldApply) {
        FormedCluster formed = cluster.get();
        MembershipView view = members.get();
        Recovery lastRecovery = recovery.known();
        if (view == null
                || lastRecovery == null
                || formed.nodes().stream().anyMatch(node -> view.member(node) == null)) {
            return "this node has not contacted the other nodes yet; try again in a moment";
        }
        Peer self = recovery.self();
        SortedMap<NodeId, Long> survivorIncarnations = new TreeMap<>();
        for (String name : survivors) {
            NodeId node = formed.idOf(name);
            if (node == null) {
                return name + " is not a node of this cluster; its nodes are "
                        + String.join(
                                ", ",
                                formed.members().stream()
                                        .map(FormedCluster.Member::name)
                                        .toList());
            }
            if (node.equals(self.node())) {
                survivorIncarnations.put(node, self.incarnation());
                continue;
            }
            MemberView member = Objects.requireNonNull(view.member(node));
            Introduction peer = member.peer();
            if (peer == null || !member.reachable()) {
                return name
                        + " is not reachable from this node; start it (with --accept-loss if its data"
                        + " directory was restored from a copy), or do not name it";
            } else if (!recovery.hasReportFrom(peer)) {
                return name + " runs a version that does not know this command; upgrade all nodes first";
            }
            survivorIncarnations.put(node, peer.incarnation());
        }
        String obstacle = obstacle(view, survivorIncarnations);
        if (obstacle == null && shouldApply) {
            // The new recovery gets the next number, and a random mark that distinguishes it from a concurrent
            // recovery with the same number.
            recovery.adopt(new Recovery(
                    formed.cluster(),
                    lastRecovery.number() + 1,
                    random.nextLong(),
                    survivorIncarnations,
                    new TreeMap<>()));
        }
        return obstacle;
    }

    /// Returns why the declaration must be refused, or null if it is allowed.
    private @Nullable String obstacle(MembershipView view, SortedMap<NodeId, Long> survivorIncarnations) {
        for (MemberView member : view.members()) {
            if (!survivorIncarnations.containsKey(member.node())
                    && (member.reachable()
                            || member.node().equals(recovery.self().node()))) {
                return member.name()
                        + " is running: name it, too, or stop it if you want to discard its data directory";
            }
        }
        if (survivorIncarnations.size() == view.members().size()
                && refillsAutomatically(view)
                && serviceCheck.canReadAllPartitions()) {
            return "no recovery is needed: enough nodes hold all data, and they refill the others automatically";
        }
        return null;
    }

    /// Returns whether every partition has enough serving replicas to refill the others without a recovery.
    private boolean refillsAutomatically(MembershipView view) {
        return cluster.get().partitionMap().replicaSets().stream().allMatch(replicas -> {
            List<NodeId> intact = new ArrayList<>(replicas.nodes());
            intact.retainAll(view.members().stream()
                    .filter(MemberView::isServing)
                    .map(MemberView::node)
                    .toList());
            return intact.size()
                    >= Math.min(sourcesNeeded.getAsInt(), replicas.nodes().size());
        });
    }
}
