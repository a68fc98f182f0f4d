package io.murmur.actor.transport;

import io.murmur.actor.FrameStatistics;
import io.murmur.actor.LocalActors;
import io.murmur.actor.LocalIdentity;
import io.murmur.actor.Outbox;
import io.murmur.actor.Overload;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.bootstrap.heartbeat.HeartbeatExtension;
import io.murmur.cluster.features.LevelAnnouncement;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.leaderless.operation.message.EnvelopeCheck;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.transport.wire.Frame;
import io.murmur.transport.wire.FrameDecoder;
import io.murmur.transport.wire.FrameLimits;
import io.murmur.transport.wire.FramedMessage;
import io.murmur.transport.wire.message.Audience;
import io.murmur.transport.wire.message.MessageKind;

/// Checks and decodes frames of other nodes, and delivers their messages in order. Not thread-safe: each source of
/// frames has its own instance.
public final class FrameIntake {

    /// The receivers of messages and notices, and the identity of this node.
    public record Routes(
            LocalIdentity localIdentity,
            LocalActors local,
            MembershipMessages membership,
            FrameStatistics statistics) {}

    private final Routes routes;
    private final Outbox outbox;
    private final FrameLimits limits;
    private final EnvelopeCheck envelopeCheck;
    private FrameDecoder decoder;
    private ClusterId decoderCluster;

    /// Creates an intake.
    ///
    /// @param outbox sends the replies to requests that are rejected immediately
    public FrameIntake(Routes routes, Outbox outbox, FrameLimits limits) {
        this.routes = routes;
        this.outbox = outbox;
        this.limits = limits;
        this.envelopeCheck = new EnvelopeCheck(routes.localIdentity().self(), Safeguards.ALL);
        this.decoderCluster = routes.localIdentity().cluster();
        this.decoder = new FrameDecoder(limits, decoderCluster, envelopeCheck);
    }

    /// Checks and delivers a frame. Never throws, whatever bytes the frame contains.
    public void receive(Frame frame) {
        switch (currentDecoder().decode(frame)) {
            case FrameDecoder.Decoded decoded -> {
                routes.statistics()
                        .recordReceived(frame.length(), decoded.messages().size());
                dispatch(decoded);
            }
            case FrameDecoder.Dropped dropped -> {
                routes.statistics().dropped(dropped.reason());
                routes.membership().onFrameDropped(dropped.header(), dropped.detail());
            }
        }
    }

    /// Returns the decoder for the node's current cluster. The node may have joined a cluster since the last frame.
    private FrameDecoder currentDecoder() {
        ClusterId cluster = routes.localIdentity().cluster();
        if (!cluster.equals(decoderCluster)) {
            decoderCluster = cluster;
            decoder = new FrameDecoder(limits, cluster, envelopeCheck);
        }
        return decoder;
    }

    private void dispatch(FrameDecoder.Decoded decoded) {
        NodeId sender = decoded.header().sender().node();
        // A greeting is a frame for whichever node listens at this address, such as a heartbeat. Its sender is not
        // verified yet, so only other frames prove that a member is alive.
        if (!decoded.header().isGreeting()) {
            if (!routes.membership().admits(decoded.header().sender())) {
                return;
            }
            // The sender of a background message does not watch this node, so it would not report a one-way failure.
            if (FramedMessage.hasTraffic(decoded.messages())) {
                routes.membership().onFrameAccepted(sender);
            }
        } else if (decoded.messages().size() > 1
                && decoded.messages().getLast().message() instanceof LevelAnnouncement level) {
            // The sender's feature level is the last message of the frame. Deliver it first, because it decides
            // whether the sender's heartbeat or join request is accepted.
            routes.membership().onGreeting(decoded.header(), level);
        }
        for (FramedMessage framed : decoded.messages()) {
            if (MessageKind.of(framed.message()).audience() == Audience.ANYONE) {
                routes.membership().onGreeting(decoded.header(), extended(framed.message(), decoded));
            } else if (framed.timing().remainingMillis() == 0) {
                routes.statistics().expired();
            } else {
                deliver(sender, framed);
            }
        }
        outbox.flush();
    }

    /// Returns a heartbeat with the extension in its frame, and any other message unchanged.
    private static Message extended(Message message, FrameDecoder.Decoded decoded) {
        if (message instanceof Heartbeat heartbeat) {
            for (FramedMessage framed : decoded.messages()) {
                if (framed.message() instanceof HeartbeatExtension extension) {
                    return heartbeat.with(extension);
                }
            }
        }
        return message;
    }

    private void deliver(NodeId sender, FramedMessage framed) {
        if (!routes.local().deliver(sender, framed.message(), framed.timing())) {
            Overload.refusalsOf(framed.message()).forEach(refusal -> outbox.send(sender, refusal));
        }
    }
}
