package io.murmur.node.epochs;

import io.murmur.actor.LocalIdentity;
import io.murmur.actor.membership.EpochActor;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.message.EpochFrame;
import io.murmur.cluster.features.LevelTold;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.consensus.steward.EpochFormat;
import io.murmur.consensus.steward.EpochMessage;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.node.recovery.RecoveryState;
import io.murmur.node.settings.ClusterSettings;
import io.murmur.node.settings.NodeAddress;
import io.murmur.node.settings.NodeSettings;
import io.murmur.node.transport.AddressBook;
import io.murmur.node.transport.FrameGreeter;
import io.murmur.wire.FrameHeader;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends and receives messages about epochs. Until the node is a member it asks to be admitted; from then on they go to
/// its [EpochActor]. Thread-safe.
public final class EpochMail {

    private static final Logger LOG = LoggerFactory.getLogger(EpochMail.class);

    /// An empty node stops asking when it takes the place of a lost one, and needs some time to start again.
    private static final long ASKED_NANOS = TimeUnit.SECONDS.toNanos(20);

    private final NodeSettings settings;
    private final LocalIdentity identity;
    private final FrameGreeter sender;
    private final AddressBook addresses;
    private final RecoveryState recoveries;
    private final Map<NodeId, Long> storedBytes = new ConcurrentHashMap<>();
    private volatile Consumer<FormedCluster> admitted = _ -> {};
    private volatile @Nullable ActorRef<EpochActor.Command> actor;
    private volatile String rejection = "";

    /// When a node has last asked to join under the name of a member.
    private final Map<String, Long> askedNanos = new ConcurrentHashMap<>();

    private volatile BiConsumer<ClusterId, String> called = (_, _) -> {};

    /// The address of the last member of another cluster that has called this node; null if none has.
    private volatile @Nullable String caller;

    /// The members whose configuration names no other one, each with the boot number of the process that said so.
    private final Map<NodeId, Long> namingOnlyThemselves = new ConcurrentHashMap<>();

    public EpochMail(
            NodeSettings settings,
            LocalIdentity identity,
            FrameGreeter sender,
            AddressBook addresses,
            RecoveryState recoveries) {
        this.addresses = addresses;
        this.settings = settings;
        this.identity = identity;
        this.sender = sender;
        this.recoveries = recoveries;
    }

    /// Passes epochs that are told before this node is a member to `listener`.
    public void whenAdmitted(Consumer<FormedCluster> listener) {
        admitted = listener;
    }

    /// Tells `listener` the cluster and the address of each caller that is not known to belong to this node's cluster.
    public void whenCalled(BiConsumer<ClusterId, String> listener) {
        called = listener;
    }

    /// The node is a member now.
    void open(ActorRef<EpochActor.Command> epochs) {
        actor = epochs;
    }

    /// Asks the configured nodes to admit this one. Call it again and again until the node is a member.
    public void askToJoin() {
        NodeAddress own = settings.place().address();
        ClusterSettings cluster = settings.cluster();
        var join = new EpochMessage.Join(own.name(), own.target(), cluster.joinToken(), cluster.joinsAtOnce());
        cluster.addresses().stream().filter(other -> !other.equals(own)).forEach(other -> send(other.target(), join));
        String address = caller;
        if (address != null && !cluster.targets().containsValue(address)) {
            // Without the token: a cluster that the configuration does not name may admit this node as an heir only.
            send(address, new EpochMessage.Join(own.name(), own.target(), "", false));
        }
    }

    /// Why a member has last refused to admit this node; empty if none has.
    public String rejection() {
        return rejection;
    }

    void send(String address, EpochMessage message) {
        sender.greet(address, frameOf(message), message instanceof EpochMessage.Join ? LevelTold.OF_APPLICANT : null);
    }

    void sendToFormerMember(String address, EpochMessage message) {
        sender.callFormerMember(address, frameOf(message));
    }

    boolean hasAskedLately(String name) {
        Long asked = askedNanos.get(name);
        return asked != null && System.nanoTime() - asked < ASKED_NANOS;
    }

    /// Whether the last process of a member has said that its configuration names no other member.
    boolean namesOnlyItself(NodeId node) {
        return namingOnlyThemselves.containsKey(node);
    }

    static EpochFrame frameOf(EpochMessage message) {
        return new EpochFrame(Value.ofOwned(EpochFormat.encode(message)));
    }

    /// About how much data a member stores, in its own words; 0 if it has not said.
    long storedBytes(NodeId node) {
        return storedBytes.getOrDefault(node, 0L);
    }

    /// Takes what another node has sent.
    public void receive(FrameHeader header, EpochFrame frame) {
        try {
            receive(header, EpochFormat.decode(frame.content().bytes()));
        } catch (MalformedBytes malformed) {
            LOG.debug("A message about epochs is dropped: {}", malformed.getMessage());
        }
    }

    private void receive(FrameHeader header, EpochMessage message) {
        if (message instanceof EpochMessage.Known known && isCallOfOtherCluster(header, known)) {
            caller = known.address();
            called.accept(header.cluster(), known.address());
        }
        ActorRef<EpochActor.Command> epochs = actor;
        if (epochs == null) {
            if (message instanceof EpochMessage.Decided(var formed)) {
                admitted.accept(formed);
            } else if (message instanceof EpochMessage.Rejected(var reason)) {
                rejection = reason;
            }
        } else if (isHeeded(header, message)) {
            Peer from = header.sender();
            if (message instanceof EpochMessage.Known known) {
                storedBytes.put(from.node(), known.bytes());
                namingOnlyThemselves.computeIfPresent(from.node(), (_, boot) -> boot == from.boot() ? boot : null);
                addresses.heardFrom(from.node(), known.address(), System.nanoTime());
            } else if (message instanceof EpochMessage.Join join
                    && addresses.current().addressOf(join.name()).isPresent()) {
                askedNanos.put(join.name(), System.nanoTime());
            } else if (message instanceof EpochMessage.NamesOnlyItself) {
                namingOnlyThemselves.put(from.node(), from.boot());
            }
            boolean isNews =
                    !(message instanceof EpochMessage.Known known) || known.epoch() != identity.settingsVersion();
            if (isNews) {
                epochs.tell(new EpochActor.Command.Hear(header.sender().node(), message));
            }
        }
    }

    private boolean isCallOfOtherCluster(FrameHeader header, EpochMessage.Known known) {
        return !header.cluster().equals(identity.cluster())
                && !header.cluster().isNone()
                && NodeAddress.parse("any=" + known.address()) != null;
    }

    /// A data directory that a recovery has given up decides nothing, but may learn what was decided.
    private boolean isHeeded(FrameHeader header, EpochMessage message) {
        boolean isOurs = header.cluster().equals(identity.cluster());
        return switch (message) {
            case EpochMessage.Join join -> NodeAddress.parse(join.name() + "=" + join.address()) != null;
            case EpochMessage.Known known -> isOurs && NodeAddress.parse("any=" + known.address()) != null;
            case EpochMessage.NamesOnlyItself _ -> isOurs;
            case EpochMessage.Ask _, EpochMessage.Said _, EpochMessage.Decided _, EpochMessage.Rejected _ ->
                isOurs
                        && recoveries.admits(
                                header.sender().node(), header.sender().incarnation());
        };
    }
}
