package io.murmur.report;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.heartbeat.ClientEndpoints;
import io.murmur.cluster.gossip.DatedReport;
import io.murmur.cluster.gossip.message.Delay;
import io.murmur.cluster.gossip.message.NodeCondition;
import io.murmur.cluster.membership.MemberView;
import io.murmur.cluster.membership.MembershipView;
import io.murmur.cluster.ring.LinkTimes;
import io.murmur.config.settings.ClusterSettings;
import io.murmur.config.settings.NodeAddress;
import io.murmur.machine.NodeId;
import io.murmur.membership.peers.PekkoTransport;
import io.murmur.membership.view.ClientView;
import io.murmur.membership.view.KnownCluster;
import io.murmur.server.http.NodeView;
import io.murmur.server.http.status.FailureDetection;
import io.murmur.server.http.status.NodeStatus;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Describes the members and this node's clock for `/status` and the metrics. Thread-safe.
public record MembersReport(KnownCluster known, ClientView clients, PekkoTransport transport) {

    private static final double MICROS_PER_SECOND = 1e6;
    private static final double MILLIS_PER_SECOND = 1e3;

    /// Returns the members as `/status` shows them.
    ///
    /// @param configured the configured addresses
    public List<NodeView.Member> describe(ClusterSettings configured) {
        MembershipView view = known.members();
        return known.formed().members().stream()
                .map(member -> describe(member, view == null ? null : view.member(member.node()), configured))
                .toList();
    }

    private NodeView.Member describe(
            FormedCluster.Member member, @Nullable MemberView memberView, ClusterSettings configured) {
        boolean isSelf = member.node().equals(known.self());
        ClientEndpoints shown = clients.endpointsOf(member, memberView);
        String address =
                configured.addressOf(member.name()).map(NodeAddress::target).orElse("");
        return new NodeView.Member(
                member.node(),
                member.name(),
                address,
                shown == null ? "" : shown.host() + ":" + shown.redisPort(),
                shown == null ? "" : shown.host() + ":" + shown.httpPort(),
                isSelf || (memberView != null && memberView.reachable()),
                memberView != null && memberView.isServing(),
                known.reachability().millisSinceChange(member.node()),
                transport.stateOf(address),
                gossipReportOf(member.node()));
    }

    NodeStatus.Clock describeClock(double guardSeconds) {
        MembershipView view = known.members();
        double leadSeconds = view == null ? 0 : view.clock().leadMillis() / MILLIS_PER_SECOND;
        double uncertaintySeconds = view == null ? 0 : view.time().uncertaintyMillis() / MILLIS_PER_SECOND;
        return new NodeStatus.Clock(
                leadSeconds, guardSeconds, uncertaintySeconds > guardSeconds ? uncertaintySeconds : null);
    }

    private NodeStatus.@Nullable GossipReport gossipReportOf(NodeId node) {
        DatedReport dated = known.gossip().reportOf(node);
        if (dated == null) {
            return null;
        }
        NodeCondition condition = dated.report().condition();
        Map<String, Double> roundTrips = new TreeMap<>();
        for (FormedCluster.Member member : known.formed().members()) {
            for (Delay delay : dated.report().delays()) {
                if (delay.to().equals(member.node())) {
                    roundTrips.put(member.name(), delay.micros() / MICROS_PER_SECOND);
                }
            }
        }
        return new NodeStatus.GossipReport(
                known.gossip().ageSeconds(dated),
                condition.operationsPerSecond(),
                condition.operationsInFlight(),
                condition.freeDiskBytes(),
                condition.partitionMapEpoch(),
                condition.settingsVersion(),
                HexFormat.of().toHexDigits(condition.clocksDigest()),
                roundTrips);
    }

    /// Returns the round trip time to each other member whose link has been measured, by name.
    public Map<String, Double> roundTripSeconds() {
        LinkTimes times = known.linkTimes();
        Map<String, Double> seconds = new TreeMap<>();
        for (FormedCluster.Member member : known.formed().members()) {
            if (!member.node().equals(known.self()) && times.isKnown(known.self(), member.node())) {
                seconds.put(member.name(), times.roundTripMicros(known.self(), member.node()) / MICROS_PER_SECOND);
            }
        }
        return seconds;
    }

    /// Returns the state of the failure detector, or null before the first view.
    @Nullable
    FailureDetection describeDetection() {
        MembershipView view = known.members();
        return view == null ? null : DetectionReport.of(view, known.watchReport());
    }
}
