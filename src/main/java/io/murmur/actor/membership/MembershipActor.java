package io.murmur.actor.membership;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.heartbeat.ClientEndpoints;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.bootstrap.heartbeat.OwnProgress;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.membership.HeartbeatRefused;
import io.murmur.cluster.membership.MemberStage;
import io.murmur.cluster.membership.MembershipInput;
import io.murmur.cluster.membership.MembershipLimits;
import io.murmur.cluster.membership.MembershipMachine;
import io.murmur.cluster.membership.MembershipNotice;
import io.murmur.cluster.membership.MembershipView;
import io.murmur.cluster.membership.OldCopyRestored;
import io.murmur.cluster.membership.PeerProgressTable;
import io.murmur.cluster.membership.TransportNotice;
import io.murmur.cluster.membership.WatchReport;
import io.murmur.cluster.ring.LinkTimes;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguards;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.ClusterEvent;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tracks the other members of the cluster by heartbeats, and by the events of Pekko Cluster. It has no persistent
/// state; a new actor learns everything again within a few heartbeats.
public final class MembershipActor extends AbstractMatchingBehavior<MembershipActor.Command> {

    /// Messages from the node.
    public sealed interface Command {

        /// A heartbeat arrived.
        ///
        /// @param senderWallMillis the wall clock in the header of its frame
        record HeartbeatReceived(Heartbeat heartbeat, long senderWallMillis) implements Command {}

        /// Frames from these nodes were accepted. One such command for each batch of frames is enough.
        record FramesReceived(List<NodeId> senders) implements Command {
            public FramesReceived {
                senders = List.copyOf(senders);
            }
        }

        /// A member's process with this boot number seems to have ended.
        record ProcessEnded(NodeId node, long boot) implements Command {}

        /// The cluster has a later epoch. If this node is not a member in it, the actor stops sending
        /// heartbeats.
        record EpochChanged(FormedCluster formed) implements Command {}

        /// The measured times of the links have changed.
        record LinksMeasured(LinkTimes times) implements Command {}

        /// This node has sent a request or a reply to a member.
        record TrafficSent(NodeId node) implements Command {}

        /// This node has begun an orderly shutdown.
        record Stopping() implements Command {}
    }

    /// Parameters of the membership protocol.
    ///
    /// @param self the identity of this process
    /// @param formed the node's cluster
    /// @param endpoints the addresses at which clients reach this node
    /// @param peerProgress the stored progress of the other nodes' data directories
    /// @param isCopy see [MembershipInput.Started]
    public record Parameters(
            Introduction self,
            FormedCluster formed,
            ClientEndpoints endpoints,
            PeerProgressTable peerProgress,
            MembershipLimits limits,
            boolean isCopy) {

        MembershipMachine machine() {
            return new MembershipMachine(
                    self, formed, endpoints, peerProgress, limits, PekkoDetector.factory(limits), Safeguards.ALL);
        }
    }

    /// Callbacks of the membership actor. They run on its thread, and must neither block nor throw.
    ///
    /// @param views receives each membership view, including the first
    /// @param reports receives the watched members and the suspicions
    /// @param transport receives instructions for joining the Pekko cluster
    /// @param refusals receives rejected heartbeats, to be logged
    /// @param peerProgress receives the progress of the other nodes' data directories, to be stored
    /// @param oldCopy receives the reason why this node must stop: its data directory is an old copy
    public record Listeners(
            Consumer<MembershipView> views,
            Consumer<WatchReport> reports,
            Consumer<TransportNotice> transport,
            Consumer<HeartbeatRefused> refusals,
            Consumer<PeerProgressTable> peerProgress,
            Consumer<OldCopyRestored> oldCopy) {}

    /// What this node tells the other members along with its heartbeats.
    ///
    /// @param messages the messages whose changes all members must learn promptly
    /// @param mayWatchFew whether all members can do without regular heartbeats from this node
    public record Announcements(List<Message> messages, boolean mayWatchFew) {}

    /// The dependencies of the actor.
    ///
    /// @param addresses the addresses of the members. A member without an address gets no heartbeats
    /// @param dataDirectory returns the current state of this node's data directory
    /// @param mayBeAlone returns whether an operator has allowed this node to decide without any other member
    /// @param vacancies returns the members whose data directories an operator has given up
    /// @param subscribe subscribes an actor to the events of Pekko Cluster
    public record Dependencies(
            Addresses addresses,
            AddressSender addressSender,
            Listeners listeners,
            Supplier<OwnProgress> dataDirectory,
            BooleanSupplier mayBeAlone,
            Supplier<List<NodeId>> vacancies,
            Supplier<Announcements> announcements,
            Consumer<ActorRef<ClusterEvent.ClusterDomainEvent>> subscribe,
            Supplier<Now> clock) {}

    private static final Logger LOG = LoggerFactory.getLogger(MembershipActor.class);

    private record TickDue() implements Command {}

    private record ClusterEventArrived(ClusterEvent.ClusterDomainEvent event) implements Command {}

    /// Sends the first heartbeats at once.
    public static Behavior<Command> create(Parameters parameters, Dependencies dependencies) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(
                    new TickDue(), Duration.ofMillis(parameters.limits().heartbeatMillis()));
            dependencies
                    .subscribe()
                    .accept(context.messageAdapter(ClusterEvent.ClusterDomainEvent.class, ClusterEventArrived::new));
            return new MembershipActor(context, parameters, dependencies)
                    .runMachine(new MembershipInput.Started(
                            dependencies.dataDirectory().get(), parameters.isCopy()));
        }));
    }

    private final Dependencies dependencies;
    private final Introduction self;
    private final PekkoEvents pekkoEvents;
    private final MembershipMachine machine;
    private Outputs<Void> outputs;
    private boolean hasLeft;
    private List<NodeId> vacant = List.of();
    private @Nullable Announcements announced;

    private MembershipActor(ActorContext<Command> context, Parameters parameters, Dependencies dependencies) {
        super(context);
        this.dependencies = dependencies;
        this.outputs = new ActorOutputs(parameters.formed(), dependencies);
        this.machine = parameters.machine();
        this.self = parameters.self();
        this.pekkoEvents = new PekkoEvents(self.boot());
    }

    @Override
    public Behavior<Command> onMessage(Command command) {
        return switch (command) {
            case Command.HeartbeatReceived(var heartbeat, var senderWallMillis) ->
                onHeartbeat(heartbeat, senderWallMillis);
            case Command.FramesReceived(var senders) -> runMachine(new MembershipInput.FramesHeard(senders));
            case Command.ProcessEnded(var node, var boot) -> runMachine(new MembershipInput.ProcessEnded(node, boot));
            case Command.EpochChanged(var formed) -> onEpochChanged(formed);
            case Command.TrafficSent(var node) -> runMachine(new MembershipInput.TrafficSent(node));
            case Command.Stopping() -> runMachine(new MembershipInput.StageChanged(self.boot(), MemberStage.LEAVING));
            case ClusterEventArrived(var event) -> onClusterEvent(event);
            case Command.LinksMeasured(var times) -> runMachine(new MembershipInput.LinksMeasured(times));
            case TickDue() -> tick();
        };
    }

    private Behavior<Command> tick() {
        Announcements current = dependencies.announcements().get();
        if (!current.equals(announced)) {
            announced = current;
            runMachine(new MembershipInput.AnnouncementsChanged(current.mayWatchFew()));
        }
        List<NodeId> vacancies = dependencies.vacancies().get();
        if (!vacancies.equals(vacant)) {
            vacant = vacancies;
            runMachine(new MembershipInput.VacanciesChanged(vacancies));
        }
        return runMachine(new MembershipInput.Ticked(
                dependencies.dataDirectory().get(), dependencies.mayBeAlone().getAsBoolean()));
    }

    private Behavior<Command> onClusterEvent(ClusterEvent.ClusterDomainEvent event) {
        pekkoEvents.translate(event).forEach(this::runMachine);
        return this;
    }

    private Behavior<Command> onHeartbeat(Heartbeat heartbeat, long senderWallMillis) {
        LOG.debug("Received a heartbeat from {}", heartbeat.self().name());
        return runMachine(new MembershipInput.HeartbeatHeard(heartbeat, senderWallMillis));
    }

    private Behavior<Command> onEpochChanged(FormedCluster formed) {
        hasLeft |= formed.nameOf(self.node()) == null;
        outputs = new ActorOutputs(formed, dependencies);
        return runMachine(new MembershipInput.EpochChanged(formed));
    }

    private Behavior<Command> runMachine(MembershipInput input) {
        if (!hasLeft) {
            machine.on(input, dependencies.clock().get(), outputs);
        }
        return this;
    }

    /// Executes the outputs of the membership: sends heartbeats to members with a known address, and calls listeners.
    private record ActorOutputs(FormedCluster formed, Dependencies dependencies) implements Outputs<Void> {

        @Override
        public void send(NodeId to, Message message, int timeoutMillis) {
            String name = formed.nameOf(to);
            if (name == null) {
                throw new InvariantViolation("membership greets members, not " + to);
            }
            String address = dependencies.addresses().find(name);
            if (address != null) {
                dependencies.addressSender().sendTo(address, message);
            }
        }

        @Override
        public void publish(Message event) {
            if (!(event instanceof MembershipNotice notice)) {
                throw new InvariantViolation("membership does not publish " + event);
            }
            Listeners listeners = dependencies.listeners();
            switch (notice) {
                case MembershipView view -> listeners.views().accept(view);
                case WatchReport report -> listeners.reports().accept(report);
                case TransportNotice transport -> listeners.transport().accept(transport);
                case HeartbeatRefused refused -> listeners.refusals().accept(refused);
                case PeerProgressTable peerProgress -> listeners.peerProgress().accept(peerProgress);
                case OldCopyRestored oldCopy -> listeners.oldCopy().accept(oldCopy);
            }
        }
    }
}
