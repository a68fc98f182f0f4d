package io.murmur.membership.peers;

import io.murmur.actor.membership.BootstrapActor;
import io.murmur.actor.membership.MembershipActor;
import io.murmur.actor.transport.MembershipMessages;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.bootstrap.heartbeat.HeartbeatExtension;
import io.murmur.cluster.bootstrap.heartbeat.LinkAt;
import io.murmur.cluster.bootstrap.heartbeat.LinkOffered;
import io.murmur.cluster.bootstrap.heartbeat.LinkProbe;
import io.murmur.cluster.bootstrap.heartbeat.LinkReply;
import io.murmur.cluster.bootstrap.heartbeat.ObservedAddress;
import io.murmur.cluster.bootstrap.heartbeat.PlainPortAnnouncement;
import io.murmur.cluster.bootstrap.heartbeat.SentinelPortAnnouncement;
import io.murmur.cluster.bootstrap.message.BootstrapMessage;
import io.murmur.cluster.bootstrap.message.EpochFrame;
import io.murmur.cluster.bootstrap.recovery.Recovery;
import io.murmur.cluster.features.LevelAnnouncement;
import io.murmur.cluster.features.LevelSupported;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.leaderless.version.HybridTime;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.membership.recovery.RecoveryState;
import io.murmur.transport.wire.FrameHeader;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Passes heartbeats and bootstrap messages to the actors that handle them. It also reports to the membership actor,
/// at a limited rate, which nodes are sending frames.
///
/// Thread-safe, because frames arrive both from an actor and from the links.
public final class HeartbeatDispatcher implements MembershipMessages {

    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatDispatcher.class);
    private static final long REPORT_INTERVAL_NANOS = 100_000_000;
    private static final long SENT_INTERVAL_NANOS = 1_000_000_000;
    private static final long LOG_INTERVAL_NANOS = 10_000_000_000L;

    /// Opens links to other nodes.
    @FunctionalInterface
    public interface LinkOpener {
        /// Called when a node, which may be a member, announces that it accepts links on `port`.
        ///
        /// @param address the address that the node has reported for its machine, or null if it has reported
        ///     none
        void ensureConnected(Peer peer, int port, @Nullable String address);
    }

    private final ActorRef<BootstrapActor.Command> bootstrap;
    private final PeerAddresses peers;
    private final RecoveryState recoveries;
    private final RebuildFence fence;
    private final BiConsumer<FrameHeader, EpochFrame> epochReceiver;
    private final Map<NodeId, Long> lastReportNanos = new ConcurrentHashMap<>();
    private final Map<NodeId, Long> lastSentNanos = new ConcurrentHashMap<>();
    private final Map<String, Long> loggedNanos = new TreeMap<>();
    private volatile @Nullable ActorRef<MembershipActor.Command> membership;
    private volatile @Nullable DuplicateNodes duplicates;
    private volatile LinkOpener links = (_, _, _) -> {};
    private volatile @Nullable FeatureTracker features;
    private volatile @Nullable PlainPorts plainPorts;
    private volatile @Nullable LinkProbes linkProbes;

    /// Creates the dispatcher of a node that is not yet a member of its cluster. See [#open].
    ///
    /// @param recoveries knows which data directories were declared lost
    /// @param epochReceiver receives messages about epochs
    public HeartbeatDispatcher(
            ActorRef<BootstrapActor.Command> bootstrap,
            PeerAddresses peers,
            RecoveryState recoveries,
            RebuildFence fence,
            BiConsumer<FrameHeader, EpochFrame> epochReceiver) {
        this.epochReceiver = epochReceiver;
        this.peers = peers;
        this.bootstrap = bootstrap;
        this.recoveries = recoveries;
        this.fence = fence;
    }

    /// Starts to pass on the messages that only a member handles. Called once the node is a member of its cluster.
    public void open(
            ActorRef<MembershipActor.Command> actor,
            LinkOpener linkOpener,
            DuplicateNodes duplicateNodes,
            FeatureTracker tracker,
            PlainPorts ports,
            LinkProbes probes) {
        linkProbes = probes;
        plainPorts = ports;
        features = tracker;
        links = linkOpener;
        duplicates = duplicateNodes;
        membership = actor;
    }

    @Override
    public void onGreeting(FrameHeader header, Message message) {
        // These fields are null until open() is called. Until then, the guards below drop the messages that only a
        // member handles.
        ActorRef<MembershipActor.Command> membershipActor = membership;
        FeatureTracker tracker = features;
        DuplicateNodes duplicateNodes = duplicates;
        PlainPorts ports = plainPorts;
        LinkProbes probes = linkProbes;
        switch (message) {
            case LinkProbe probe when probes != null -> probes.receive(header.sender(), probe);
            case LinkReply(var probe) when probes != null -> probes.record(header.sender(), probe);
            case HeartbeatExtension _ -> {}
            // The sender may still have the data that `murmur rebuild-region` has discarded. It soon learns of that.
            case Heartbeat _ when !admits(header.sender()) -> {}
            case BootstrapMessage.Request request -> {
                peers.addressReported(request.from().name(), request.replyTo());
                bootstrap.tell(new BootstrapActor.Command.RequestReceived(request));
            }
            case BootstrapMessage.Answer answer -> bootstrap.tell(new BootstrapActor.Command.ReplyReceived(answer));
            case Heartbeat heartbeat
            when membershipActor != null -> {
                if (tracker != null) {
                    tracker.heartbeatReceived(header);
                }
                if (tracker != null && tracker.isOutdated(header)) {
                    logOutdated(heartbeat);
                } else if (recoveries.admits(
                        heartbeat.self().node(), heartbeat.self().incarnation())) {
                    peers.hostReported(
                            heartbeat.self().name(), heartbeat.endpoints().host());
                    recordReachedByPeer();
                    membershipActor.tell(new MembershipActor.Command.HeartbeatReceived(
                            heartbeat, HybridTime.millisOf(header.hybridTime())));
                } else if (mayLog(heartbeat.self().node().toString())) {
                    LOG.warn(
                            "Ignoring a peer: node {} came back on a data directory that was declared lost (murmur"
                                    + " recover); start it once with --accept-loss",
                            heartbeat.self().name());
                }
            }
            case LevelSupported level when tracker != null -> tracker.supportedLevelReported(header, level);
            case LevelAnnouncement level when tracker != null -> tracker.levelReported(header, level);
            case ObservedAddress observed
            when duplicateNodes != null -> duplicateNodes.receive(header.sender(), observed);
            case PlainPortAnnouncement reported
            when ports != null ->
                ports.receive(header.sender().node(), header.sender().boot(), reported);
            case SentinelPortAnnouncement reported
            when ports != null ->
                ports.receive(header.sender().node(), header.sender().boot(), reported);
            case EpochFrame frame -> epochReceiver.accept(header, frame);
            case Recovery reported -> recoveries.receive(header.sender(), reported);
            case LinkAt(var address, var port) -> links.ensureConnected(header.sender(), port, address);
            case LinkOffered(var port) -> links.ensureConnected(header.sender(), port, null);
            default -> LOG.debug("There is no handler for {} yet", message);
        }
    }

    @Override
    public boolean admits(Peer sender) {
        return fence.admits(sender.node(), sender.incarnation());
    }

    /// Logs that a node runs an outdated version. This node ignores its heartbeats, so its start is never confirmed
    /// and its replicas do not serve.
    private void logOutdated(Heartbeat heartbeat) {
        if (mayLog(heartbeat.self().node().toString())) {
            LOG.warn(
                    "Ignoring a peer: node {} runs a version that lacks features which the cluster uses; upgrade it",
                    heartbeat.self().name());
        }
    }

    private void recordReachedByPeer() {
        DuplicateNodes duplicateNodes = duplicates;
        if (duplicateNodes != null) {
            duplicateNodes.found();
        }
    }

    /// Reports to the membership actor that frames are arriving from `sender`. The reports are rate-limited, because
    /// the actor does not need to know about each of thousands of frames.
    @Override
    public void onFrameAccepted(NodeId sender) {
        ActorRef<MembershipActor.Command> membershipActor = membership;
        if (membershipActor != null && isDue(lastReportNanos, sender, REPORT_INTERVAL_NANOS)) {
            membershipActor.tell(new MembershipActor.Command.FramesReceived(List.of(sender)));
        }
    }

    /// Reports to the membership actor, at a limited rate, that requests or replies are being sent to `receiver`.
    public void onTrafficSent(NodeId receiver) {
        ActorRef<MembershipActor.Command> membershipActor = membership;
        if (membershipActor != null && isDue(lastSentNanos, receiver, SENT_INTERVAL_NANOS)) {
            membershipActor.tell(new MembershipActor.Command.TrafficSent(receiver));
        }
    }

    private static boolean isDue(Map<NodeId, Long> lastNanos, NodeId node, long intervalNanos) {
        long nowNanos = System.nanoTime();
        Long reported = lastNanos.get(node);
        boolean isDue = reported == null || nowNanos - reported > intervalNanos;
        if (isDue) {
            lastNanos.put(node, nowNanos);
        }
        return isDue;
    }

    /// Logs a dropped frame, at a limited rate. Logs nothing while this node belongs to no cluster. Such a node drops
    /// all frames of members, and those log lines would bury the line that explains its state.
    @Override
    public void onFrameDropped(@Nullable FrameHeader header, String detail) {
        String senderId = header == null ? "" : header.sender().node().toString();
        if (membership != null && mayLog(senderId)) {
            LOG.info(
                    "Dropped: {} (further drops from this sender are only counted, see murmur_frames_dropped)", detail);
        }
    }

    /// Returns whether a message about this sender may be logged, and if so, starts the next interval.
    private synchronized boolean mayLog(String senderId) {
        long nowNanos = System.nanoTime();
        Long lastLoggedNanos = loggedNanos.get(senderId);
        if (lastLoggedNanos != null && nowNanos - lastLoggedNanos < LOG_INTERVAL_NANOS) {
            return false;
        }
        // Limit the memory use, because frames from outside the cluster may name any number of senders.
        if (loggedNanos.size() > 1_000) {
            loggedNanos.clear();
        }
        loggedNanos.put(senderId, nowNanos);
        return true;
    }
}
