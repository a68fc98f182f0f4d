package io.murmur.sim.bootstrap;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.bootstrap.message.BootstrapMessage;
import io.murmur.sim.World;
import java.util.Arrays;
import java.util.SplittableRandom;

/// Simulates the network during bootstrap. Its faults are delay, loss, duplication, reordering, messages that arrive
/// long after their sender has stopped, and network partitions in one or both directions.
final class BootstrapNetwork {

    /// Receives each message that arrives.
    @FunctionalInterface
    interface Receiver {
        void receive(int to, BootstrapMessage message);
    }

    private static final long LATE_NANOS = 40_000 * World.MILLI;

    private final World world;
    private final BootstrapOptions options;
    private final SplittableRandom random;
    private final Receiver receiver;
    private final boolean[][] linkDown;
    private boolean hasFaults = true;

    BootstrapNetwork(World world, BootstrapOptions options, Receiver receiver) {
        this.world = world;
        this.options = options;
        this.random = world.stream();
        this.receiver = receiver;
        this.linkDown = new boolean[options.nodes()][options.nodes()];
    }

    /// Sends `message` in encoded form.
    void send(int from, int to, BootstrapMessage message) {
        if (linkDown[from][to] || (hasFaults && chance(options.lossPercent()))) {
            return;
        }
        BootstrapMessage arriving = throughBytes(message);
        deliver(from, to, arriving);
        if (hasFaults && chance(options.duplicatePercent())) {
            deliver(from, to, arriving);
        }
    }

    private static BootstrapMessage throughBytes(BootstrapMessage message) {
        BytesWriter out = new BytesWriter(256);
        switch (message) {
            case BootstrapMessage.Request question -> question.writeTo(out);
            case BootstrapMessage.Answer answer -> answer.writeTo(out);
        }
        BytesReader in = new BytesReader(out.toByteArray());
        return switch (message) {
            case BootstrapMessage.Request _ -> BootstrapMessage.Request.readFrom(in);
            case BootstrapMessage.Answer _ -> BootstrapMessage.Answer.readFrom(in);
        };
    }

    private void deliver(int from, int to, BootstrapMessage message) {
        long late = hasFaults && chance(options.latePercent()) ? random.nextLong(LATE_NANOS) : 0;
        world.after(late + random.nextLong(options.delayMillisMax() * World.MILLI), () -> {
            if (!linkDown[from][to]) {
                receiver.receive(to, message);
            }
        });
    }

    private boolean chance(int percent) {
        return percent > 0 && random.nextInt(100) < percent;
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

    /// Ends the faults. No further message is lost, duplicated or late. Messages that are already late still
    /// arrive.
    void endFaults() {
        hasFaults = false;
        restoreAllLinks();
    }
}
