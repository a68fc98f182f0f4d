package io.murmur.membership.epochs;

import io.murmur.actor.membership.BootstrapFile;
import io.murmur.actor.membership.EpochActor;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.bootstrap.Founders;
import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.durable.BootstrapRecord;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.RepairRecord;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.bootstrap.recovery.Recovery;
import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.plan.PlacementPolicy;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.cluster.plan.PreferredLeaders;
import io.murmur.cluster.plan.Steps;
import io.murmur.cluster.plan.Viewpoint;
import io.murmur.cluster.ring.LinkTimes;
import io.murmur.cluster.selfrepair.NodeHealth;
import io.murmur.cluster.selfrepair.SelfRepairPolicy;
import io.murmur.cluster.selfrepair.SelfRepairStatus;
import io.murmur.cluster.selfrepair.SoleCopies;
import io.murmur.config.BadSettings;
import io.murmur.config.settings.NodeAddress;
import io.murmur.config.settings.NodeSettings;
import io.murmur.consensus.steward.EpochAgreement;
import io.murmur.consensus.steward.EpochFormat;
import io.murmur.consensus.steward.EpochMessage;
import io.murmur.consensus.steward.Promise;
import io.murmur.consensus.steward.RepairProposer;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguards;
import io.murmur.membership.peers.AddressBook;
import io.murmur.membership.peers.FeatureTracker;
import io.murmur.membership.recovery.RecoveryState;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.DurableFile;
import io.murmur.watch.NodeGuardian;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Connects the [EpochActor] to the disk and to the rest of its node. The actor takes part in deciding epochs, the
/// numbered versions of the cluster's members, partition map and namespaces. This class stores each decided epoch and
/// then has the node apply it. Thread-safe.
public final class EpochHost implements EpochActor.Host {

    /// The name of the file that holds this node's Paxos promise as a steward.
    private static final String PROMISE_FILE = "promise";

    private static final Logger LOG = LoggerFactory.getLogger(EpochHost.class);
    private static final long SIZE_REFRESH_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long FOUNDER_GUARD_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /// The part of the node that serves data, as this class sees it.
    public interface Member {

        /// Returns whether another member has confirmed that no other process runs as this node.
        boolean isConfirmed();

        /// Returns whether a member is reachable and its replicas serve requests.
        boolean isServing(NodeId node);

        /// Returns whether this node and the given member can reach each other.
        boolean isReachable(NodeId node);

        /// Returns the measured round trips between all members.
        LinkTimes linkTimes();

        /// Returns this node's progress in the running plan.
        Steps.NodeProgress facts();

        /// Returns the approximate number of bytes that this node stores.
        long storedBytes();

        /// Returns the state of this node's data and disk.
        NodeHealth health();

        /// Returns the partitions that hold all keys of a namespace.
        Set<Integer> largePartitions();

        /// Returns whether the node restarts instead of applying an epoch that has already been stored on disk.
        boolean restartsFor(FormedCluster formed) throws IOException;

        /// Applies an epoch that has already been stored on disk.
        void applyEpoch(FormedCluster formed) throws IOException, BadSettings;
    }

    private final NodeSettings settings;
    private final DataDirectory data;
    private final EpochMessenger messenger;
    private final AddressBook addresses;
    private final RecoveryState recoveries;
    private final FeatureTracker features;
    private final Member member;
    private final MoveRate moveRate = new MoveRate();
    private final CopyRate copyRate = new CopyRate();
    private final PlacementPolicy placement;
    private volatile FormedCluster formed;
    private volatile @Nullable ActorRef<EpochActor.Command> actor;
    private volatile @Nullable SelfRepairPolicy repairPolicy;
    private long lastGuardNanos = System.nanoTime() - FOUNDER_GUARD_INTERVAL_NANOS;
    private long measuredBytes;
    private long lastMeasuredNanos = System.nanoTime() - SIZE_REFRESH_NANOS;

    public EpochHost(
            NodeSettings settings,
            DataDirectory data,
            FormedCluster formed,
            EpochMessenger messenger,
            AddressBook addresses,
            RecoveryState recoveries,
            FeatureTracker features,
            Member member) {
        this.settings = settings;
        this.data = data;
        this.formed = formed;
        this.messenger = messenger;
        this.addresses = addresses;
        this.recoveries = recoveries;
        this.features = features;
        this.member = member;
        this.placement = new PlacementPolicy(data.identity().node(), settings.placement());
    }

    /// Reads this node's Paxos promise. If there is no readable promise, writes an empty one. Must be called before
    /// the rebuild of a data directory that has lost data can end.
    public Promise readPromise() throws IOException {
        DurableFile file = data.file(PROMISE_FILE);
        // Incarnation 0 marks a steward that may have forgotten an earlier promise.
        long incarnation = data.isRebuilding() ? 0 : data.identity().incarnation();
        try {
            byte[] stored = file.read();
            if (stored != null) {
                return renamed(
                        EpochFormat.decodePromise(stored),
                        data.consensusIncarnation(),
                        data.identity().incarnation());
            }
        } catch (DurableFile.CorruptFile | MalformedBytes corrupt) {
            LOG.warn(
                    "{} cannot be read, so the other stewards decide the next epoch alone: {}",
                    file.path(),
                    corrupt.getMessage());
            incarnation = 0;
        }
        Promise emptyPromise = Promise.none(incarnation);
        file.write(encode(emptyPromise));
        return emptyPromise;
    }

    /// The file names the incarnation for consensus, so that a promise outlives `murmur rebuild-region`.
    private byte[] encode(Promise promise) {
        return EpochFormat.encode(renamed(promise, data.identity().incarnation(), data.consensusIncarnation()));
    }

    private static Promise renamed(Promise promise, long from, long to) {
        return promise.incarnation() == from ? new Promise(to, promise.epoch(), promise.acceptor()) : promise;
    }

    /// Starts the actor that takes part in deciding epochs.
    public void start(ActorRef<NodeGuardian.Command> guardian, Introduction self, Promise promise) {
        var agreement = new EpochAgreement(self, formed, promise, new SecureRandom(), Safeguards.ALL);
        var policy = new SelfRepairPolicy(self, formed, settings.selfRepair(), new RepairHost(), Safeguards.ALL);
        repairPolicy = policy;
        var repairs = new RepairProposer(policy, agreement, Safeguards.ALL);
        ActorRef<EpochActor.Command> epochActor = NodeGuardian.start(
                guardian,
                EpochActor.create(self.node(), agreement, repairs, this),
                "epochs",
                DispatcherSelector.blocking());
        actor = epochActor;
        messenger.open(epochActor);
        PreferredLeaders.warningsOf(formed).forEach(warning -> LOG.warn("A preferred leader is unknown: {}", warning));
    }

    boolean isStarted() {
        return actor != null;
    }

    /// Returns the latest epoch that is stored on disk.
    public FormedCluster formed() {
        return formed;
    }

    /// Returns what self-repair is doing, as this node sees it.
    public SelfRepairStatus selfRepair() {
        SelfRepairPolicy policy = repairPolicy;
        if (policy != null) {
            return policy.status();
        }
        RepairRecord repairs = formed.planning().repairs();
        return settings.selfRepair().isEnabled() ? SelfRepairStatus.idle(repairs) : SelfRepairStatus.off(repairs);
    }

    /// Proposes the epoch that `change` computes. The result completes with the decided epoch, or fails with
    /// [PlanRefused] if the change is not possible.
    CompletableFuture<FormedCluster> propose(BiFunction<FormedCluster, Viewpoint, FormedCluster> change) {
        CompletableFuture<FormedCluster> decided = new CompletableFuture<>();
        Objects.requireNonNull(actor).tell(new EpochActor.Command.Order(change, decided));
        return decided;
    }

    @Override
    public Recovery recovery() {
        return Objects.requireNonNullElseGet(recoveries.known(), () -> Recovery.none(formed.cluster()));
    }

    @Override
    public Viewpoint viewpoint() {
        Recovery recovery = recovery();
        // A recovery does not name nodes that were admitted after it. Such a node counts as vacant only while it is
        // unreachable.
        return new Viewpoint(
                member::isServing,
                node -> recovery.isVacant(node) && !member.isReachable(node),
                settings.cluster().targets(),
                System.currentTimeMillis());
    }

    @Override
    public Steps.NodeProgress progress() {
        return member.facts();
    }

    @Override
    public @Nullable FormedCluster betterPlacement(FormedCluster lastEpoch, Now now) {
        return features.has(Feature.LEADER_PLACEMENT)
                ? placement.check(lastEpoch, member.linkTimes(), member::isServing, now)
                : null;
    }

    @Override
    public boolean isConfirmed() {
        return member.isConfirmed();
    }

    @Override
    public @Nullable String obstacle() {
        if (!isMember()) {
            return settings.place().name() + " is no longer a member of the cluster; ask another node";
        } else if (!member.isConfirmed()) {
            return settings.place().name() + " has not reached any other member";
        }
        return features.has(Feature.EPOCHS)
                ? null
                : "not all members run a version that supports cluster changes; upgrade all of them first";
    }

    CommonFeatures features() {
        return features;
    }

    boolean isMember() {
        return formed.nameOf(data.identity().node()) != null;
    }

    /// Returns the token that a new node must present to be admitted by this node.
    String joinToken() {
        String configured = settings.cluster().joinToken();
        return configured.isEmpty() ? formed.cluster().toString() : configured;
    }

    @Override
    public boolean hasAllFeatures(NodeId applicant) {
        return features.admits(applicant);
    }

    @Override
    public boolean isJoinToken(String token) {
        return MessageDigest.isEqual(
                token.getBytes(StandardCharsets.UTF_8), joinToken().getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public @Nullable String addressOf(String name) {
        return addresses.current().addressOf(name).map(NodeAddress::target).orElse(null);
    }

    @Override
    public void send(String address, EpochMessage message) {
        messenger.send(address, message);
    }

    @Override
    public EpochMessage.Known known() {
        return new EpochMessage.Known(formed.epoch(), settings.place().address().target(), cachedStoredBytes());
    }

    @Override
    public void guardFounder() {
        if (System.nanoTime() - lastGuardNanos < FOUNDER_GUARD_INTERVAL_NANOS || !isMember()) {
            return;
        }
        lastGuardNanos = System.nanoTime();
        // A founder that starts with an empty data directory could form a second cluster. So this node keeps
        // announcing its own cluster at the address of a lost founder.
        String lostFounderAddress = Founders.addressOfLostFounder(formed);
        if (lostFounderAddress != null && !addresses.isRelocated()) {
            messenger.sendToFormerMember(lostFounderAddress, known());
        }
        // This node's configuration lists only itself. Report that to the others, so that they can warn the operator.
        if (wouldFormAlone()) {
            addresses.current().addresses().stream()
                    .filter(other -> !other.equals(settings.place().address()))
                    .forEach(other -> messenger.send(other.target(), new EpochMessage.NamesOnlyItself()));
        }
    }

    private boolean wouldFormAlone() {
        return Founders.wouldFormAlone(
                settings.cluster().terms(), settings.place().name(), formed);
    }

    /// Returns advice on what operators should change in the configuration files of the members.
    List<String> warnings() {
        FormedCluster known = formed;
        return membersThatWouldFormAlone().stream()
                .map(candidate -> Founders.configurationAdvice(candidate.name(), known))
                .toList();
    }

    /// Returns the members whose configuration names no other member, as far as they have reported it.
    public List<FormedCluster.Member> membersThatWouldFormAlone() {
        FormedCluster known = formed;
        return known.members().stream()
                .filter(candidate -> candidate.node().equals(data.identity().node())
                        ? wouldFormAlone()
                        : messenger.namesOnlyItself(candidate.node()))
                .toList();
    }

    /// Returns a warning for each namespace that keeps self-repair from acting, in an epoch or after its plan.
    List<String> selfRepairWarningsOf(FormedCluster epoch) {
        return settings.selfRepair().isEnabled()
                ? SoleCopies.warningsOf(Objects.requireNonNullElse(epoch.nextRules(), epoch.rules()))
                : List.of();
    }

    @Override
    public FormedCluster withAddressesInUse(FormedCluster epoch) {
        return addresses.withAddressesInUse(epoch);
    }

    /// Returns the message that accompanies each heartbeat.
    public Message heartbeatAttachment() {
        return EpochMessenger.frameOf(known());
    }

    private synchronized long cachedStoredBytes() {
        if (System.nanoTime() - lastMeasuredNanos >= SIZE_REFRESH_NANOS) {
            lastMeasuredNanos = System.nanoTime();
            measuredBytes = member.storedBytes();
        }
        return measuredBytes;
    }

    /// Returns the approximate number of bytes that a member stores, or 0 if it has not reported them.
    long storedBytesOf(NodeId node) {
        return node.equals(data.identity().node()) ? cachedStoredBytes() : messenger.storedBytes(node);
    }

    /// Returns the approximate size of one replica of a partition, based on the sizes that the members report.
    long replicaBytes() {
        long bytes = 0;
        long replicas = 0;
        for (NodeId node : formed.nodes()) {
            long stored = storedBytesOf(node);
            // A node that has not reported its size is left out of the average.
            int replicaCount =
                    stored == 0 ? 0 : formed.partitionMap().partitionsOf(node).size();
            bytes += replicaCount == 0 ? 0 : stored;
            replicas += replicaCount;
        }
        return bytes / Math.max(1, replicas);
    }

    /// Records the sizes of the members while a plan runs. Must be called about once per second.
    public void measureCopies() {
        FormedCluster known = formed;
        Map<NodeId, Long> sizes = new TreeMap<>();
        if (known.planning().plan() != null) {
            known.nodes().forEach(node -> sizes.put(node, storedBytesOf(node)));
        }
        copyRate.record(sizes, System.nanoTime());
    }

    CopyRate copyRate() {
        return copyRate;
    }

    MoveRate moveRate() {
        return moveRate;
    }

    boolean isReachable(NodeId node) {
        return member.isReachable(node);
    }

    boolean isServing(NodeId node) {
        return member.isServing(node);
    }

    /// Returns whether a process runs under the name of a member. This includes an empty node that has yet to take
    /// that member's place.
    public boolean isRunning(FormedCluster.Member candidate) {
        return member.isReachable(candidate.node())
                || (recovery().isVacant(candidate.node()) && messenger.hasAskedToJoinRecently(candidate.name()));
    }

    @Override
    public void store(Promise promise) {
        try {
            data.file(PROMISE_FILE).write(encode(promise));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Override
    public void adopt(FormedCluster next) {
        FormedCluster previous = formed;
        try {
            // Persist the epoch before the node acts on it.
            new BootstrapFile(data.file(BootstrapFile.NAME))
                    .write(new BootstrapRecord(
                            settings.place().name(), data.identity().node(), new BootstrapPhase.Member(next)));
            if (member.restartsFor(next)) {
                return;
            }
            member.applyEpoch(next);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (BadSettings badSettings) {
            throw new IllegalStateException(String.join("; ", badSettings.problems()), badSettings);
        }
        formed = next;
        moveRate.update(next, replicaBytes(), System.nanoTime());
        EpochLog.logChanges(previous, next);
    }

    /// This node, as self-repair sees it.
    private final class RepairHost implements SelfRepairPolicy.Host {

        @Override
        public Viewpoint viewpoint() {
            return EpochHost.this.viewpoint();
        }

        @Override
        public boolean isSupported() {
            return features.has(Feature.SELF_REPAIR);
        }

        @Override
        public boolean isRecovering() {
            return recovery().number() > formed.stewards().recovery();
        }

        @Override
        public boolean isReachable(NodeId node) {
            return member.isReachable(node);
        }

        @Override
        public long heartbeatsFrom(NodeId node) {
            return messenger.heartbeatsFrom(node);
        }

        @Override
        public NodeHealth health() {
            return member.health();
        }

        @Override
        public Set<Integer> largePartitions() {
            return member.largePartitions();
        }

        @Override
        public int frameBytesMax() {
            return settings.frames().frameBytesMax();
        }
    }
}
