package io.murmur.sim;

import io.murmur.cluster.bootstrap.durable.Links;
import io.murmur.cluster.linked.Content;
import io.murmur.cluster.linked.Probe;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.transport.wire.message.Relayed;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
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
    private Links links = Links.NONE;
    private boolean isLost;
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

    ClusterId id() {
        return id;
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

    /// Returns whether some member has a value of the key.
    boolean holds(Key key) {
        return members().stream().anyMatch(node -> node.disk().object(key).isAlive());
    }

    /// Takes a snapshot of all machines. The returned action puts it back, and starts them.
    Runnable snapshot() {
        List<Runnable> machines =
                cluster.nodes().stream().map(SimNode::snapshotMachine).toList();
        return () -> {
            IntStream.range(0, cluster.size()).forEach(node -> cluster.stop(node, false));
            machines.forEach(Runnable::run);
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

    void heal() {
        cutOff.clear();
    }

    void decide(Links next) {
        if (!next.equals(links)) {
            links = next;
            cluster.nodes()
                    .forEach(node -> world.after(
                            random.nextLong(LEARNING_NANOS_MAX),
                            () -> Objects.requireNonNull(node.links()).learn()));
        }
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
        if (!links.includes(other.id) && !isLost && !other.isLost) {
            world.after(RETRY_NANOS, () -> link(other));
        }
    }

    /// Gives this region up. Its nodes may keep running, and the others must ignore them.
    void lose() {
        isLost = true;
    }

    void unlink(SimRegion other) {
        SimLinks own = anyNode();
        if (own != null
                && own.rules().known().stream()
                        .anyMatch(greeting -> greeting.cluster().equals(other.id))) {
            decide(own.rules().unlink(other.name()));
        } else {
            world.after(RETRY_NANOS, () -> unlink(other));
        }
    }

    /// Returns whether this region is linked with all others that are not lost, and has its copy.
    boolean isSettled() {
        return !links.isCopying()
                && all.stream().allMatch(other -> other.equals(this) || links.includes(other.id) != other.isLost);
    }
}
