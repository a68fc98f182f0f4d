package io.murmur.sim.raft;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.message.GroupFormat;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.raft.RaftFormat;
import io.murmur.consensus.raft.RaftMessage;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.Message;
import io.murmur.sim.World;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/// Simulates the network. It delivers messages as bytes, may lose, duplicate and delay them, and reports which nodes
/// can reach each other.
final class RaftNetwork {

    private static final long LATE_NANOS = 5_000 * World.MILLI;
    /// How long after the last heartbeat a node counts as reachable.
    private static final long SILENCE_NANOS = 1_500 * World.MILLI;
    private static final long HEARTBEAT_NANOS = 250 * World.MILLI;

    private static final long DISTANCE_NANOS_MAX = 8 * World.MILLI;

    /// The kinds of network.
    private enum Links {
        /// One data centre.
        NEAR,
        /// One data centre whose links are measured as far, so that the shortcuts are used at a high rate of commands.
        SEEMINGLY_FAR,
        /// Each link has its own length.
        UNEQUAL
    }

    private final World world;
    private final RaftOptions options;
    private final SplittableRandom random;
    private final boolean[][] linkDown;
    private final long[][] heardNanos;
    private final long[] starts;
    /// The one-way delay that each link adds to that of a data centre.
    private final long[][] distanceNanos;

    private Links links;
    private int seeminglyFar = -1;
    private boolean hasFaults = true;

    RaftNetwork(World world, RaftOptions options, long seed) {
        this.world = world;
        this.options = options;
        this.random = world.stream();
        this.linkDown = new boolean[options.nodes()][options.nodes()];
        this.heardNanos = new long[options.nodes()][options.nodes()];
        this.starts = new long[options.nodes()];
        for (long[] row : heardNanos) {
            Arrays.fill(row, -SILENCE_NANOS);
        }
        SplittableRandom geography = new SplittableRandom(~seed);
        this.links = Links.values()[geography.nextInt(Links.values().length)];
        this.distanceNanos = new long[options.nodes()][options.nodes()];
        for (int from = 0; from < starts.length && links == Links.UNEQUAL; from++) {
            for (int to = 0; to < from; to++) {
                distanceNanos[from][to] = geography.nextLong(DISTANCE_NANOS_MAX >> geography.nextInt(3));
                distanceNanos[to][from] = distanceNanos[from][to];
            }
        }
        beat();
    }

    /// Puts all nodes into one data centre, whatever the seed has chosen. Must be called before the run.
    void makeNear() {
        links = Links.NEAR;
        for (long[] row : distanceNanos) {
            Arrays.fill(row, 0);
        }
    }

    /// Lets the links of one node seem far, so that it gets early replies although the others are near their leader.
    void reportAsFar(int place) {
        seeminglyFar = place;
    }

    /// Returns the round trip time that a node has measured for a link.
    long roundTripNanos(int from, int to) {
        boolean isNear = links == Links.NEAR && from != seeminglyFar && to != seeminglyFar;
        return from == to || isNear ? 0 : World.MILLI + 2 * distanceNanos[from][to];
    }

    /// Returns whether the nodes are so far apart that the preferred leaders would change.
    boolean hasRegions() {
        return links != Links.NEAR;
    }

    private void beat() {
        for (int from = 0; from < starts.length; from++) {
            for (int to = 0; to < starts.length; to++) {
                if (!linkDown[from][to] && !linkDown[to][from] && starts[from] > 0) {
                    heardNanos[to][from] = world.nanos();
                }
            }
        }
        world.after(HEARTBEAT_NANOS, this::beat);
    }

    /// Records that a node's process has started. Messages for the clients of an earlier process do not reach the
    /// new process.
    void started(int node, long start) {
        starts[node] = start;
    }

    /// Records that a node's process has ended. Its connections close, and every node with a working link from it
    /// detects that.
    void ended(int node) {
        starts[node] = -Math.abs(starts[node]);
        for (int other = 0; other < starts.length; other++) {
            if (!linkDown[node][other]) {
                heardNanos[other][node] = -SILENCE_NANOS;
            }
        }
    }

    boolean isReachable(int from, int to) {
        return from == to || world.nanos() - heardNanos[from][to] < SILENCE_NANOS;
    }

    /// Sends a message of a group, encoding and decoding it on the way.
    void send(int from, int to, Message message, Consumer<Message> receiver) {
        Message arriving = throughBytes(message);
        send(from, to, message instanceof GroupMessage, () -> receiver.accept(arriving));
    }

    /// Runs `arrival` later, once or twice, or never.
    ///
    /// @param isForProcess whether the message is dropped if the receiver has restarted
    void send(int from, int to, boolean isForProcess, Runnable arrival) {
        if (from != to && (linkDown[from][to] || chance(options.lossPercent()))) {
            return;
        }
        deliver(from, to, isForProcess, arrival);
        if (from != to && chance(options.duplicatePercent())) {
            deliver(from, to, isForProcess, arrival);
        }
    }

    private static Message throughBytes(Message message) {
        BytesWriter out = new BytesWriter(256);
        return switch (message) {
            case RaftMessage raft -> {
                RaftFormat.write(raft, out);
                yield RaftFormat.readMessage(new BytesReader(out.toByteArray()));
            }
            case GroupMessage partition -> {
                GroupFormat.write(partition, out);
                yield GroupFormat.read(new BytesReader(out.toByteArray()));
            }
            default -> throw new InvariantViolation("nobody sends " + message);
        };
    }

    private void deliver(int from, int to, boolean isForProcess, Runnable arrival) {
        long start = starts[to];
        long late = from != to && chance(options.latePercent()) ? random.nextLong(LATE_NANOS) : 0;
        long delay = from == to ? 0 : 50_000 + distanceNanos[from][to] + random.nextLong(World.MILLI);
        world.after(late + delay, () -> {
            if (starts[to] > 0 && (from == to || !linkDown[from][to]) && (!isForProcess || starts[to] == start)) {
                arrival.run();
            }
        });
    }

    /// Carries something other than the messages of a group, with the same faults.
    void carry(int from, int to, Runnable arrival) {
        if (from == to || !(linkDown[from][to] || chance(options.lossPercent()))) {
            long late = from != to && chance(options.latePercent()) ? random.nextLong(LATE_NANOS) : 0;
            world.after(late + random.nextLong(5 * World.MILLI), arrival);
        }
    }

    private boolean chance(int percent) {
        return hasFaults && percent > 0 && random.nextInt(100) < percent;
    }

    /// Takes down the links of some nodes to the others, or links in single directions.
    void partitionRandomly() {
        boolean isWhole = random.nextBoolean();
        int side = 1 + random.nextInt((1 << starts.length) - 1);
        for (int from = 0; from < starts.length; from++) {
            for (int to = 0; to < starts.length; to++) {
                linkDown[from][to] |=
                        from != to && (isWhole ? (side >> from & 1) != (side >> to & 1) : random.nextInt(3) == 0);
            }
        }
    }

    /// Takes down all links of a node. The other nodes detect that at once.
    void isolate(int node) {
        for (int other = 0; other < starts.length; other++) {
            linkDown[node][other] = other != node;
            linkDown[other][node] = other != node;
            heardNanos[other][node] = -SILENCE_NANOS;
        }
    }

    void restoreAllLinks() {
        for (boolean[] row : linkDown) {
            Arrays.fill(row, false);
        }
    }

    /// Ends all faults between the other nodes, and leaves the links of this one as they are.
    void healAllBut(int broken) {
        hasFaults = false;
        for (int from = 0; from < starts.length; from++) {
            for (int to = 0; to < starts.length; to++) {
                linkDown[from][to] &= from == broken || to == broken;
            }
        }
    }

    void endFaults() {
        hasFaults = false;
        restoreAllLinks();
    }
}
