package io.murmur.server.http;

import io.murmur.cluster.load.TunedSetting;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.RefusedCommand;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.LinkTimes;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.Partitions;
import io.murmur.cluster.ring.Planner;
import io.murmur.consensus.audit.ComparedReplicas;
import io.murmur.consensus.audit.ShownKey;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage.HeldRow;
import io.murmur.leaderless.audit.AuditRefused;
import io.murmur.leaderless.audit.AuditReport;
import io.murmur.leaderless.audit.KeyReport;
import io.murmur.leaderless.outage.ConflictOutcome;
import io.murmur.leaderless.outage.OutageHistory;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.machine.trace.Activity;
import io.murmur.server.http.status.Backups;
import io.murmur.server.http.status.FailureDetection;
import io.murmur.server.http.status.LinkStatus;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.SelfRepair;
import io.murmur.server.http.status.Sizes;
import io.murmur.storage.Identity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The view of one node in a cluster of three. All nodes are healthy until a test changes that.
public final class FakeNodeView implements NodeView {

    public static final List<String> NAMES = List.of("a", "b", "c");
    private static final ClusterId CLUSTER = new ClusterId(0x0123456789abcdefL, 0xfedcba9876543210L);
    private static final Namespaces NAMESPACES =
            new Namespaces(TestNamespace.active("default", 2, 2), List.of(TestNamespace.active("all", 3, 1)));
    private static final Namespace ORDERS = Namespace.raft("orders", 2, true);
    private static final Namespace LOCKS = Namespace.paxos("locks", 2);
    private static final Namespaces WITH_LEADER =
            new Namespaces(TestNamespace.active("default", 2, 2), List.of(ORDERS, LOCKS));

    private final int self;
    private final FakeTransactions transactions = new FakeTransactions();
    private final Map<String, Member> members = new TreeMap<>();
    private final Set<Integer> lost = new TreeSet<>();
    private final Map<Integer, NodeStatus.GossipReport> heard = new TreeMap<>();
    private final Map<Long, Integer> requests = new ConcurrentHashMap<>();
    private final List<Set<NodeId>> notAsked = new CopyOnWriteArrayList<>();
    private volatile List<LinkStatus> links = List.of();
    private volatile Map<NodeId, String> linkedNames = Map.of();
    private volatile @Nullable String stuck;
    private volatile int requestsNeeded;
    private volatile Readiness readiness = new Readiness(State.READY, "It serves.");
    private volatile @Nullable Agreement agreement;
    private volatile NodeStatus.Disk disk = new NodeStatus.Disk(12L << 30, 1L << 30, true);
    private volatile NodeStatus.Clock clock = new NodeStatus.Clock(0.002, 0.5, null);

    private volatile @Nullable AuditReport audited;
    private volatile List<ConsensusPartition> led = List.of();
    private volatile @Nullable KeyReport known;
    private volatile @Nullable ShownKey shown;
    private volatile NodeStatus.Integrity integrity = new NodeStatus.Integrity(0.5, 0, 3_600, 0);
    private volatile NodeStatus.@Nullable Certificates certificates;
    private volatile OutageHistory cuts = OutageHistory.EMPTY;
    private volatile ConflictOutcome fate = ConflictOutcome.SUPERSEDED;
    private volatile NodeStatus.Databases databases = new NodeStatus.Databases(true, true, List.of());
    private volatile @Nullable Sizes sizes;
    private volatile @Nullable SelfRepair selfRepair;
    private volatile List<NodeStatus.SetAsideData> setAside = List.of();
    private volatile String clientHost = "127.0.0.1";
    private volatile List<RefusedCommand> refused = List.of();
    private volatile List<RefusedCommand> refusedElsewhere = List.of();
    private volatile List<TunedSetting> tuned = List.of();
    private volatile KeyListing listing =
            (_, _, _) -> CompletableFuture.completedFuture(new KeyListing.Page(List.of(), 0, null));
    private volatile boolean broken;
    private volatile boolean isEmpty;
    private volatile int fetching;
    private volatile Activity activity = Activity.NONE;
    private volatile @Nullable ClusterFigures figures;
    private volatile @Nullable Backups backups;
    private volatile Geography geography = Geography.UNKNOWN;

    @Override
    public int singlePort() {
        return 0;
    }

    /// Creates the view of one of the three nodes.
    ///
    /// @param self the index of the node in [#NAMES]
    public FakeNodeView(int self) {
        this.self = self;
        for (int i = 0; i < NAMES.size(); i++) {
            see(i, true, 90_000, "up", "127.0.0.1:" + (7101 + i));
        }
        agreeOnEpoch(7);
    }

    public static NodeId id(int node) {
        return new NodeId(((0xa0L + node) << 56) + 0x0b0c0d0e0f0001L);
    }

    /// Returns the status that `/status` shows for this node.
    public NodeStatus status() {
        return StatusReport.of(this, false);
    }

    /// Sets how this node sees a member. The member may be this node itself.
    public void see(int node, boolean reachable, long forMillis, String pekko, String httpServer) {
        String name = NAMES.get(node);
        synchronized (members) {
            members.put(
                    name,
                    new Member(
                            id(node),
                            name,
                            "127.0.0.1:" + (7201 + node),
                            clientHost + ":" + (7001 + node),
                            httpServer,
                            reachable,
                            !lost.contains(node),
                            forMillis,
                            pekko,
                            heard.get(node)));
        }
    }

    /// Sets the host in the members' addresses for clients. It takes effect with the next call of [#see].
    public void serveAt(String host) {
        clientHost = host;
    }

    /// Sets the latest report of a member, or of this node itself. It takes effect with the next call of [#see].
    public void hear(int node, NodeStatus.GossipReport said) {
        heard.put(node, said);
    }

    /// Marks a member as having lost data from its data directory. This takes effect with the next call of [#see].
    public void loseData(int node) {
        lost.add(node);
    }

    /// Removes a node from the members but leaves it in the partition map, as the commit of `plan replace` does.
    public void declareLost(int node) {
        synchronized (members) {
            members.remove(NAMES.get(node));
        }
    }

    /// Shows a member that is configured but has never contacted this node.
    public void seeNothingOf(int node) {
        String name = NAMES.get(node);
        synchronized (members) {
            members.put(
                    name,
                    new Member(null, name, "127.0.0.1:" + (7201 + node), "", "", false, false, 4_000, "none", null));
        }
    }

    /// Sets the network partitions that this node has seen. Every key in conflict gets the outcome `fateOfAll`.
    public void sawCuts(OutageHistory seen, ConflictOutcome fateOfAll) {
        cuts = seen;
        fate = fateOfAll;
    }

    @Override
    public OutageHistory outages() {
        return cuts;
    }

    @Override
    public CompletionStage<List<OutageWithConflicts>> outagesWithConflicts() {
        return CompletableFuture.completedFuture(cuts.newestFirst().stream()
                .map(outage -> new OutageWithConflicts(
                        outage, outage.conflicts().stream().map(_ -> fate).toList()))
                .toList());
    }

    public void become(State state, String detail) {
        readiness = new Readiness(state, detail);
    }

    public void agreeOnEpoch(long epoch) {
        var planned = Planner.firstMap(List.of(id(0), id(1), id(2)), new Partitions(16), 3);
        agreement = new Agreement(
                CLUSTER,
                1,
                new PartitionMap(epoch, planned.partitions(), planned.replicaSets()),
                shown == null ? NAMESPACES : WITH_LEADER,
                List.of());
    }

    public void agreeOn(PartitionMap map, Namespaces namespaces) {
        agreement = new Agreement(CLUSTER, 1, map, namespaces, List.of());
    }

    /// Lets this node run outside the cluster with a new id, as after a start with an empty data directory.
    public void startEmpty() {
        isEmpty = true;
        agreeOnNothing();
        become(State.REFUSED, "murmur plan replace gives the replicas to this node");
        IntStream.range(0, NAMES.size()).forEach(this::seeNothingOf);
    }

    public void agreeOnNothing() {
        agreement = null;
    }

    public void have(NodeStatus.Disk changed) {
        disk = changed;
    }

    public void have(NodeStatus.Clock changed) {
        clock = changed;
    }

    public void have(NodeStatus.Integrity changed) {
        integrity = changed;
    }

    @Override
    public NodeStatus.Integrity integrity() {
        return integrity;
    }

    @Override
    public NodeStatus.@Nullable ConsensusPartitions consensusPartitions() {
        return fetching == 0
                ? null
                : new NodeStatus.ConsensusPartitions(16, fetching, Map.of("orders", 1, "carts", 5), null);
    }

    /// Sets the number of partitions whose rows this node still has to fetch.
    public void fetch(int partitions) {
        fetching = partitions;
    }

    @Override
    public NodeStatus.@Nullable Certificates certificates() {
        return certificates;
    }

    public void have(NodeStatus.Certificates changed) {
        certificates = changed;
    }

    /// Makes [#keys] throw from now on.
    public void breakKeys() {
        broken = true;
    }

    /// Sets the result of verifications. If `report` is null, verifications fail.
    public void audit(@Nullable AuditReport report) {
        audited = report;
    }

    /// Returns the comparison of a `raft` partition. If `differs` is true, the last node lacks one key.
    public static ConsensusPartition ledPartition(int home, boolean differs, ComparedReplicas.State ofLast) {
        TreeMap<NodeId, ComparedReplicas.Replica> replicas = new TreeMap<>();
        TreeMap<NodeId, HeldRow> held = new TreeMap<>();
        for (int node = 0; node < NAMES.size(); node++) {
            boolean isLast = node == NAMES.size() - 1;
            replicas.put(id(node), new ComparedReplicas.Replica(isLast ? ofLast : ComparedReplicas.State.COMPARED, 57));
            held.put(id(node), new HeldRow(isLast ? 0 : 12, 5, "string", 1, Value.of("v"), Long.MAX_VALUE));
        }
        return new ConsensusPartition(
                ORDERS,
                home,
                new ComparedReplicas(
                        new GroupId(1),
                        replicas,
                        10,
                        differs ? List.of(new ComparedReplicas.DifferingKey(Key.of("orders:7"), held)) : List.of(),
                        true));
    }

    /// Returns the same comparison as [#ledPartition], but for the `paxos` namespace `locks`.
    public static ConsensusPartition paxosPartition(int home, boolean differs, ComparedReplicas.State ofLast) {
        return new ConsensusPartition(
                LOCKS, home, ledPartition(home, differs, ofLast).comparison());
    }

    /// Returns the report for a `paxos` key. The first replicas reply, and the others do not.
    ///
    /// @param versions the version on each replica that replies, or 0 if the key does not exist there
    public static ShownKey paxosKey(Key key, int... versions) {
        TreeMap<NodeId, ComparedReplicas.Replica> replicas = new TreeMap<>();
        TreeMap<NodeId, HeldRow> held = new TreeMap<>();
        for (int node = 0; node < NAMES.size(); node++) {
            replicas.put(id(node), new ComparedReplicas.Replica(ComparedReplicas.State.SILENT, 0));
        }
        for (int node = 0; node < versions.length; node++) {
            int version = versions[node];
            replicas.put(id(node), new ComparedReplicas.Replica(ComparedReplicas.State.COMPARED, 0));
            held.put(id(node), new HeldRow(version, version, "string", 2, Value.of("v" + version), Long.MAX_VALUE));
        }
        return new ShownKey(key, new GroupId(1), null, replicas, held, false);
    }

    /// Returns the report for a `raft` key. The first node is the leader, and the last node lacks the key.
    public static ShownKey ledKey(Key key, ComparedReplicas.State ofLast) {
        ConsensusPartition partition = ledPartition(3, true, ofLast);
        return new ShownKey(
                key,
                new GroupId(1),
                id(0),
                partition.comparison().replicas(),
                partition.comparison().differing().getFirst().held(),
                ofLast == ComparedReplicas.State.COMPARED);
    }

    /// Sets the results that verifications report for `raft` partitions.
    public void compare(ConsensusPartition... found) {
        led = List.of(found);
    }

    @Override
    public CompletionStage<AuditResult> verify(
            List<Integer> partitions, boolean reads, long ticket, Set<NodeId> silent) {
        notAsked.add(silent);
        AuditReport report = audited;
        return report == null
                ? CompletableFuture.failedFuture(new AuditRefused("it has too much to do"))
                : CompletableFuture.completedFuture(new AuditResult(report, ledSoFar(ticket), 1.5, 0.25));
    }

    /// Sets how many requests with the same ticket a comparison of `raft` rows needs before it finishes.
    public void finishAfter(int count) {
        requestsNeeded = count;
    }

    private List<ConsensusPartition> ledSoFar(long ticket) {
        int count = requests.merge(ticket, 1, Integer::sum);
        return count >= requestsNeeded
                ? led
                : led.stream()
                        .map(one -> new ConsensusPartition(
                                one.namespace(),
                                one.partition(),
                                new ComparedReplicas(
                                        new GroupId(1), one.comparison().replicas(), count, List.of(), false)))
                        .toList();
    }

    /// Sets the report that the replicas return for every key.
    public void know(KeyReport report) {
        known = report;
    }

    @Override
    public CompletionStage<KeyState> explain(Key key, boolean isLocal) {
        if (!Objects.requireNonNull(agreement()).namespaces().of(key).isLeaderless()) {
            return CompletableFuture.completedFuture(new ConsensusKey(
                    3,
                    Objects.requireNonNull(agreement()).partitionMap().replicasOf(3),
                    Objects.requireNonNull(shown)));
        }
        KeyReport report = known;
        return report == null
                ? CompletableFuture.failedFuture(new AuditRefused("it has too much to do"))
                : CompletableFuture.completedFuture(new LeaderlessKey(report));
    }

    /// Creates the namespaces `orders` and `locks`, and sets the report that the replicas return for every key in
    /// them.
    public void know(ShownKey report) {
        shown = report;
        agreeOnEpoch(7);
    }

    public void getStuck(String why) {
        stuck = why;
    }

    @Override
    public @Nullable String stuckReason() {
        return stuck;
    }

    @Override
    public Readiness readiness() {
        return readiness;
    }

    @Override
    public Identity identity() {
        return new Identity(NAMES.get(self), id(isEmpty ? self + NAMES.size() : self), 0x1111L, 0x2222L, "0.1.0");
    }

    @Override
    public long uptimeMillis() {
        return 90_500;
    }

    @Override
    public @Nullable Agreement agreement() {
        return agreement;
    }

    @Override
    public List<Member> members() {
        synchronized (members) {
            return new ArrayList<>(members.values());
        }
    }

    @Override
    public NodeStatus.Keys keys() {
        if (broken) {
            throw new IllegalStateException("broken for a test");
        }
        return new NodeStatus.Keys(3_000, 1_000 + self, 0);
    }

    @Override
    public Activity activity() {
        return activity;
    }

    public void have(Activity changed) {
        activity = changed;
    }

    @Override
    public @Nullable ClusterFigures clusterFigures(boolean wantsSamples) {
        return figures;
    }

    /// Sets the figures of all nodes. By default the node reports none, like a node of an older release.
    public void have(ClusterFigures changed) {
        figures = changed;
    }

    @Override
    public @Nullable Backups backups() {
        return backups;
    }

    public void have(Backups changed) {
        backups = changed;
    }

    @Override
    public Geography geography() {
        return geography;
    }

    /// Creates the namespaces `orders` and `locks`, and links with round trips of 11, 49 and 73 units. The node `b` is
    /// in the middle and is preferred, but `a` leads `orders`.
    ///
    /// @param firstZone the zone of `a`
    public void spreadOverRegions(String firstZone, long microsPerUnit) {
        agreeOn(Objects.requireNonNull(agreement).partitionMap(), WITH_LEADER);
        List<NodeId> voters = List.of(id(1), id(0), id(2));
        geography = new Geography(
                Map.of(id(0), firstZone),
                LinkTimes.builder()
                        .put(id(0), id(1), 11 * microsPerUnit)
                        .put(id(1), id(2), 49 * microsPerUnit)
                        .put(id(0), id(2), 73 * microsPerUnit)
                        .build(),
                true,
                List.of(new Group("orders", voters, id(0)), new Group("locks", voters, null)));
    }

    @Override
    public @Nullable Sizes sizes() {
        return sizes;
    }

    /// Sets the sizes. By default the node reports none, like a node of an older release.
    public void have(Sizes changed) {
        sizes = changed;
    }

    @Override
    public NodeStatus.Traffic traffic() {
        return new NodeStatus.Traffic(1234.4, 5.55, 3, 2);
    }

    @Override
    public Map<String, Long> droppedFrames() {
        return Map.of("wrong_target", 1L, "malformed", 0L);
    }

    @Override
    public NodeStatus.Disk disk() {
        return disk;
    }

    @Override
    public NodeStatus.Storage storage() {
        return new NodeStatus.Storage(10, 40, 4_096, 9, 0.25);
    }

    private volatile @Nullable FailureDetection detection;

    public void setFailureDetection(FailureDetection state) {
        detection = state;
    }

    @Override
    public @Nullable FailureDetection failureDetection() {
        return detection;
    }

    @Override
    public NodeStatus.Clock clock() {
        return clock;
    }

    @Override
    public long wallMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public NodeStatus.Databases databases() {
        return databases;
    }

    /// Sets the status of the node's numbered databases. They are enabled by default.
    public void databases(NodeStatus.Databases now) {
        databases = now;
    }

    @Override
    public FakeTransactions transactions() {
        return transactions;
    }

    @Override
    public boolean enableDatabases() {
        if (databases.supported()) {
            databases = new NodeStatus.Databases(true, true, databases.refused());
        }
        return databases.on();
    }

    public void selfRepair(SelfRepair next) {
        selfRepair = next;
    }

    @Override
    public @Nullable SelfRepair selfRepair() {
        return selfRepair;
    }

    public void setAside(NodeStatus.SetAsideData data) {
        setAside = List.of(data);
    }

    @Override
    public List<NodeStatus.SetAsideData> setAside() {
        return setAside;
    }

    public void refuse(RefusedCommand... commands) {
        refused = List.of(commands);
    }

    public void hearOfRefused(RefusedCommand... commands) {
        refusedElsewhere = List.of(commands);
    }

    @Override
    public List<RefusedCommand> refusedCommands() {
        return refused;
    }

    @Override
    public List<RefusedCommand> refusedAtOtherNodes() {
        return refusedElsewhere;
    }

    public void tune(TunedSetting... settings) {
        tuned = List.of(settings);
    }

    @Override
    public List<TunedSetting> tuned() {
        return tuned;
    }

    @Override
    public Map<String, List<TunedSetting>> tunedAtOtherNodes() {
        return Map.of();
    }

    void listKeysWith(KeyListing keyListing) {
        listing = keyListing;
    }

    @Override
    public KeyListing keyListing() {
        return listing;
    }

    @Override
    public List<LinkStatus> links() {
        return links;
    }

    @Override
    public Map<NodeId, String> linkedNames() {
        return linkedNames;
    }

    /// Links another region, of which these nodes are known.
    public void link(LinkStatus link, Map<NodeId, String> names) {
        links = List.of(link);
        linkedNames = names;
    }

    /// Returns the nodes that each audit so far was told not to ask.
    public List<Set<NodeId>> notAsked() {
        return notAsked;
    }
}
