package io.murmur.sim.epochs;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.bootstrap.recovery.Recovery;
import io.murmur.cluster.plan.Orders;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.cluster.plan.Steps;
import io.murmur.cluster.plan.Viewpoint;
import io.murmur.consensus.steward.EpochAgreement;
import io.murmur.consensus.steward.EpochMessage;
import io.murmur.consensus.steward.EpochStep;
import io.murmur.consensus.steward.Promise;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.dialogue.Quorums;
import io.murmur.sim.World;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Handles epochs for one simulated node. It replaces [io.murmur.actor.membership.EpochActor] and that actor's files.
public final class SimSteward implements EpochStep {

    private static final long TICK_NANOS = 50 * World.MILLI;

    /// The node around the steward.
    public interface Shell {

        /// Returns whether the process is running and not paused.
        boolean isRunning();

        boolean isReachable(NodeId node);

        Steps.NodeProgress facts();

        /// Switches to an epoch in which this node is a member.
        void follow(FormedCluster formed);

        /// Ends the process permanently, because the node has been removed from the cluster.
        void depart();
    }

    private record Files(FormedCluster formed, Promise promise) {}

    private final SimEpochs epochs;
    private final NodeId self;
    private final Shell shell;
    private final SplittableRandom random;
    private final ArrayDeque<BiFunction<FormedCluster, Viewpoint, FormedCluster>> orders = new ArrayDeque<>();

    /// The members that have confirmed, since this process started, that they know no later epoch.
    private final Set<NodeId> confirming = new TreeSet<>();

    private final Files first;
    private Files files;
    private Files backup;
    private long incarnation = 1;
    private long process;
    private boolean proposesOrder;
    private @Nullable EpochAgreement agreement;

    SimSteward(SimEpochs epochs, NodeId self, Shell shell) {
        this.epochs = epochs;
        this.self = self;
        this.shell = shell;
        this.random = epochs.world().stream();
        this.first = new Files(epochs.latest(), Promise.none(incarnation));
        this.files = first;
        this.backup = first;
    }

    /// Returns the latest epoch on this node's disk.
    public FormedCluster formed() {
        return files.formed();
    }

    public boolean isMember() {
        return formed().member(self) != null;
    }

    /// Returns whether a majority of members has confirmed that the epoch on this node's disk is current.
    public boolean knowsEpoch() {
        return confirming.size() + 1 >= Quorums.majorityOf(formed().members().size());
    }

    /// Starts a process. The previous process has ended.
    public void start() {
        orders.clear();
        confirming.clear();
        proposesOrder = false;
        agreement = new EpochAgreement(
                new Introduction("", self, incarnation, random.nextLong()),
                files.formed(),
                files.promise(),
                random,
                epochs.safeguards());
        tickAgain(++process);
    }

    public void takeBackup() {
        backup = files;
    }

    /// Resets the files to the backup, or to their state when the cluster was formed.
    public void loseFiles(boolean hasBackup) {
        files = hasBackup ? backup : first;
        incarnation++;
    }

    boolean isBusy() {
        return isMember()
                && (agreement().isProposing()
                        || !orders.isEmpty()
                        || formed().epoch() < epochs.latest().epoch());
    }

    long process() {
        return process;
    }

    Shell shell() {
        return shell;
    }

    private EpochAgreement agreement() {
        return Objects.requireNonNull(agreement);
    }

    private void tickAgain(long started) {
        epochs.world().after(TICK_NANOS / 2 + random.nextLong(TICK_NANOS), () -> {
            if (started == process && isMember()) {
                if (shell.isRunning()) {
                    tick();
                }
                tickAgain(started);
            }
        });
    }

    private void tick() {
        FormedCluster last = formed();
        if (random.nextInt(knowsEpoch() ? 8 : 2) == 0) {
            last.members().stream().filter(one -> !one.node().equals(self)).forEach(one -> send(one, known()));
        }
        agreement().tick(this);
        proposeOrder();
        if (agreement().isProposing() || confirming.isEmpty()) {
            return;
        }
        FormedCluster next = agreement().needsEpoch(recovery())
                ? Orders.renewStewards(last, viewpoint())
                : Steps.hasWork(last) ? Steps.next(last, viewpoint(), self, shell.facts()) : null;
        if (next != null) {
            agreement().propose(next, this);
        }
    }

    private EpochMessage known() {
        return new EpochMessage.Known(formed().epoch(), "", 0);
    }

    Viewpoint viewpoint() {
        return new Viewpoint(
                node -> node.equals(self) || shell.isReachable(node),
                _ -> false,
                Map.of(),
                epochs.world().wallMillis());
    }

    void order(BiFunction<FormedCluster, Viewpoint, FormedCluster> change) {
        orders.add(change);
        proposeOrder();
    }

    private void proposeOrder() {
        while (!agreement().isProposing() && !orders.isEmpty() && !confirming.isEmpty() && isMember()) {
            try {
                FormedCluster next = orders.getFirst().apply(formed(), viewpoint());
                proposesOrder = true;
                agreement().propose(next, this);
            } catch (PlanRefused refused) {
                orders.removeFirst();
            }
        }
    }

    void hear(NodeId from, EpochMessage message) {
        switch (message) {
            case EpochMessage.Ask ask when !confirming.isEmpty() -> agreement().onRequest(from, ask, this);
            case EpochMessage.Said said -> agreement().onReply(from, said, this);
            case EpochMessage.Decided(var decided) -> agreement().learn(from, decided, this);
            case EpochMessage.Known(var epoch, _, _)
            when epoch > formed().epoch() -> epochs.send(self, from, known());
            case EpochMessage.Known(var epoch, _, _) -> {
                if (epoch < formed().epoch()) {
                    epochs.send(self, from, new EpochMessage.Decided(formed()));
                }
                if (formed().member(from) != null) {
                    confirming.add(from);
                }
            }
            case EpochMessage.Ask _,
                    EpochMessage.Join _,
                    EpochMessage.Rejected _,
                    EpochMessage.NamesOnlyItself _,
                    EpochMessage.Inquire _,
                    EpochMessage.Report _ -> {}
        }
        proposeOrder();
    }

    @Override
    public Now now() {
        return new Now(epochs.world().nanos(), epochs.world().wallMillis());
    }

    @Override
    public Recovery recovery() {
        return Recovery.none(formed().cluster());
    }

    @Override
    public void send(FormedCluster.Member to, EpochMessage message) {
        epochs.send(self, to.node(), message);
    }

    @Override
    public void store(Promise promise) {
        files = new Files(files.formed(), promise);
    }

    @Override
    public void adopt(FormedCluster decided, boolean isOwn) {
        epochs.decided(decided);
        files = new Files(decided, files.promise());
        if (isOwn && proposesOrder) {
            orders.removeFirst();
        }
        proposesOrder = false;
        if (isMember()) {
            shell.follow(decided);
        } else {
            shell.depart();
        }
    }
}
