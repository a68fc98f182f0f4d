package io.murmur.sim.selfrepair;

import io.murmur.actor.membership.PekkoDetector;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.heartbeat.ClientEndpoints;
import io.murmur.cluster.bootstrap.heartbeat.DataDirectoryStarts;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.bootstrap.heartbeat.OwnProgress;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.bootstrap.recovery.Recovery;
import io.murmur.cluster.membership.MemberView;
import io.murmur.cluster.membership.MembershipInput;
import io.murmur.cluster.membership.MembershipLimits;
import io.murmur.cluster.membership.MembershipMachine;
import io.murmur.cluster.membership.MembershipView;
import io.murmur.cluster.membership.PeerProgressTable;
import io.murmur.cluster.plan.Orders;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.cluster.plan.Steps;
import io.murmur.cluster.plan.Viewpoint;
import io.murmur.cluster.selfrepair.NodeHealth;
import io.murmur.cluster.selfrepair.SelfRepairPolicy;
import io.murmur.cluster.selfrepair.SelfRepairStatus;
import io.murmur.consensus.steward.EpochAgreement;
import io.murmur.consensus.steward.EpochMessage;
import io.murmur.consensus.steward.EpochStep;
import io.murmur.consensus.steward.Promise;
import io.murmur.consensus.steward.RepairProposer;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The process of a simulated member. It connects the state machines as `MembershipActor` and `EpochActor` do.
final class RepairProcess implements EpochStep, SelfRepairPolicy.Host {

    private static final long STORED_BYTES = 1L << 30;

    private final RepairCluster cluster;
    private final RepairNode node;
    private final Volume volume;
    private final MembershipMachine membership;
    private final RecordedOutputs<Void> outputs = new RecordedOutputs<>();
    private final EpochAgreement agreement;
    private final RepairProposer repairs;
    private final ModelReplicas replicas;
    private final Map<NodeId, Long> heartbeats = new TreeMap<>();
    private @Nullable MembershipView view;

    RepairProcess(RepairCluster cluster, RepairNode node, FormedCluster formed, SplittableRandom random) {
        this.cluster = cluster;
        this.node = node;
        this.volume = node.volume();
        var self = new Introduction(node.name(), volume.node, volume.incarnation, random.nextLong() | 1);
        this.membership = new MembershipMachine(
                self,
                formed,
                new ClientEndpoints(node.name(), 1, 2),
                PeerProgressTable.NONE,
                MembershipLimits.DEFAULT,
                PekkoDetector.factory(MembershipLimits.DEFAULT),
                cluster.safeguards());
        this.agreement = new EpochAgreement(self, formed, volume.promise, random, cluster.safeguards());
        this.repairs = new RepairProposer(
                new SelfRepairPolicy(self, formed, node.settings, this, cluster.safeguards()),
                agreement,
                cluster.safeguards());
        this.replicas = new ModelReplicas(cluster, node, volume, random);
        tell(new MembershipInput.Started(progress()));
        tell(new MembershipInput.TransportChanged(true));
        tell(new MembershipInput.AnnouncementsChanged(true));
    }

    private OwnProgress progress() {
        return new OwnProgress(DataDirectoryStarts.NONE, 0, !volume.isFilling);
    }

    private void tell(MembershipInput input) {
        membership.on(input, now(), outputs);
        for (Output<Void> output : outputs.drain()) {
            if (output instanceof Output.Send<Void>(var to, Heartbeat heartbeat, _)) {
                cluster.sendHeartbeat(node, Objects.requireNonNull(formed().nameOf(to)), heartbeat);
            } else if (output instanceof Output.Publish<Void>(MembershipView published)) {
                view = published;
            }
        }
    }

    private FormedCluster formed() {
        return agreement.formed();
    }

    private boolean isConfirmed() {
        return view != null && view.isConfirmed();
    }

    boolean isServing() {
        return isConfirmed() && !volume.isFilling;
    }

    boolean isProposing() {
        return agreement.isProposing();
    }

    SelfRepairStatus status() {
        return repairs.policy().status();
    }

    boolean write(int number, int partition) {
        return replicas.write(number, partition, formed());
    }

    void tick() {
        tell(new MembershipInput.Ticked(progress(), false));
        if (volume.isFilling && isConfirmed()) {
            replicas.refill(formed());
        }
        repairs.tick(isConfirmed(), this);
        agreement.tick(this);
        if (agreement.isProposing() || !isConfirmed()) {
            return;
        }
        FormedCluster last = formed();
        FormedCluster next = agreement.needsEpoch(recovery()) || Orders.lacksStewards(last, viewpoint())
                ? Orders.renewStewards(last, viewpoint())
                : Steps.hasWork(last) ? Steps.next(last, viewpoint(), volume.node, replicas.move(last)) : null;
        if (next != null) {
            agreement.propose(next, this);
        }
    }

    /// Proposes a change, unless it is refused or another proposal is under way.
    void order(BiFunction<FormedCluster, Viewpoint, FormedCluster> change) {
        if (isConfirmed() && !agreement.isProposing()) {
            try {
                agreement.propose(change.apply(formed(), viewpoint()), this);
            } catch (PlanRefused refused) {
                cluster.world().trace(String.valueOf(refused.getMessage()));
            }
        }
    }

    void hear(Heartbeat heartbeat, long senderWallMillis) {
        NodeId sender = heartbeat.self().node();
        heartbeats.merge(sender, 1L, Long::sum);
        cluster.checker().heard(volume.node, sender);
        tell(new MembershipInput.HeartbeatHeard(heartbeat, senderWallMillis));
        if (heartbeat.epoch() < formed().epoch()) {
            cluster.send(node, heartbeat.self().name(), new EpochMessage.Decided(formed()));
        }
    }

    void hear(NodeId from, EpochMessage message) {
        switch (message) {
            case EpochMessage.Ask ask when isConfirmed() -> agreement.onRequest(from, ask, this);
            case EpochMessage.Said said -> agreement.onReply(from, said, this);
            case EpochMessage.Decided(var decided) -> agreement.learn(from, decided, this);
            case EpochMessage.Inquire(var inquiry) -> repairs.onInquiry(from, inquiry, this);
            case EpochMessage.Report(var report) -> repairs.policy().onReport(from, report);
            case EpochMessage.Join join -> admit(from, join.name());
            case EpochMessage.Ask _, EpochMessage.Known _, EpochMessage.Rejected _, EpochMessage.NamesOnlyItself _ -> {}
        }
    }

    private void admit(NodeId applicant, String name) {
        if (applicant.equals(formed().idOf(name))) {
            cluster.send(node, name, new EpochMessage.Decided(formed()));
        } else if (repairs.policy().onJoinRequest(name, applicant, formed(), now()) == null) {
            order((last, viewpoint) ->
                    Orders.admit(last, viewpoint, new Orders.Applicant(name, applicant, name, false, false)));
        }
    }

    @Override
    public Now now() {
        return new Now(cluster.world().nanos(), cluster.world().wallMillis());
    }

    @Override
    public Recovery recovery() {
        return Recovery.none(formed().cluster());
    }

    @Override
    public void send(FormedCluster.Member to, EpochMessage message) {
        cluster.send(node, to.name(), message);
    }

    @Override
    public void store(Promise promise) {
        volume.promise = promise;
    }

    @Override
    public void adopt(FormedCluster decided, boolean isOwn) {
        cluster.checker().decided(decided);
        volume.formed = decided;
        if (decided.member(volume.node) == null) {
            node.restartWith(volume);
        } else {
            tell(new MembershipInput.EpochChanged(decided));
        }
    }

    private boolean isSeenAs(NodeId member, Predicate<MemberView> condition) {
        MemberView known = view == null ? null : view.member(member);
        return known != null && condition.test(known);
    }

    @Override
    public Viewpoint viewpoint() {
        return new Viewpoint(
                member -> isSeenAs(member, MemberView::isAvailable),
                _ -> false,
                cluster.addresses(),
                cluster.world().wallMillis());
    }

    @Override
    public boolean isSupported() {
        return cluster.isUpgraded;
    }

    @Override
    public boolean isRecovering() {
        return cluster.isRecovering;
    }

    @Override
    public boolean isReachable(NodeId member) {
        return isSeenAs(member, MemberView::reachable);
    }

    @Override
    public long heartbeatsFrom(NodeId member) {
        return heartbeats.getOrDefault(member, 0L);
    }

    @Override
    public NodeHealth health() {
        return new NodeHealth(
                isServing() && !volume.isCorrupt, STORED_BYTES, node.spareBytes, node.isDiskFull, node.weakNamespaces);
    }

    @Override
    public Set<Integer> largePartitions() {
        return cluster.largePartitions;
    }

    @Override
    public int frameBytesMax() {
        return cluster.frameBytesMax;
    }
}
