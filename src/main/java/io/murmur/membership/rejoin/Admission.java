package io.murmur.membership.rejoin;

import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.durable.BootstrapRecord;
import io.murmur.cluster.selfrepair.SelfRepairStatus;
import io.murmur.config.settings.NodeSettings;
import io.murmur.machine.NodeId;
import io.murmur.server.http.NodeView;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Asks the members to admit a node that the bootstrap has left outside any cluster, and reports why it waits. The
/// node asks even without a join token, because it may be the replacement of a lost node. Thread-safe.
///
/// With self-repair, such a request can make the stewards declare a member lost. So the node then asks only if it could
/// take that member's place: its data directory can enter a cluster, and [OldData] leaves room for the replicas.
public final class Admission {

    /// With self-repair, the bootstrap's refusal is shown only after this many requests without a reply. It tells
    /// the operator to run commands, which is wrong if the cluster is about to admit the node.
    private static final int REQUESTS_BEFORE_REFUSAL = 6;

    /// The node's connections to the members and to its operator.
    public interface Host {

        /// Sends a join request to every member that the node knows.
        void askToJoin();

        /// Returns the reason of a member's recent rejection, or an empty string if there is none.
        String rejection();

        void report(NodeView.State state, String detail);

        /// Reports that the node waits for a reply from the named nodes.
        void waitFor(String detail, List<String> names);
    }

    private final Host host;
    private final String name;
    private final List<String> configuredNodes;
    private final boolean isSelfRepairOn;
    private final boolean canEnter;
    private final Supplier<@Nullable String> obstacle;
    private final SelfRepairReport selfRepair;

    /// The reasons why the bootstrap has refused this node, or null unless it has.
    private @Nullable String refusal;

    private int unansweredRequests;

    /// @param record the bootstrap record at the start of the node
    /// @param self the id of the data directory
    /// @param obstacle supplies [OldData#obstacleToJoining]
    public Admission(
            NodeSettings settings,
            BootstrapRecord record,
            NodeId self,
            Supplier<@Nullable String> obstacle,
            SelfRepairReport selfRepair,
            Host host) {
        this.host = host;
        this.name = settings.place().name();
        this.configuredNodes = settings.cluster().terms().nodes();
        this.isSelfRepairOn = settings.selfRepair().isEnabled();
        this.canEnter = record.name().equals(name) && record.node().equals(self) && canEnter(record.phase(), self);
        this.obstacle = obstacle;
        this.selfRepair = selfRepair;
    }

    /// Returns whether a data directory holds no data, and is bound to no cluster that is still forming.
    private static boolean canEnter(BootstrapPhase phase, NodeId self) {
        return switch (phase) {
            case BootstrapPhase.Blank _, BootstrapPhase.Barred _ -> true;
            case BootstrapPhase.Proposed _, BootstrapPhase.Voted _ -> false;
            case BootstrapPhase.Member(var formed) ->
                formed.nameOf(self) == null && !formed.lostNodes().contains(self);
        };
    }

    /// Begins to ask, because the bootstrap has refused this node.
    public synchronized void begin(List<String> reasons) {
        refusal = String.join("; ", reasons);
        if (!isSelfRepairOn || !canEnter) {
            reportRefusal(refusal);
        }
    }

    /// Stops asking. Nothing is reported after this method has returned, so a late rejection cannot overwrite the
    /// state of a node that has just been admitted.
    public synchronized void end() {
        refusal = null;
    }

    /// Sends the next request. Must be called periodically.
    public synchronized void tick() {
        String reasons = refusal;
        if (reasons == null) {
            return;
        }
        if (!isSelfRepairOn) {
            host.askToJoin();
            String rejection = host.rejection();
            if (isApplicant() && !rejection.isEmpty()) {
                host.report(NodeView.State.REFUSED, "not admitted: " + rejection);
            }
        } else if (canEnter) {
            askUnderSelfRepair(reasons);
        }
    }

    private void askUnderSelfRepair(String reasons) {
        String ownObstacle = obstacle.get();
        if (ownObstacle != null) {
            selfRepair.setOwnWait(SelfRepairStatus.State.NEEDS_OPERATOR, name, ownObstacle);
            host.report(NodeView.State.REFUSED, "it does not join again, because " + ownObstacle);
            unansweredRequests = 0;
            return;
        }
        host.askToJoin();
        String rejection = host.rejection();
        if (!rejection.isEmpty()) {
            selfRepair.setOwnWait(SelfRepairStatus.State.WAITING, name, rejection);
            host.report(NodeView.State.FORMING, "it has no data, and waits to be admitted: " + rejection);
            unansweredRequests = 0;
        } else if (unansweredRequests < REQUESTS_BEFORE_REFUSAL) {
            selfRepair.setOwnWait(SelfRepairStatus.State.WAITING, name, "it is asking the members");
            unansweredRequests++;
        } else {
            selfRepair.setOwnWait(SelfRepairStatus.State.WAITING, name, "no member replies to its requests");
            reportRefusal(reasons);
        }
    }

    private void reportRefusal(String reasons) {
        if (isApplicant() && (canEnter || !isSelfRepairOn)) {
            host.waitFor("asking " + String.join(", ", configuredNodes) + " to admit this node", configuredNodes);
        } else {
            host.report(NodeView.State.REFUSED, reasons);
        }
    }

    /// Returns whether this node is configured to join an existing cluster, and not to form one.
    private boolean isApplicant() {
        return !configuredNodes.contains(name);
    }
}
