package io.murmur.lab.experiment;

import io.murmur.lab.Experiment;
import io.murmur.lab.Figures;
import io.murmur.lab.Testbed;
import io.murmur.lab.TradeOff;
import io.murmur.lab.TradeOff.Column;
import io.murmur.lab.TradeOff.Row;
import io.murmur.lab.TradeOff.Unit;
import io.murmur.lab.probe.Client;
import io.murmur.lab.probe.Protocol;
import io.murmur.lab.probe.Recorded;
import io.murmur.lab.proxy.FaultProxy;
import io.murmur.tool.Parallel;
import io.murmur.tool.Pause;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/// Compares the latency of bursts of writes on unlimited and on limited links. The load is in bursts, because under
/// a steady load above the limit, the waiting would only depend on the length of the run.
///
/// @param bitsPerSecond the bandwidth of each link, in each direction
public record LimitedBandwidth(long bitsPerSecond) implements Experiment {

    private static final int BURST_WRITES = 8;
    private static final int BURSTS = 8;
    private static final double BITS_PER_MEGABIT = 1e6;
    private static final double NANOS_PER_MILLI = 1e6;

    /// The time for the messages that follow a reply, in addition to two round trips.
    private static final long SETTLE_MILLIS = 20;

    private static final Column UNLIMITED = new Column("unlimitedMillis", "median without limit", Unit.MILLIS);
    private static final Column LIMITED = new Column("limitedMillis", "median with limit", Unit.MILLIS);
    private static final Column QUEUED = new Column("queuedMillis", "longest wait for a link", Unit.MILLIS);
    private static final Column FAILED = new Column("failed", "failed", Unit.COUNT);

    /// @param queuedNanos the longest time that a link needed to send a message and those before it
    private record Bursts(Samples writes, long queuedNanos) {}

    /// Returns the lowest bandwidth, in whole Mbit/s, that carries a burst in half a second. On slower links, the
    /// lab would measure the timeouts of the nodes.
    public static long megabitsNeededFor(int valueBytes) {
        // A transaction writes two values.
        double burstBits = 2.0 * BURST_WRITES * valueBytes * Byte.SIZE;
        return (long) Math.ceil(2 * burstBits / BITS_PER_MEGABIT);
    }

    public double megabits() {
        return bitsPerSecond / BITS_PER_MEGABIT;
    }

    @Override
    public String activity() {
        return "limiting the bandwidth";
    }

    @Override
    public TradeOff run(Testbed testbed, List<Protocol> protocols) throws IOException, InterruptedException {
        int location = testbed.raftLeader();
        List<Row> rows = new ArrayList<>();
        // The protocols take turns, because they share the links.
        for (Protocol protocol : protocols) {
            // The first burst creates the keys, which costs Paxos an extra round.
            var _ = measure(testbed, protocol, location, FaultProxy.UNLIMITED, 1);
            Bursts free = measure(testbed, protocol, location, FaultProxy.UNLIMITED, BURSTS);
            Bursts limited = measure(testbed, protocol, location, bitsPerSecond / Byte.SIZE, BURSTS);
            rows.add(Row.of(protocol.displayName())
                    .with(UNLIMITED, free.writes().latencyMillis(0.5))
                    .with(LIMITED, limited.writes().latencyMillis(0.5))
                    .with(QUEUED, limited.queuedNanos() / NANOS_PER_MILLI)
                    .with(FAILED, free.writes().failed() + limited.writes().failed()));
        }
        return new TradeOff(
                "bandwidth",
                "Limited bandwidth",
                "Each link carries " + Figures.formatExact(megabits()) + " Mbit/s in each direction. In "
                        + testbed.network().locations().get(location) + ", " + BURST_WRITES
                        + " clients write at the same moment.",
                List.of(UNLIMITED, LIMITED, QUEUED, FAILED),
                rows,
                true);
    }

    private static Bursts measure(Testbed testbed, Protocol protocol, int location, long bytesPerSecond, int bursts)
            throws IOException, InterruptedException {
        FaultProxy proxy = testbed.cluster().proxy();
        AtomicLong longestNanos = new AtomicLong();
        AtomicLong idleNanos = new AtomicLong(System.nanoTime());
        List<Recorded> writes = new ArrayList<>();
        List<Client> clients = Stream.generate(() -> testbed.client(location))
                .limit(BURST_WRITES)
                .toList();
        try {
            proxy.setRate(bytesPerSecond);
            proxy.setObserver(transit -> {
                longestNanos.accumulateAndGet(transit.queuedNanos(), Math::max);
                idleNanos.accumulateAndGet(System.nanoTime() + transit.queuedNanos(), Math::max);
            });
            for (int burst = 0; burst < bursts; burst++) {
                writes.addAll(Parallel.times(
                        BURST_WRITES,
                        number -> clients.get(number)
                                .write(testbed.item(protocol, "bandwidth", number), randomValue(testbed))));
                // Replication continues after the replies. The next burst must not queue behind it.
                Pause.millis(SETTLE_MILLIS + Math.round(2 * testbed.network().longestRoundTrip()));
                Pause.until(idleNanos.get());
            }
        } finally {
            proxy.setObserver(_ -> {});
            proxy.setRate(FaultProxy.UNLIMITED);
            clients.forEach(Client::close);
        }
        return new Bursts(new Samples(writes), longestNanos.get());
    }

    /// Returns a value that has nothing in common with the previous one. The lab's usual values differ only in a
    /// few bytes, and Raft would send only those.
    private static String randomValue(Testbed testbed) {
        // Base64 has four characters for three bytes.
        byte[] bytes = new byte[testbed.mix().valueBytes() / 4 * 3];
        ThreadLocalRandom.current().nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }
}
