package io.murmur.cluster.plan;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.LeaderPlacement;
import io.murmur.cluster.bootstrap.durable.SettingsText;
import io.murmur.cluster.ring.ContactOrder;
import io.murmur.cluster.ring.LeaderOrder;
import io.murmur.cluster.ring.LinkTimes;
import io.murmur.cluster.ring.Sites;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Decides when the cluster should agree on new [Sites], from which the leaders follow. Not thread-safe.
///
/// Only the first member by name proposes, so nodes with different measurements or settings cannot take turns. It
/// proposes only while it reaches all members that hold data, so a failure never changes the placement.
///
/// | agreed sites | measured sites | proposal |
/// |---|---|---|
/// | any | give a clearly better leader | the measured sites |
/// | some | keep the order of every partition | none, so that leaders are spread |
/// | some | have other nodes | the measured sites |
///
/// The reason must hold at every check for the minimum stay. The first placement, and one for other nodes, wait less,
/// but only while the links are newly measured and slow nodes cannot explain their times.
public final class PlacementPolicy {

    /// The wait for the first placement. It lets the slow first round trips of a starting process pass.
    private static final long SHORT_WAIT_MILLIS = 3_000;

    /// How long links count as newly measured.
    private static final long NEW_LINKS_MILLIS = 60_000;

    /// A link up to this time may be within one data centre, between nodes that are starting or busy.
    private static final long FAST_LINK_MICROS = 5_000;

    /// A change that has been advisable at every check so far.
    ///
    /// @param base the placement that would be replaced
    /// @param sites the sites that the first check would have proposed
    /// @param isUrgent whether every check has allowed the short wait
    private record Candidate(LeaderPlacement base, Sites sites, Now since, boolean isUrgent) {
        Candidate withoutUrgency() {
            return new Candidate(base, sites, since, false);
        }
    }

    /// The first check at which the links of these nodes were known and there were leaders to place.
    private record FirstMeasured(List<NodeId> nodes, Now at) {}

    private final NodeId self;
    private final PlacementSettings settings;
    private @Nullable Candidate candidate;
    private @Nullable FirstMeasured firstMeasured;

    public PlacementPolicy(NodeId self, PlacementSettings settings) {
        this.self = self;
        this.settings = settings;
    }

    /// Returns the epoch to propose, or null if the placement should stay. Call this method about once a second.
    public @Nullable FormedCluster check(
            FormedCluster formed, LinkTimes times, Predicate<NodeId> isReachable, Now now) {
        Candidate previous = candidate;
        candidate = null;
        List<NodeId> nodes = nodesWithData(formed);
        if (nodes.indexOf(self) != 0 || !nodes.stream().allMatch(isReachable)) {
            return null;
        }
        LeaderPlacement agreed = formed.placement();
        if (!settings.isAutomatic()) {
            return agreed.sites().equals(Sites.NONE) ? null : formed.nextWithSites(Sites.NONE);
        }
        Sites measured = Sites.measure(nodes, times);
        if (measured == null) {
            return null;
        }
        recordFirstMeasurement(formed, nodes, now);
        Sites advised = advise(formed, measured);
        if (advised == null) {
            return null;
        }
        boolean isUrgent = (agreed.changes() == 0 || hasOtherNodes(agreed.sites(), measured))
                && areLinksNew(now)
                && !mayBeSlowNodes(nodes, times);
        Candidate current = previous != null
                        && previous.base().equals(agreed)
                        && isStillAdvisable(previous.sites(), advised, formed, measured)
                ? previous
                : new Candidate(agreed, advised, now, isUrgent);
        candidate = isUrgent ? current : current.withoutUrgency();
        long stayMillis = settings.minimumStayMillis();
        long waitMillis = candidate.isUrgent() ? Math.min(stayMillis, SHORT_WAIT_MILLIS) : stayMillis;
        return now.hasReached(current.since().nanosAfterMillis(waitMillis)) ? formed.nextWithSites(advised) : null;
    }

    private void recordFirstMeasurement(FormedCluster formed, List<NodeId> nodes, Now now) {
        if ((firstMeasured == null || !firstMeasured.nodes().equals(nodes))
                && SettingsText.hasLeaders(formed.rules().settings())) {
            firstMeasured = new FirstMeasured(nodes, now);
        }
    }

    private boolean areLinksNew(Now now) {
        return firstMeasured != null && !now.hasReached(firstMeasured.at().nanosAfterMillis(NEW_LINKS_MILLIS));
    }

    /// Returns whether the times could come from one data centre in which a minority of the nodes is slow. A slow node
    /// makes all its links slow, and leaves those among the majority fast.
    private static boolean mayBeSlowNodes(List<NodeId> nodes, LinkTimes times) {
        return nodes.stream().anyMatch(node -> 2 * countNear(node, nodes, times) > nodes.size());
    }

    /// Counts the node itself and the nodes to which it has a fast link.
    private static long countNear(NodeId node, List<NodeId> nodes, LinkTimes times) {
        return nodes.stream()
                .filter(other -> times.roundTripMicros(node, other) <= FAST_LINK_MICROS)
                .count();
    }

    /// Returns the members that have replicas or are about to get them, in the order of their names.
    private static List<NodeId> nodesWithData(FormedCluster formed) {
        return formed.members().stream()
                .filter(member -> member.state() == FormedCluster.State.ACTIVE
                        || formed.partitionMap().involves(member.node()))
                .map(FormedCluster.Member::node)
                .toList();
    }

    /// Returns the sites that should replace the agreed ones, or null if those should stay.
    private static @Nullable Sites advise(FormedCluster formed, Sites measured) {
        Sites agreed = formed.placement().sites();
        boolean isSpread = agreed.equals(Sites.NONE);
        if (isSpread
                && (measured.count() <= 1
                        || !SettingsText.hasLeaders(formed.rules().settings()))) {
            return null;
        }
        List<List<NodeId>> contacts = ContactOrder.of(formed.partitionMap());
        LeaderOrder order = new LeaderOrder(measured);
        if (contacts.stream().allMatch(voters -> order.of(voters).equals(voters))) {
            return isSpread ? null : Sites.NONE;
        }
        return hasOtherNodes(agreed, measured) || order.isClearlyBetterThan(new LeaderOrder(agreed), contacts, order)
                ? measured
                : null;
    }

    private static boolean hasOtherNodes(Sites agreed, Sites measured) {
        return !agreed.equals(Sites.NONE) && !agreed.nodes().equals(measured.nodes());
    }

    /// Returns whether the latest check supports the advice of the first one. Noise that favours a different node at
    /// each check does not.
    private static boolean isStillAdvisable(Sites first, Sites latest, FormedCluster formed, Sites measured) {
        Sites agreed = formed.placement().sites();
        if (first.equals(Sites.NONE) || latest.equals(Sites.NONE)) {
            return first.equals(latest);
        }
        return hasOtherNodes(agreed, measured)
                || new LeaderOrder(first)
                        .isClearlyBetterThan(
                                new LeaderOrder(agreed),
                                ContactOrder.of(formed.partitionMap()),
                                new LeaderOrder(measured));
    }
}
