package io.murmur.membership.epochs;

import io.murmur.actor.LocalIdentity;
import io.murmur.actor.membership.EpochActor;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.message.EpochFrame;
import io.murmur.cluster.features.LevelAnnouncement;
import io.murmur.cluster.membership.MemberView;
import io.murmur.cluster.membership.MembershipView;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.config.settings.NodeAddress;
import io.murmur.config.settings.NodeSettings;
import io.murmur.consensus.steward.EpochFormat;
import io.murmur.consensus.steward.EpochMessage;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.membership.peers.AddressBook;
import io.murmur.membership.peers.FrameGreeter;
import io.murmur.membership.peers.RebuildFence;
import io.murmur.membership.recovery.RecoveryState;
import io.murmur.transport.wire.FrameHeader;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends and receives messages about epochs. Until the node is a member, this class sends its requests to join and
/// handles the replies. Afterwards it passes incoming messages to the [EpochActor]. Thread-safe.
public final class EpochMessenger {

    private static final Logger LOG = LoggerFactory.getLogger(EpochMessenger.class);

    /// How long a join request counts as recent. An empty node stops sending these requests when it takes the place
    /// of a lost node, and then needs some time to restart.
    private static final long RECENT_JOIN_NANOS = TimeUnit.SECONDS.toNanos(20);

    private final LocalIdentity identity;
    private final FrameGreeter sender;
    private final AddressBook addresses;
    private final RecoveryState recoveries;
    private final JoinRequests ownRequests;
    private final Map<NodeId, Long> storedBytes = new ConcurrentHashMap<>();
    private final Map<NodeId, Long> heartbeatCounts = new ConcurrentHashMap<>();
    private final RebuildFence fence = new RebuildFence(Safeguards.ALL);
    private volatile Consumer<FormedCluster> admissionListener = _ -> {};
    private volatile @Nullable ActorRef<EpochActor.Command> actor;
    private volatile @Nullable MembershipView members;

    /// The time of the last join request under the name of each member.
    private final Map<String, Long> joinRequestNanos = new ConcurrentHashMap<>();

    private volatile BiConsumer<ClusterId, String> foreignContactListener = (_, _) -> {};

    /// The members whose configuration lists no other member, each with the boot number of the process that reported
    /// this.
    private final Map<NodeId, Long> namingOnlyThemselves = new ConcurrentHashMap<>();

    public EpochMessenger(
            NodeSettings settings,
            LocalIdentity identity,
            FrameGreeter sender,
            AddressBook addresses,
            RecoveryState recoveries) {
        this.addresses = addresses;
        this.identity = identity;
        this.sender = sender;
        this.recoveries = recoveries;
        this.ownRequests = new JoinRequests(settings.place().address(), settings.cluster());
    }

    /// Returns the fence that this class feeds with the epochs that the other nodes report.
    public RebuildFence fence() {
        return fence;
    }

    /// Registers `listener` for the epochs that this node receives before it is a member.
    public void whenAdmitted(Consumer<FormedCluster> listener) {
        admissionListener = listener;
    }

    /// Registers `listener` for senders that are not known to belong to this node's cluster. The listener receives
    /// the sender's cluster and address.
    public void whenContactedByOtherCluster(BiConsumer<ClusterId, String> listener) {
        foreignContactListener = listener;
    }

    /// Starts to pass messages to the epoch actor, once the node is a member.
    void open(ActorRef<EpochActor.Command> epochActor) {
        actor = epochActor;
    }

    /// Asks the configured nodes, and the members that have contacted this node, to admit it. Must be called
    /// periodically until the node is a member.
    public void askToJoin() {
        ownRequests.byAddress().forEach(this::send);
    }

    /// Sends later join requests also to the members of the epoch that has declared this node lost. The configuration
    /// may name none of them.
    public void askMembersOf(FormedCluster lastEpoch) {
        ownRequests.setFormerMembers(addresses.trustFormerMembers(lastEpoch));
    }

    /// Returns the reason for a recent rejection of this node's join request, or an empty string if there was none.
    public String rejection() {
        return ownRequests.rejection(System.nanoTime());
    }

    /// Returns the message that tells another node a decided epoch.
    public static EpochFrame announcementOf(FormedCluster decided) {
        return frameOf(new EpochMessage.Decided(decided));
    }

    void send(String address, EpochMessage message) {
        sender.greet(
                address,
                frameOf(message),
                message instanceof EpochMessage.Join ? LevelAnnouncement.OF_APPLICANT : null);
    }

    void sendToFormerMember(String address, EpochMessage message) {
        sender.sendToFormerMember(address, frameOf(message));
    }

    boolean hasAskedToJoinRecently(String name) {
        Long requestNanos = joinRequestNanos.get(name);
        return requestNanos != null && System.nanoTime() - requestNanos < RECENT_JOIN_NANOS;
    }

    /// Returns whether the latest process of a member has reported that its configuration lists no other member.
    boolean namesOnlyItself(NodeId node) {
        return namingOnlyThemselves.containsKey(node);
    }

    static EpochFrame frameOf(EpochMessage message) {
        return new EpochFrame(Value.ofOwned(EpochFormat.encode(message)));
    }

    /// Returns the approximate number of stored bytes that a member has reported, or 0 if it has reported none.
    long storedBytes(NodeId node) {
        return storedBytes.getOrDefault(node, 0L);
    }

    /// Returns how many heartbeats have arrived from a node, including those that the failure detector has refused.
    long heartbeatsFrom(NodeId node) {
        return heartbeatCounts.getOrDefault(node, 0L);
    }

    /// Handles a frame from another node.
    public void receive(FrameHeader header, EpochFrame frame) {
        try {
            receive(header, EpochFormat.decode(frame.content().bytes()));
        } catch (MalformedBytes malformed) {
            LOG.debug("Dropped a malformed message about epochs: {}", malformed.getMessage());
        }
    }

    private void receive(FrameHeader header, EpochMessage message) {
        if (message instanceof EpochMessage.Known known && isFromOtherCluster(header, known)) {
            ownRequests.addCaller(known.address());
            foreignContactListener.accept(header.cluster(), known.address());
        } else if (message instanceof EpochMessage.Known known
                && header.cluster().equals(identity.cluster())) {
            fence.record(header.sender().node(), header.sender().incarnation(), known.epoch());
        }
        ActorRef<EpochActor.Command> epochActor = actor;
        if (epochActor == null) {
            if (message instanceof EpochMessage.Decided(var formed)) {
                admissionListener.accept(formed);
            } else if (message instanceof EpochMessage.Rejected(var reason)) {
                ownRequests.recordRejection(header.sender().node(), reason, System.nanoTime());
            }
        } else if (isAccepted(header, message)) {
            Peer from = header.sender();
            if (message instanceof EpochMessage.Known known) {
                storedBytes.put(from.node(), known.bytes());
                heartbeatCounts.merge(from.node(), 1L, Long::sum);
                // Forget the report if it came from an earlier process of the sender.
                namingOnlyThemselves.computeIfPresent(from.node(), (_, boot) -> boot == from.boot() ? boot : null);
                if (!isSecondProcess(from)) {
                    addresses.recordReportedAddress(from.node(), known.address(), System.nanoTime());
                }
            } else if (message instanceof EpochMessage.Join join
                    && addresses.current().addressOf(join.name()).isPresent()) {
                joinRequestNanos.put(join.name(), System.nanoTime());
            } else if (message instanceof EpochMessage.NamesOnlyItself) {
                namingOnlyThemselves.put(from.node(), from.boot());
            }
            // A `Known` message, which states the sender's epoch, comes with every heartbeat. The actor needs it only
            // if the epochs differ.
            boolean isRelevant =
                    !(message instanceof EpochMessage.Known known) || known.epoch() != identity.settingsVersion();
            if (isRelevant) {
                epochActor.tell(
                        new EpochActor.Command.MessageReceived(header.sender().node(), message));
            }
        }
    }

    /// Applies a new view of the members.
    public void update(MembershipView view) {
        members = view;
    }

    /// Returns whether another process of the same node is reachable. That one may send heartbeats only rarely, and
    /// must still keep its address.
    private boolean isSecondProcess(Peer sender) {
        MembershipView view = members;
        MemberView member = view == null ? null : view.member(sender.node());
        return member != null
                && member.reachable()
                && member.peer() != null
                && member.peer().boot() != sender.boot();
    }

    private boolean isFromOtherCluster(FrameHeader header, EpochMessage.Known known) {
        return !header.cluster().equals(identity.cluster())
                && !header.cluster().isNone()
                // The parser expects "name=address". The name is a placeholder, since only the address is validated.
                && NodeAddress.parse("any=" + known.address()) != null;
    }

    /// Returns whether a message is valid and comes from an acceptable sender. A node whose data directory a recovery
    /// has declared lost takes no part in decisions, but it may learn the decided epochs.
    private boolean isAccepted(FrameHeader header, EpochMessage message) {
        boolean isSameCluster = header.cluster().equals(identity.cluster());
        return switch (message) {
            case EpochMessage.Join join -> NodeAddress.parse(join.name() + "=" + join.address()) != null;
            case EpochMessage.Known known -> isSameCluster && NodeAddress.parse("any=" + known.address()) != null;
            case EpochMessage.NamesOnlyItself _ -> isSameCluster;
            case EpochMessage.Ask _,
                    EpochMessage.Said _,
                    EpochMessage.Inquire _,
                    EpochMessage.Report _,
                    EpochMessage.Decided _,
                    EpochMessage.Rejected _ ->
                isSameCluster
                        && recoveries.admits(
                                header.sender().node(), header.sender().incarnation());
        };
    }
}
