package io.murmur.node.transport;

import io.murmur.actor.FrameStatistics;
import io.murmur.actor.LocalIdentity;
import io.murmur.actor.membership.AddressSender;
import io.murmur.actor.transport.FrameActor;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.bootstrap.heartbeat.LinkAt;
import io.murmur.cluster.bootstrap.heartbeat.LinkOffered;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.features.LevelSupported;
import io.murmur.cluster.features.LevelTold;
import io.murmur.link.FrameLinks;
import io.murmur.machine.Message;
import io.murmur.wire.Frame;
import io.murmur.wire.FrameEncoder;
import io.murmur.wire.FrameLimits;
import io.murmur.wire.FramedMessage;
import io.murmur.wire.Timing;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorSelection;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/// Sends messages to whichever process listens at an address, in frames that name no target node. Heartbeats and
/// bootstrap messages are sent this way. Thread-safe.
public final class FrameGreeter implements AddressSender {

    private static final int SMALL_BYTES = 4 * 1024;

    private final LocalIdentity localIdentity;
    private final FrameLimits limits;
    private final FrameStatistics statistics;
    private final ActorRefResolver resolver;
    private final String system;
    private final org.apache.pekko.actor.ActorSystem classic;
    private final PeerAddresses peers;
    private volatile @Nullable FrameLinks links;
    private volatile @Nullable String address;
    private volatile int linkPort;
    private volatile int commonPort;
    private volatile boolean isConfirmed;
    private volatile @Nullable FeatureTracker features;
    private volatile Supplier<List<Message>> company = List::of;

    public FrameGreeter(
            ActorSystem<?> system,
            LocalIdentity localIdentity,
            FrameLimits limits,
            FrameStatistics statistics,
            PeerAddresses peers) {
        this.peers = peers;
        this.localIdentity = localIdentity;
        this.limits = limits;
        this.statistics = statistics;
        this.resolver = ActorRefResolver.get(system);
        this.system = system.name();
        this.classic = system.classicSystem();
    }

    /// Sends frames over links from now on, where there are any. Each heartbeat also names the port on which this
    /// node accepts links.
    ///
    /// @param ownAddress of this machine, as other nodes reach it; null if unknown
    /// @param ownPort to which other nodes open their links
    /// @param configuredPort on which probably all nodes accept links; 0 if none is configured
    public void use(FrameLinks opened, @Nullable String ownAddress, int ownPort, int configuredPort) {
        linkPort = ownPort;
        address = ownAddress;
        commonPort = configuredPort;
        links = opened;
    }

    /// Sets whether another member has confirmed that this process is not the copy of a running node.
    public void setConfirmed(boolean confirmed) {
        isConfirmed = confirmed;
    }

    /// Nodes of earlier releases lack [PeerLinks], and would move their links to a copy. In other clusters the port
    /// is announced at once, because a link also tells quickly that its process has ended.
    private boolean mayAnnouncePort() {
        FeatureTracker tracker = features;
        return isConfirmed || commonPort != 0 || tracker == null || !tracker.hasEarlierRelease();
    }

    /// Reports the feature level of this node with each heartbeat from now on.
    public void tell(FeatureTracker tracker) {
        features = tracker;
    }

    /// Sends these messages before each heartbeat from now on, in the same frame.
    public void tellFirst(Supplier<List<Message>> messages) {
        company = messages;
    }

    @Override
    public void greet(String hostAndPort, Message message) {
        FeatureTracker tracker = features;
        greet(hostAndPort, message, message instanceof Heartbeat && tracker != null ? tracker.own() : null);
    }

    /// Sends a message, and behind it the feature level of this node unless that is null.
    public void greet(String hostAndPort, Message message, @Nullable LevelTold level) {
        List<FramedMessage> messages = new ArrayList<>(6);
        if (message instanceof Heartbeat) {
            company.get().forEach(told -> messages.add(new FramedMessage(told, Timing.NONE)));
        }
        messages.add(new FramedMessage(message, Timing.NONE));
        FrameLinks opened = links;
        if (message instanceof Heartbeat && opened != null && mayAnnouncePort()) {
            if (address != null) {
                messages.add(new FramedMessage(new LinkAt(address, linkPort), Timing.NONE));
            }
            messages.add(new FramedMessage(new LinkOffered(linkPort), Timing.NONE));
        }
        if (level != null && level.own() < Feature.ownLevel()) {
            messages.add(new FramedMessage(new LevelSupported(Feature.ownLevel()), Timing.NONE));
        }
        if (level != null) {
            messages.add(new FramedMessage(level, Timing.NONE));
        }
        // Use a new encoder for each call: there are few calls, but from several threads.
        for (Frame frame : new FrameEncoder(limits)
                .encode(localIdentity.header(null), messages)
                .frames()) {
            if (!isLinked(hostAndPort, frame)) {
                peers.forGreeting(hostAndPort)
                        .forEach(address -> remoteAt(address).actor.tell(frame));
                if (message instanceof Heartbeat && opened != null && commonPort != 0) {
                    sendAhead(opened, hostAndPort, frame);
                }
            }
            statistics.sent(frame.length());
        }
        statistics.sentMessages(messages.size());
    }

    /// Sends a message to the address of a former member. Remoting has quarantined that address, and lets only an
    /// actor selection reach a new process there.
    public void callFormerMember(String hostAndPort, Message message) {
        ActorSelection receiver = classic.actorSelection("pekko://" + system + "@" + hostAndPort + FrameActor.PATH);
        new FrameEncoder(limits)
                .encode(localIdentity.header(null), List.of(new FramedMessage(message, Timing.NONE)))
                .frames()
                .forEach(frame -> receiver.tell(frame, classic.deadLetters()));
    }

    /// Remoting delivers nothing until both nodes reach each other by name. So a restarted pod, whose name leads
    /// the others to its old address for a while, says by itself where it is.
    private void sendAhead(FrameLinks opened, String hostAndPort, Frame frame) {
        String host = hostAndPort.substring(0, hostAndPort.lastIndexOf(':'));
        opened.tryToSend(hostAndPort, new FrameLinks.Place(host, commonPort, null), frame);
    }

    /// Sends frames to whichever process is at an address when they arrive.
    ///
    /// Frames that no link accepts go to the well-known actor by Pekko remoting, and may overtake earlier ones.
    /// Large frames are dropped if the node does not read earlier ones: they would fill the memory of either
    /// side.
    public Consumer<Frame> mailboxAt(String hostAndPort) {
        return new Mailbox(hostAndPort);
    }

    /// Whether a frame needs no remoting, because a link has accepted it or it was dropped.
    private boolean isLinked(String hostAndPort, Frame frame) {
        FrameLinks opened = links;
        if (opened == null) {
            return false;
        }
        if (opened.send(hostAndPort, frame)) {
            statistics.linked();
            return true;
        }
        if (frame.length() > SMALL_BYTES && opened.isFull(hostAndPort)) {
            statistics.crowdedOut();
            return true;
        }
        return false;
    }

    private Remote remoteAt(String address) {
        return new Remote(address, resolver.resolveActorRef("pekko://" + system + "@" + address + FrameActor.PATH));
    }

    /// The well-known actor of the process that uses this address for itself.
    private record Remote(String address, ActorRef<Frame> actor) {}

    /// Sends to one node, and follows it if it turns out to use another address for itself.
    private final class Mailbox implements Consumer<Frame> {

        private final String hostAndPort;
        private volatile Remote remote;

        private Mailbox(String hostAndPort) {
            this.hostAndPort = hostAndPort;
            this.remote = remoteAt(peers.of(hostAndPort));
        }

        @Override
        public void accept(Frame frame) {
            if (!isLinked(hostAndPort, frame)) {
                Remote known = remote;
                String address = peers.of(hostAndPort);
                if (!known.address.equals(address)) {
                    known = remoteAt(address);
                    remote = known;
                }
                known.actor.tell(frame);
            }
        }
    }
}
