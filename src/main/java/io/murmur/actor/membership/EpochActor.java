package io.murmur.actor.membership;

import io.murmur.actor.NodeClock;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.recovery.Recovery;
import io.murmur.cluster.plan.Orders;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.cluster.plan.Steps;
import io.murmur.cluster.plan.Viewpoint;
import io.murmur.consensus.steward.EpochAgreement;
import io.murmur.consensus.steward.EpochMessage;
import io.murmur.consensus.steward.EpochStep;
import io.murmur.consensus.steward.Promise;
import io.murmur.consensus.steward.RepairProposer;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/// The actor that takes part in deciding epochs, which are the versions of the cluster's configuration. It also
/// proposes epochs: for an operator's change, for a node that wants to join, for the next step of a plan, for
/// self-repair, and to place leaders. A requested change is called an *order*. Orders are queued, and proposed one at a
/// time.
///
/// The actor writes to disk, so its dispatcher must allow blocking. If a write fails, the node must stop.
public final class EpochActor extends AbstractMatchingBehavior<EpochActor.Command> {

    private static final Duration TICK = Duration.ofMillis(50);
    private static final Duration QUIET_TICK = Duration.ofSeconds(1);
    private static final long ORDER_TIMEOUT_MILLIS = 5_000;
    private static final int ORDERS_MAX = 64;

    /// The interval between two checks for a plan step that this node could propose.
    private static final long STEP_CHECK_MILLIS = 200;

    /// The minimum time between two steps while [Steps#shouldDelayProposal] is true. Each epoch makes every member
    /// sync its disk and check all partitions, so one epoch should contain many moves.
    private static final long STEP_BATCHING_MILLIS = 3_000;

    public sealed interface Command {

        /// A message from a node. The sender is not a member if it asks to join.
        record MessageReceived(NodeId from, EpochMessage message) implements Command {}

        /// Proposes the epoch that `change` computes from the latest epoch. The actor retries if another
        /// proposal wins.
        ///
        /// @param decided completed with the new epoch, or with [PlanRefused]
        record Order(
                BiFunction<FormedCluster, Viewpoint, FormedCluster> change, CompletableFuture<FormedCluster> decided)
                implements Command {}
    }

    /// The services that the actor needs from its node. They are called on the actor's thread.
    public interface Host {

        Recovery recovery();

        Viewpoint viewpoint();

        Steps.NodeProgress progress();

        /// Returns the epoch that would follow `formed` with a better placement of leaders, or null if there is none.
        @Nullable
        FormedCluster betterPlacement(FormedCluster formed, Now now);

        /// Returns whether another member has confirmed this process. Until then, the process may be running on
        /// an old copy of the data directory.
        boolean isConfirmed();

        /// Returns why this node cannot propose at the moment, as a phrase for an error message, or null if it
        /// can propose.
        @Nullable
        String obstacle();

        boolean isJoinToken(String token);

        /// Returns whether a node that asks to join supports all features that the cluster uses.
        boolean hasAllFeatures(NodeId applicant);

        /// Returns the address of a node, or null if it is unknown.
        @Nullable
        String addressOf(String name);

        void send(String address, EpochMessage message);

        /// Returns the message that tells another node this node's epoch and address.
        EpochMessage.Known known();

        /// Sends the messages that protect a founder in case it loses its disk. Called at least once a second.
        void guardFounder();

        /// Returns the same epoch with the addresses at which this node currently reaches the members.
        FormedCluster withAddressesInUse(FormedCluster formed);

        void store(Promise promise);

        /// Stores an epoch, and then applies it.
        void adopt(FormedCluster formed);
    }

    private record TickDue() implements Command {}

    private record PendingOrder(Command.Order order, long deadlineNanos) {}

    private final ActorContext<Command> context;
    private final TimerScheduler<Command> timers;
    private final NodeId self;
    private final EpochAgreement agreement;
    private final RepairProposer repairs;
    private final Host host;
    private final EpochStep effects = new Effects();
    private final ArrayDeque<PendingOrder> orders = new ArrayDeque<>();

    /// Whether the current proposal was made for the first entry of `orders`.
    private boolean isProposingOrder;

    private long proposedEpoch;
    private long nextStepCheckNanos = NodeClock.SYSTEM.now().nanos();
    private long batchingEndNanos = nextStepCheckNanos;
    private boolean ticksSlowly;

    public static Behavior<Command> create(NodeId self, EpochAgreement agreement, RepairProposer repairs, Host host) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startSingleTimer(new TickDue(), TICK);
            return new EpochActor(context, timers, self, agreement, repairs, host);
        }));
    }

    private EpochActor(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            NodeId self,
            EpochAgreement agreement,
            RepairProposer repairs,
            Host host) {
        super(context);
        this.context = context;
        this.timers = timers;
        this.self = self;
        this.agreement = agreement;
        this.repairs = repairs;
        this.host = host;
    }

    @Override
    public Behavior<Command> onMessage(Command command) {
        switch (command) {
            case Command.MessageReceived(var from, var message) -> onEpochMessage(from, message);
            case Command.Order order -> enqueue(order);
            case TickDue _ -> tick();
        }
        proposeOrder();
        // Set the timer again after each tick, and also when work arrives during a slow interval.
        if (command instanceof TickDue || (ticksSlowly && isBusy())) {
            ticksSlowly = !isBusy();
            timers.startSingleTimer(new TickDue(), ticksSlowly ? QUIET_TICK : TICK);
        }
        return this;
    }

    private boolean isBusy() {
        return agreement.isProposing() || Steps.hasWork(agreement.formed());
    }

    private boolean isMember() {
        return agreement.formed().nameOf(self) != null;
    }

    private void onEpochMessage(NodeId from, EpochMessage message) {
        switch (message) {
            case EpochMessage.Ask ask -> {
                // An unconfirmed process may run on an old copy of the disk that lacks promises, so it must not vote.
                if (host.isConfirmed()) {
                    agreement.onRequest(from, ask, effects);
                }
            }
            case EpochMessage.Said reply -> agreement.onReply(from, reply, effects);
            case EpochMessage.Decided(var formed) -> {
                if (isMember()) {
                    agreement.learn(from, formed, effects);
                }
            }
            case EpochMessage.Known(var epoch, var address, _) -> {
                FormedCluster formed = agreement.formed();
                // Send the epoch to a node that is behind. A node that is ahead gets this node's number, and replies
                // with its epoch.
                if (epoch < formed.epoch()) {
                    host.send(address, new EpochMessage.Decided(formed));
                } else if (epoch > formed.epoch() && isMember()) {
                    host.send(address, host.known());
                }
            }
            case EpochMessage.Join join -> admit(from, join);
            case EpochMessage.Inquire(var inquiry) -> repairs.onInquiry(from, inquiry, effects);
            case EpochMessage.Report(var report) -> repairs.policy().onReport(from, report);
            case EpochMessage.Rejected _, EpochMessage.NamesOnlyItself _ -> {}
        }
    }

    private void admit(NodeId node, EpochMessage.Join join) {
        if (node.equals(agreement.formed().idOf(join.name()))) {
            // The node is already a member, and has only missed the epoch that admitted it.
            host.send(join.address(), new EpochMessage.Decided(agreement.formed()));
        } else if (!host.hasAllFeatures(node)) {
            host.send(
                    join.address(),
                    new EpochMessage.Rejected(
                            join.name() + " runs a version that lacks features which the cluster uses; upgrade it"));
        } else if (!isLeftToSelfRepair(node, join) && orders.isEmpty() && isMember()) {
            // The applicant keeps retrying, so its request does not have to be queued while another order is pending.
            var applicant = new Orders.Applicant(
                    join.name(), node, join.address(), host.isJoinToken(join.token()), join.atOnce());
            CompletableFuture<FormedCluster> decided = new CompletableFuture<>();
            var _ = decided.whenComplete((_, refusal) -> {
                if (refusal != null && !node.equals(agreement.formed().idOf(join.name()))) {
                    host.send(join.address(), new EpochMessage.Rejected(String.valueOf(refusal.getMessage())));
                }
            });
            enqueue(new Command.Order(
                    (lastEpoch, viewpoint) -> Orders.admit(lastEpoch, viewpoint, applicant), decided));
        }
    }

    /// Tells self-repair of a node that has the name and the address of a member. Returns whether self-repair deals
    /// with the node, which is then told why it waits.
    private boolean isLeftToSelfRepair(NodeId node, EpochMessage.Join join) {
        String reason = join.address().equalsIgnoreCase(host.addressOf(join.name()))
                ? repairs.policy().onJoinRequest(join.name(), node, agreement.formed(), effects.now())
                : null;
        if (reason != null) {
            host.send(join.address(), new EpochMessage.Rejected(reason));
        }
        return reason != null;
    }

    private void enqueue(Command.Order order) {
        String obstacle = orders.size() < ORDERS_MAX ? host.obstacle() : "too many changes are pending on this node";
        if (obstacle == null) {
            orders.add(new PendingOrder(order, effects.now().nanosAfterMillis(ORDER_TIMEOUT_MILLIS)));
        } else {
            order.decided().completeExceptionally(new PlanRefused(obstacle));
        }
    }

    private void proposeOrder() {
        while (!agreement.isProposing() && !orders.isEmpty()) {
            try {
                FormedCluster proposal = orders.getFirst().order().change().apply(baseEpoch(), host.viewpoint());
                isProposingOrder = true;
                proposedEpoch = proposal.epoch();
                agreement.propose(proposal, effects);
            } catch (PlanRefused refusal) {
                isProposingOrder = false;
                orders.removeFirst().order().decided().completeExceptionally(refusal);
            }
        }
    }

    /// Returns the epoch from which the next one is computed. The result contains the current addresses in the two
    /// cases in which nodes may have moved: after a recovery, which may follow a restore on other machines, and
    /// while a node is the only member.
    private FormedCluster baseEpoch() {
        FormedCluster lastEpoch = agreement.formed();
        return isRecovering() || lastEpoch.members().size() == 1 ? host.withAddressesInUse(lastEpoch) : lastEpoch;
    }

    private boolean isRecovering() {
        return host.recovery().number() > agreement.formed().stewards().recovery();
    }

    private void tick() {
        while (!orders.isEmpty() && effects.now().hasReached(orders.getFirst().deadlineNanos())) {
            failAfterTimeout(orders.removeFirst().order());
        }
        if (isMember()) {
            repairs.tick(orders.isEmpty() && host.obstacle() == null, effects);
        }
        agreement.tick(effects);
        host.guardFounder();
        if (!agreement.isProposing() && orders.isEmpty() && isMember() && host.obstacle() == null) {
            proposeStep();
        }
    }

    private void failAfterTimeout(Command.Order order) {
        FormedCluster formed = agreement.formed();
        String stewards = formed.stewards().nodes().stream().map(formed::nameOf).collect(Collectors.joining(", "));
        order.decided()
                .completeExceptionally(new PlanRefused("no majority of the stewards (" + stewards
                        + ") has answered. Start them, and check with murmur plan whether the change was"
                        + " applied. If they are permanently lost, murmur recover chooses new stewards"));
        if (isProposingOrder) {
            isProposingOrder = false;
            agreement.withdraw();
        }
    }

    private void proposeStep() {
        Now now = effects.now();
        if (now.hasReached(nextStepCheckNanos)) {
            nextStepCheckNanos = now.nanosAfterMillis(STEP_CHECK_MILLIS);
            FormedCluster lastEpoch = baseEpoch();
            FormedCluster proposal =
                    agreement.needsEpoch(host.recovery()) || Orders.lacksStewards(lastEpoch, host.viewpoint())
                            ? Orders.renewStewards(lastEpoch, host.viewpoint())
                            : nextStep(lastEpoch, now);
            // The first epoch after a recovery must choose new stewards, which a placement does not do.
            if (proposal == null && !isRecovering()) {
                proposal = host.betterPlacement(agreement.formed(), now);
            }
            if (proposal != null) {
                isProposingOrder = false;
                agreement.propose(proposal, effects);
            }
        }
    }

    private @Nullable FormedCluster nextStep(FormedCluster lastEpoch, Now now) {
        if (!Steps.hasWork(lastEpoch)) {
            return null;
        }
        Steps.NodeProgress progress = host.progress();
        if (!now.hasReached(batchingEndNanos) && Steps.shouldDelayProposal(lastEpoch, self, progress.done())) {
            return null;
        }
        FormedCluster proposal = Steps.next(lastEpoch, host.viewpoint(), self, progress);
        batchingEndNanos = proposal == null ? batchingEndNanos : now.nanosAfterMillis(STEP_BATCHING_MILLIS);
        return proposal;
    }

    private final class Effects implements EpochStep {

        @Override
        public Now now() {
            return NodeClock.SYSTEM.now();
        }

        @Override
        public Recovery recovery() {
            return host.recovery();
        }

        @Override
        public void send(FormedCluster.Member to, EpochMessage message) {
            // Only a node that has just been admitted is not in the address book yet.
            String address = Objects.requireNonNullElse(
                    host.addressOf(to.name()), agreement.formed().member(to.node()) == null ? to.address() : "");
            if (to.node().equals(self)) {
                context.getSelf().tell(new Command.MessageReceived(self, message));
            } else if (!address.isEmpty()) {
                host.send(address, message);
            }
        }

        @Override
        public void store(Promise promise) {
            host.store(promise);
        }

        @Override
        public void adopt(FormedCluster formed, boolean isOwn) {
            host.adopt(formed);
            if (isOwn && isProposingOrder) {
                orders.removeFirst().order().decided().complete(formed);
            } else if (isProposingOrder && formed.epoch() > proposedEpoch) {
                // This node missed an epoch, which may have been its own proposal. Fail the order, because it must
                // not be applied twice.
                orders.removeFirst()
                        .order()
                        .decided()
                        .completeExceptionally(new PlanRefused(
                                "other changes were made at the same time; check with murmur plan whether this"
                                        + " change was applied"));
            }
            isProposingOrder = false;
        }
    }
}
