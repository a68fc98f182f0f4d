package io.murmur.sim;

import io.murmur.cluster.ring.LinkTimes;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.operation.message.Envelope;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.sim.SimWire.Arriving;
import io.murmur.sim.check.Conditions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;

/// Simulates the network between nodes. Its faults are a delay per link, loss, duplication, reordering, very late
/// messages, and network partitions in one or both directions.
final class SimNetwork {

    /// Receives each message that arrives.
    @FunctionalInterface
    interface Receiver {
        void receive(int to, Envelope envelope, int waitsMillis);
    }

    private static final long LATE_NANOS = 20_000 * World.MILLI;

    private final World world;
    private final SimWire wire;
    private final Options options;
    private final SplittableRandom random;
    private final Receiver receiver;
    private final Conditions conditions;
    private final boolean[][] linkDown;
    private final long[][] delayNanos;
    private boolean hasFaults = true;
    private int hidingNode = -1;
    private boolean dropsRepair;
    private BiPredicate<Integer, Message> isLost = (_, _) -> false;
    private BiPredicate<Integer, Message> isHeld = (_, _) -> false;
    private final List<Runnable> held = new ArrayList<>();

    SimNetwork(World world, Options options, Conditions conditions, Receiver receiver) {
        this.conditions = conditions;
        this.world = world;
        this.wire = new SimWire(world);
        this.options = options;
        this.random = world.stream();
        this.receiver = receiver;
        this.linkDown = new boolean[options.nodes()][options.nodes()];
        this.delayNanos = new long[options.nodes()][options.nodes()];
        for (long[] row : delayNanos) {
            for (int to = 0; to < row.length; to++) {
                row[to] = 20_000 + random.nextLong(random.nextInt(4) == 0 ? 20 * World.MILLI : World.MILLI);
            }
        }
    }

    /// Replaces the delays of the links by half of these round trip times.
    void useTimes(List<NodeId> nodes, LinkTimes times) {
        forEachLink((from, to) -> delayNanos[from][to] = times.roundTripNanos(nodes.get(from), nodes.get(to)) / 2);
    }

    void send(int from, int to, Envelope envelope, int waitsMillis) {
        if (linkDown[from][to]
                || (hasFaults && chance(options.lossPercent()))
                || (dropsRepair && envelope.message() instanceof SyncMessage)
                || isLost.test(to, envelope.message())
                || hidesSkippedCounters(from, envelope.message())) {
            return;
        }
        Arriving arriving = envelope.message() instanceof SimPeers.Heartbeat
                ? new Arriving(envelope, waitsMillis)
                : wire.through(envelope, waitsMillis);
        if (isHeld.test(to, envelope.message())) {
            held.add(() -> receiver.receive(to, arriving.envelope(), arriving.waitsMillis()));
            return;
        }
        deliver(from, to, arriving);
        if (hasFaults && chance(options.duplicatePercent())) {
            deliver(from, to, arriving);
        }
    }

    private void deliver(int from, int to, Arriving arriving) {
        long delay = delayNanos[from][to] / 2 + random.nextLong(delayNanos[from][to]);
        long late = hasFaults && chance(options.latePercent()) ? random.nextLong(LATE_NANOS) : 0;
        // A message in flight is lost if the link is down when it would arrive.
        world.after(delay + late, () -> {
            if (!linkDown[from][to]) {
                receiver.receive(to, arriving.envelope(), arriving.waitsMillis());
            }
        });
    }

    /// Delivers something other than an envelope, with the same faults.
    void carry(int from, int to, Runnable arrival) {
        if (from == to || !(linkDown[from][to] || (hasFaults && chance(options.lossPercent())))) {
            long late = from != to && hasFaults && chance(options.latePercent()) ? random.nextLong(LATE_NANOS) : 0;
            world.after(late + random.nextLong(delayNanos[from][to]), arrival);
        }
    }

    private boolean chance(int percent) {
        return percent > 0 && random.nextInt(100) < percent;
    }

    /// Prevents the other nodes from learning which counters this node skipped. A negative `node` ends that.
    void hideSkippedCounters(int node) {
        hidingNode = node;
    }

    private boolean hidesSkippedCounters(int from, Message message) {
        return from == hidingNode && (message instanceof ReplicaRequest.FillVoid || message instanceof SyncReply);
    }

    /// Takes down a random set of links: between two halves, of one node, or in single directions.
    void partitionRandomly() {
        switch (random.nextInt(3)) {
            case 0 -> {
                int members = 1 + random.nextInt((1 << linkDown.length) - 2);
                forEachLink((from, to) -> linkDown[from][to] |= (members >> from & 1) != (members >> to & 1));
            }
            case 1 -> {
                int alone = random.nextInt(linkDown.length);
                forEachLink((from, to) -> linkDown[from][to] |= from == alone || to == alone);
            }
            default -> forEachLink((from, to) -> linkDown[from][to] |= random.nextInt(4) == 0);
        }
        noteLinks();
    }

    /// Cuts all links between the nodes that `isInside` selects and the others.
    void separate(IntPredicate isInside) {
        forEachLink((from, to) -> linkDown[from][to] |= isInside.test(from) != isInside.test(to));
        noteLinks();
    }

    /// Takes down exactly the links between nodes on different sides.
    void split(IntUnaryOperator sideOfNode) {
        forEachLink((from, to) -> linkDown[from][to] = sideOfNode.applyAsInt(from) != sideOfNode.applyAsInt(to));
        noteLinks();
    }

    /// Sets whether all messages of anti-entropy are lost, so that replicas stay outdated.
    void dropRepair(boolean drops) {
        dropsRepair = drops;
    }

    /// Loses the messages that `rule` selects by their receiver and content.
    void lose(BiPredicate<Integer, Message> rule) {
        isLost = rule;
    }

    /// Holds back the messages that `rule` selects by their receiver and content, until [#deliverHeld].
    void hold(BiPredicate<Integer, Message> rule) {
        isHeld = rule;
    }

    /// Delivers the held messages at once, and returns their number.
    int deliverHeld() {
        List<Runnable> arrivals = List.copyOf(held);
        held.clear();
        arrivals.forEach(Runnable::run);
        return arrivals.size();
    }

    private interface Link {
        void visit(int from, int to);
    }

    private void forEachLink(Link link) {
        for (int from = 0; from < linkDown.length; from++) {
            for (int to = 0; to < linkDown.length; to++) {
                if (from != to) {
                    link.visit(from, to);
                }
            }
        }
    }

    void restoreAllLinks() {
        for (boolean[] row : linkDown) {
            Arrays.fill(row, false);
        }
        noteLinks();
    }

    private void noteLinks() {
        forEachLink((from, to) -> conditions.linkDown(from, to, linkDown[from][to], world.nanos()));
    }

    /// Ends the faults. No further message is lost, duplicated or late.
    void endFaults() {
        hasFaults = false;
        restoreAllLinks();
    }
}
