package io.murmur.sim;

import io.murmur.cluster.bootstrap.durable.Links;
import io.murmur.cluster.linked.Content;
import io.murmur.cluster.linked.Probe;
import io.murmur.cluster.linked.RebuildRules;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.transport.wire.message.Relayed;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// One of several linked clusters, with the operator who links and unlinks it. Its links stand for a part of its epoch:
/// they change at once, and each node learns of the change a little later.
final class SimRegion {

    private static final long LEARNING_NANOS_MAX = 300 * World.MILLI;
    private static final long RETRY_NANOS = 200 * World.MILLI;

    /// The time that a reset takes. No message of the earlier processes is under way after it.
    private static final long RESET_NANOS = 300 * World.MILLI;

    private final World world;
    private final SplittableRandom random;
    private final List<SimRegion> all;
    private final ClusterId id;
    private final long delayNanos;
    private final Set<SimRegion> cutOff = new LinkedHashSet<>();
    private final ScriptedCluster cluster;

    /// The links before each rebuild. The number of rebuilds so far stands for the epoch of the last one.
    private final List<Links> formerLinks = new ArrayList<>();

    /// The last rebuild that each process has followed, by boot number. Real heartbeats carry the epoch.
    private final Map<Long, Long> rebuildEpochs = new TreeMap<>();

    private long mapEpochAtRebuild;
    private Links links = Links.NONE;
    private boolean isLost;
    private boolean holdsPulls;
    private boolean awaitsRebuild;
    private @Nullable SimWan wan;

    /// Starts a region, and adds it to `all`.
    SimRegion(
            World world,
            List<SimRegion> all,
            ScriptedCluster.Shape shape,
            int partitions,
            boolean evicts,
            Safeguards safeguards) {
        this.world = world;
        this.random = world.stream();
        this.all = all;
        this.id = new ClusterId(random.nextLong(), all.size());
        this.delayNanos = (1 + random.nextInt(40)) * World.MILLI;
        this.cluster = new ScriptedCluster(
                world,
                shape,
                safeguards,
                new ScriptedCluster.Region(partitions, evicts, node -> new SimLinks(this, node, world, safeguards)));
        cluster.nodes().forEach(SimNode::start);
        all.add(this);
    }

    /// Returns the id under which the other regions link this one.
    ClusterId id() {
        return idWith(links);
    }

    ClusterId idWith(Links known) {
        return known.idOf(id);
    }

    /// Returns how often this region was rebuilt.
    int rebuilds() {
        return formerLinks.size();
    }

    /// Returns the latest links that a node can know while it has followed only this rebuild.
    Links linksOf(long rebuildEpoch) {
        return rebuildEpoch == rebuilds() ? links : formerLinks.get((int) rebuildEpoch);
    }

    void noteProcess(long boot, long rebuildEpoch) {
        rebuildEpochs.put(boot, rebuildEpoch);
    }

    long rebuildEpochOf(long boot) {
        return rebuildEpochs.getOrDefault(boot, 0L);
    }

    boolean isAfterRebuild(long mapEpoch) {
        return mapEpoch > mapEpochAtRebuild;
    }

    /// Submits an operation to a node. Clients stay away from one that is about to discard its data.
    void submit(int node, ClientOperation operation, Consumer<Outcome> whenDone) {
        if (Objects.requireNonNull(cluster.nodes().get(node).links()).hasOldData()) {
            world.after(World.MILLI, () -> whenDone.accept(new Outcome.Failed(Failure.TOO_FEW_OWNERS)));
        } else {
            cluster.submit(node, operation, whenDone);
        }
    }

    String name() {
        return "r" + id.low();
    }

    ScriptedCluster cluster() {
        return cluster;
    }

    List<SimRegion> all() {
        return all;
    }

    Links links() {
        return links;
    }

    boolean isLost() {
        return isLost;
    }

    /// Returns the nodes that have not left the cluster.
    List<SimNode> members() {
        return cluster.nodes().stream().filter(node -> !node.hasDeparted()).toList();
    }

    /// Returns the index of a random node that has not left the cluster.
    int anyMember(SplittableRandom choice) {
        List<SimNode> members = members();
        return cluster.nodes().indexOf(members.get(choice.nextInt(members.size())));
    }

    /// Returns whether some member has a value of the key.
    boolean holds(Key key) {
        return members().stream().anyMatch(node -> node.disk().object(key).isAlive());
    }

    /// Takes a snapshot of all machines. The returned action puts it back, and starts them.
    Runnable snapshot() {
        List<Runnable> machines =
                cluster.nodes().stream().map(SimNode::snapshotMachine).toList();
        Runnable dots = cluster.shared().history().snapshotDots();
        return () -> {
            IntStream.range(0, cluster.size()).forEach(node -> cluster.stop(node, false));
            machines.forEach(Runnable::run);
            dots.run();
            world.after(RESET_NANOS, () -> IntStream.range(0, cluster.size()).forEach(cluster::start));
        };
    }

    long delayNanos(SplittableRandom jitter) {
        return delayNanos + jitter.nextLong(delayNanos / 4);
    }

    /// Sends the messages of this region through a network with a bandwidth. The nodes restart with the timeouts and
    /// page sizes of real links.
    void use(SimWan network) {
        wan = network;
        for (int node = 0; node < cluster.size(); node++) {
            cluster.stop(node, true);
            cluster.start(node);
        }
    }

    boolean hasWan() {
        return wan != null;
    }

    long transitNanos(Relayed relayed, SplittableRandom jitter) {
        return wan == null ? delayNanos(jitter) : wan.transitNanos(relayed);
    }

    /// Returns whether the connections that this region opens to another one work.
    boolean reaches(SimRegion other) {
        return !cutOff.contains(other);
    }

    void cutTo(SimRegion other) {
        cutOff.add(other);
    }

    /// Loses the messages with which this region exchanges data from now on. Its nodes still answer other requests.
    void holdPulls() {
        holdsPulls = true;
    }

    boolean holdsPulls() {
        return holdsPulls;
    }

    void heal() {
        cutOff.clear();
    }

    void decide(Links next) {
        if (!next.equals(links)) {
            links = next;
            cluster.nodes().forEach(this::teach);
        }
    }

    /// Lets a node learn the latest links soon. One that has missed a rebuild may take longer, as if it were cut off.
    void teach(SimNode node) {
        SimLinks end = Objects.requireNonNull(node.links());
        boolean isLate = end.hasOldData() && random.nextInt(3) == 0;
        world.after(random.nextLong(isLate ? 10 * LEARNING_NANOS_MAX : LEARNING_NANOS_MAX), end::learn);
    }

    /// Returns a running node that knows the latest links, or null if the node that was tried does not.
    private @Nullable SimLinks anyNode() {
        SimNode node = cluster.nodes().get(random.nextInt(cluster.size()));
        SimLinks end = Objects.requireNonNull(node.links());
        return node.isAlive() && end.greeting().links().equals(links) ? end : null;
    }

    private Content content() {
        return cluster.nodes().stream().anyMatch(node -> !node.disk().keys().isEmpty()) ? Content.KEYS : Content.EMPTY;
    }

    /// Asks the region whose name is `address`.
    private Probe probe(String address) {
        SimRegion other = all.stream()
                .filter(region -> region.name().equals(address))
                .findFirst()
                .orElseThrow();
        SimLinks peer = other.anyNode();
        if (peer == null || !reaches(other)) {
            throw new PlanRefused(address + " does not answer");
        }
        return new Probe(peer.greeting(), other.content());
    }

    /// Links another region. The operator tries again until the command succeeds.
    void link(SimRegion other) {
        SimLinks own = anyNode();
        try {
            if (own != null) {
                decide(own.rules().link(other.name(), other.name(), content(), this::probe));
            }
        } catch (PlanRefused _) {
            // A region does not answer, or a third one has not been greeted yet.
        }
        if (!links.includes(other.id()) && !isLost && !other.isLost) {
            world.after(RETRY_NANOS, () -> link(other));
        }
    }

    /// Runs `murmur rebuild-region`, and links this region again in those that have unlinked it. The operator tries
    /// again until the command succeeds. From then on, the region no longer counts as lost.
    void rebuild(SimRegion source, long delayNanos) {
        awaitsRebuild = true;
        world.after(delayNanos, () -> tryRebuild(source));
    }

    boolean awaitsRebuild() {
        return awaitsRebuild;
    }

    private void tryRebuild(SimRegion source) {
        SimLinks own = anyNode();
        try {
            if (own == null || !canRebuild()) {
                throw new PlanRefused("this region is not ready");
            }
            RebuildRules.Plan plan = new RebuildRules(
                            own.greeting(), address -> probe(address).greeting())
                    .plan(source.name(), source.name(), new ClusterId(random.nextLong(), id.low()));
            if (plan.discards()) {
                begin(plan.links());
            }
        } catch (PlanRefused _) {
            world.after(RETRY_NANOS, () -> tryRebuild(source));
        }
    }

    /// Returns whether no plan runs, no running node lacks data, and a majority of each partition's replicas runs.
    private boolean canRebuild() {
        return !cluster.hasPlan()
                && members().stream().noneMatch(node -> node.isAlive() && node.hasLostData())
                && members().stream().filter(node -> !node.isAlive()).count() <= 1;
    }

    private void begin(Links next) {
        formerLinks.add(links);
        mapEpochAtRebuild = members().stream()
                .mapToLong(node -> node.known().partitionMap().epoch())
                .max()
                .orElseThrow();
        isLost = false;
        awaitsRebuild = false;
        cluster.shared().history().judged("links.rebuilds");
        decide(next.withOrigin(
                new Links.Origin(next.origin().source(), next.origin().id(), rebuilds())));
        for (SimRegion other : all) {
            if (!other.equals(this) && !other.isLost) {
                if (!links.includes(other.id())) {
                    link(other);
                }
                if (other.links.named(name()) == null) {
                    other.link(this);
                }
            }
        }
    }

    /// Gives this region up. Its nodes may keep running, and the others must ignore them.
    void lose() {
        isLost = true;
    }

    /// Unlinks a lost region, unless that has been rebuilt meanwhile.
    void unlink(SimRegion other) {
        SimLinks own = anyNode();
        if (!other.isLost) {
            return;
        } else if (own != null
                && own.rules().known().stream()
                        .anyMatch(greeting -> greeting.cluster().equals(other.id()))) {
            decide(own.rules().unlink(other.name()));
        } else {
            world.after(RETRY_NANOS, () -> unlink(other));
        }
    }

    /// Returns whether this region is linked with all others that are not lost, and has its copy.
    boolean isSettled() {
        return !links.isCopying()
                && all.stream().noneMatch(SimRegion::awaitsRebuild)
                && members().stream()
                        .noneMatch(node -> Objects.requireNonNull(node.links()).hasOldData())
                && all.stream().allMatch(other -> other.equals(this) || links.includes(other.id()) != other.isLost);
    }
}
