package io.murmur.membership.peers;

import io.murmur.actor.FrameStatistics;
import io.murmur.actor.LocalIdentity;
import io.murmur.actor.membership.AddressSender;
import io.murmur.actor.transport.FrameActor;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.bootstrap.heartbeat.LinkAt;
import io.murmur.cluster.bootstrap.heartbeat.LinkOffered;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.features.LevelAnnouncement;
import io.murmur.cluster.features.LevelSupported;
import io.murmur.machine.Message;
import io.murmur.transport.link.FrameLinks;
import io.murmur.transport.wire.Frame;
import io.murmur.transport.wire.FrameEncoder;
import io.murmur.transport.wire.FrameLimits;
import io.murmur.transport.wire.FramedMessage;
import io.murmur.transport.wire.Timing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/// Sends messages to whichever process listens at an address, in frames that name no target node. Heartbeats and
/// bootstrap messages are sent this way. A frame uses a link (a direct TCP connection) if one is open, and Pekko
/// remoting otherwise. Thread-safe.
public final class FrameGreeter implements AddressSender {

    private static final int DROPPABLE_BYTES_MIN = 4 * 1024;

    private final LocalIdentity localIdentity;
    private final FrameLimits limits;
    private final FrameStatistics statistics;
    private final ActorRefResolver resolver;
    private final String system;
    private final org.apache.pekko.actor.ActorSystem classicSystem;
    private final PeerAddresses peers;
    private final Map<String, Integer> lastLinkPorts = new ConcurrentHashMap<>();
    private volatile @Nullable FrameLinks links;
    private volatile @Nullable String address;
    private volatile int linkPort;
    private volatile int sharedLinkPort;
    private volatile boolean isConfirmed;
    private volatile @Nullable FeatureTracker features;
    private volatile Supplier<List<Message>> heartbeatPrefix = List::of;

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
        this.classicSystem = system.classicSystem();
    }

    /// Starts to send frames over links where they are open. Each later heartbeat also announces the port on which
    /// this node accepts links.
    ///
    /// @param ownAddress the address at which other nodes reach this machine, or null if it is unknown
    /// @param ownPort the port to which other nodes open their links
    /// @param configuredPort the port on which all nodes probably accept links, or 0 if no port is configured
    public void useLinks(FrameLinks frameLinks, @Nullable String ownAddress, int ownPort, int configuredPort) {
        linkPort = ownPort;
        address = ownAddress;
        sharedLinkPort = configuredPort;
        links = frameLinks;
    }

    /// Sets whether another member has confirmed that this process is not the copy of a running node.
    public void setConfirmed(boolean confirmed) {
        isConfirmed = confirmed;
    }

    /// Returns whether heartbeats may announce this node's link port. Nodes of earlier releases lack [PeerLinks] and
    /// would move their links to a copy of a running node, so an unconfirmed process does not announce the port to
    /// them. In other clusters the port is announced immediately, because a link also reveals quickly that its
    /// process has ended.
    private boolean mayAnnouncePort() {
        FeatureTracker tracker = features;
        return isConfirmed || sharedLinkPort != 0 || tracker == null || !tracker.hasEarlierRelease();
    }

    /// Adds this node's feature level to each later heartbeat.
    public void attachFeatureLevel(FeatureTracker tracker) {
        features = tracker;
    }

    /// Adds the supplied messages to each later heartbeat. They precede the heartbeat in the same frame.
    public void prependToHeartbeats(Supplier<List<Message>> messages) {
        heartbeatPrefix = messages;
    }

    @Override
    public void sendTo(String hostAndPort, Message message) {
        FeatureTracker tracker = features;
        greet(hostAndPort, message, message instanceof Heartbeat && tracker != null ? tracker.own() : null);
    }

    /// Sends a message, followed by this node's feature level unless `level` is null.
    public void greet(String hostAndPort, Message message, @Nullable LevelAnnouncement level) {
        List<FramedMessage> messages = new ArrayList<>(6);
        if (message instanceof Heartbeat) {
            heartbeatPrefix.get().forEach(prefixMessage -> messages.add(new FramedMessage(prefixMessage, Timing.NONE)));
        }
        messages.add(new FramedMessage(message, Timing.NONE));
        if (message instanceof Heartbeat heartbeat && heartbeat.extension() != null) {
            messages.add(new FramedMessage(heartbeat.extension(), Timing.NONE));
        }
        FrameLinks frameLinks = links;
        if (message instanceof Heartbeat && frameLinks != null && mayAnnouncePort()) {
            if (address != null) {
                messages.add(new FramedMessage(new LinkAt(address, linkPort), Timing.NONE));
            }
            messages.add(new FramedMessage(new LinkOffered(linkPort), Timing.NONE));
        }
        // The announced level is that of the data directory. If this release supports a higher one, report that too.
        if (level != null && level.own() < Feature.ownLevel()) {
            messages.add(new FramedMessage(new LevelSupported(Feature.ownLevel()), Timing.NONE));
        }
        if (level != null) {
            messages.add(new FramedMessage(level, Timing.NONE));
        }
        // Use a new encoder for each call. Calls are rare, but they come from several threads.
        for (Frame frame : new FrameEncoder(limits)
                .encode(localIdentity.header(null), messages)
                .frames()) {
            if (!sendOrDropOnLink(hostAndPort, frame)) {
                peers.addressesForGreeting(hostAndPort).forEach(address -> {
                    if (message instanceof Heartbeat) {
                        sendDespiteQuarantine(address, frame);
                    } else {
                        remoteAt(address).actor.tell(frame);
                    }
                });
                if (message instanceof Heartbeat && frameLinks != null) {
                    sendToLinkPort(frameLinks, hostAndPort, frame);
                }
            }
            statistics.recordSentForMembership(frame.length());
        }
        statistics.recordSentMessages(messages.size());
    }

    /// Sends a message to the address of a former member.
    public void sendToFormerMember(String hostAndPort, Message message) {
        framesOf(message).forEach(frame -> sendDespiteQuarantine(hostAndPort, frame));
    }

    /// Pekko remoting quarantines the address of a process that has left the Pekko cluster. Only an actor selection
    /// can reach a new process there, such as a founder with an empty disk, which contacts no other node.
    private void sendDespiteQuarantine(String hostAndPort, Frame frame) {
        classicSystem
                .actorSelection("pekko://" + system + "@" + hostAndPort + FrameActor.PATH)
                .tell(frame, classicSystem.deadLetters());
    }

    /// Also tries to send a heartbeat directly to the link port of the other node. Pekko remoting delivers nothing
    /// until both nodes can reach each other by name. The name of a restarted pod resolves to its old address for a
    /// while, so the pod must report its new address itself.
    private void sendToLinkPort(FrameLinks frameLinks, String hostAndPort, Frame frame) {
        int port = sharedLinkPort != 0 ? sharedLinkPort : lastLinkPorts.getOrDefault(hostAndPort, 0);
        if (port != 0) {
            String host = hostAndPort.substring(0, hostAndPort.lastIndexOf(':'));
            frameLinks.tryToSend(hostAndPort, new FrameLinks.Place(host, port, null), frame);
        }
    }

    /// Remembers the link port that a member has announced, and tries it while no link is open. If this node is
    /// declared lost during a network partition, the member's Pekko remoting drops its heartbeats afterwards.
    public void rememberLinkPort(String hostAndPort, int port) {
        lastLinkPorts.put(hostAndPort, port);
    }

    /// Forgets the link port of a process that has ended.
    public void forgetLinkPort(String hostAndPort, int port) {
        lastLinkPorts.remove(hostAndPort, port);
    }

    /// Sends a message over a link of its own. See [FrameLinks#tryToSend].
    void sendOnTrialLink(String linkName, FrameLinks.Place place, Message message) {
        FrameLinks frameLinks = links;
        if (frameLinks != null) {
            framesOf(message).forEach(frame -> frameLinks.tryToSend(linkName, place, frame));
        }
    }

    private List<Frame> framesOf(Message message) {
        return new FrameEncoder(limits)
                .encode(localIdentity.header(null), List.of(new FramedMessage(message, Timing.NONE)))
                .frames();
    }

    /// Returns a mailbox that sends frames to whichever process is at the address when they arrive.
    ///
    /// A frame that no link accepts goes to the node's frame actor through Pekko remoting, and may overtake earlier
    /// frames. Large frames are dropped while the other node is not reading earlier ones, because they would fill
    /// the memory on either side.
    public Consumer<Frame> mailboxAt(String hostAndPort) {
        return new Mailbox(hostAndPort);
    }

    /// Tries to send a frame over a link. Returns true if the link accepted the frame or the frame was dropped, and
    /// false if the frame needs Pekko remoting.
    private boolean sendOrDropOnLink(String hostAndPort, Frame frame) {
        FrameLinks frameLinks = links;
        if (frameLinks == null) {
            return false;
        }
        if (frameLinks.send(hostAndPort, frame)) {
            statistics.linked();
            return true;
        }
        if (frame.length() > DROPPABLE_BYTES_MIN && frameLinks.isFull(hostAndPort)) {
            statistics.crowdedOut();
            return true;
        }
        return false;
    }

    private RemoteActor remoteAt(String address) {
        return new RemoteActor(
                address, resolver.resolveActorRef("pekko://" + system + "@" + address + FrameActor.PATH));
    }

    /// The frame actor of the process that uses `address` as its own address.
    private record RemoteActor(String address, ActorRef<Frame> actor) {}

    /// Sends frames to one node. If that node turns out to use another form of its address, the mailbox switches to
    /// that form.
    private final class Mailbox implements Consumer<Frame> {

        private final String hostAndPort;
        private volatile RemoteActor remote;

        private Mailbox(String hostAndPort) {
            this.hostAndPort = hostAndPort;
            this.remote = remoteAt(peers.remotingAddressOf(hostAndPort));
        }

        @Override
        public void accept(Frame frame) {
            if (!sendOrDropOnLink(hostAndPort, frame)) {
                RemoteActor target = remote;
                String address = peers.remotingAddressOf(hostAndPort);
                if (!target.address.equals(address)) {
                    target = remoteAt(address);
                    remote = target;
                }
                target.actor.tell(frame);
            }
        }
    }
}
