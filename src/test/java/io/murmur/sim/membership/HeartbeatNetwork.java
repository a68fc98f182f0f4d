package io.murmur.sim.membership;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.bootstrap.heartbeat.HeartbeatExtension;
import io.murmur.sim.World;
import java.util.Arrays;
import java.util.SplittableRandom;

/// Delivers heartbeats between nodes, or loses them.
final class HeartbeatNetwork {

    /// Receives each heartbeat that arrives.
    @FunctionalInterface
    interface Receiver {
        void receive(int to, Heartbeat heartbeat, long senderWallMillis);
    }

    private static final long LATE_NANOS = 5_000 * World.MILLI;

    private final World world;
    private final MembershipOptions options;
    private final SplittableRandom random;
    private final Receiver receiver;
    private final boolean[][] linkDown;
    private boolean hasFaults = true;

    HeartbeatNetwork(World world, MembershipOptions options, Receiver receiver) {
        this.world = world;
        this.options = options;
        this.random = world.stream();
        this.receiver = receiver;
        this.linkDown = new boolean[options.nodes()][options.nodes()];
    }

    void send(int from, int to, Heartbeat heartbeat, long wallMillis) {
        if (linkDown[from][to] || (hasFaults && chance(options.lossPercent()))) {
            return;
        }
        BytesWriter out = new BytesWriter(256);
        heartbeat.writeTo(out);
        Heartbeat arriving = Heartbeat.readFrom(new BytesReader(out.toByteArray()));
        if (heartbeat.extension() != null && !options.earlierRelease()) {
            heartbeat.extension().writeTo(out.reset());
            arriving = arriving.with(HeartbeatExtension.readFrom(new BytesReader(out.toByteArray())));
        }
        deliver(from, to, arriving, wallMillis);
        if (hasFaults && chance(options.duplicatePercent())) {
            deliver(from, to, arriving, wallMillis);
        }
    }

    private void deliver(int from, int to, Heartbeat heartbeat, long wallMillis) {
        long late = hasFaults && chance(options.latePercent()) ? random.nextLong(LATE_NANOS) : 0;
        world.after(late + random.nextLong(options.delayMillisMax() * World.MILLI), () -> {
            if (!linkDown[from][to]) {
                receiver.receive(to, heartbeat, wallMillis);
            }
        });
    }

    private boolean chance(int percent) {
        return percent > 0 && random.nextInt(100) < percent;
    }

    boolean isOpen(int from, int to) {
        return !linkDown[from][to];
    }

    /// Takes down the links of one random node, or links in single directions.
    void partitionRandomly() {
        boolean whole = random.nextBoolean();
        int alone = random.nextInt(linkDown.length);
        for (int from = 0; from < linkDown.length; from++) {
            for (int to = 0; to < linkDown.length; to++) {
                linkDown[from][to] |= from != to && (whole ? from == alone || to == alone : random.nextInt(3) == 0);
            }
        }
    }

    void restoreAllLinks() {
        for (boolean[] row : linkDown) {
            Arrays.fill(row, false);
        }
    }

    void endFaults() {
        hasFaults = false;
        restoreAllLinks();
    }
}
