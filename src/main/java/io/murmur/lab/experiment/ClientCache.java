package io.murmur.lab.experiment;

import io.murmur.lab.Experiment;
import io.murmur.lab.Testbed;
import io.murmur.lab.TradeOff;
import io.murmur.lab.TradeOff.Column;
import io.murmur.lab.TradeOff.Row;
import io.murmur.lab.TradeOff.Unit;
import io.murmur.lab.probe.CachedKey;
import io.murmur.lab.probe.Client;
import io.murmur.lab.probe.History;
import io.murmur.lab.probe.Item;
import io.murmur.lab.probe.Protocol;
import io.murmur.lab.probe.Recorded;
import io.murmur.tool.Parallel;
import io.murmur.tool.Pause;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Compares a client-side cache with the other ways to read a `raft` key. At each location, a client keeps reading
/// a key that a client at the next location keeps writing.
public final class ClientCache implements Experiment {

    private static final long RUN_MILLIS = 4_000;
    private static final long READ_SPACING_MILLIS = 10;
    private static final long WRITE_SPACING_MILLIS = 500;

    private static final Column MEDIAN = new Column("medianMillis", "median", Unit.MILLIS);
    private static final Column P99 = new Column("p99Millis", "p99", Unit.MILLIS);
    private static final Column HITS = new Column("hitPercent", "cache hits", Unit.PERCENT);
    private static final Column STALE = new Column("stalePercent", "stale reads", Unit.PERCENT);
    private static final Column FAILED = new Column("failed", "failed", Unit.COUNT);

    /// A way to read.
    ///
    /// @param command the command that prepares the connection
    private record Mode(String name, List<String> command, boolean isCached) {}

    private static final List<Mode> MODES = List.of(
            new Mode("linearizable", List.of("KV.READS", "LINEARIZABLE"), false),
            new Mode("session", List.of("KV.SESSION", "BEGIN", "LOCAL"), false),
            new Mode("stale", List.of("KV.READS", "STALE"), false),
            new Mode("client cache", List.of("KV.READS", "LINEARIZABLE"), true));

    /// The commands of one connection, and how many of them its cache answered.
    private record Commands(List<Recorded> recorded, long hits) {}

    @Override
    public String activity() {
        return "reads from a client cache";
    }

    @Override
    public TradeOff run(Testbed testbed, List<Protocol> protocols) throws IOException, InterruptedException {
        List<Row> rows = new ArrayList<>();
        for (Mode mode : MODES) {
            rows.add(measure(testbed, mode));
        }
        return new TradeOff(
                "client-cache",
                "A client cache beside local reads",
                "Each location reads a raft key about every " + READ_SPACING_MILLIS
                        + " ms. Another location writes it about every " + WRITE_SPACING_MILLIS + " ms.",
                List.of(MEDIAN, P99, HITS, STALE, FAILED),
                rows,
                true);
    }

    private static Row measure(Testbed testbed, Mode mode) throws IOException, InterruptedException {
        int locations = testbed.network().size();
        // Each location has two connections: the reader of its own key, and the writer of the previous location's.
        List<Commands> connections = Parallel.times(2 * locations, number -> {
            int location = number % locations;
            Item item = testbed.item(Protocol.RAFT, "cached", location);
            return number < locations
                    ? read(testbed, location, item, mode)
                    : write(testbed, (location + 1) % locations, item);
        });
        List<Recorded> all =
                connections.stream().flatMap(one -> one.recorded().stream()).toList();
        Samples reads = new Samples(all.stream().filter(one -> !one.isWrite()).toList());
        double answered = reads.acknowledged().size();
        return Row.of(mode.name())
                .with(MEDIAN, reads.latencyMillis(0.5))
                .with(P99, reads.latencyMillis(0.99))
                .with(
                        HITS,
                        100.0 * connections.stream().mapToLong(Commands::hits).sum() / answered)
                .with(STALE, 100.0 * new History(all).staleReads() / answered)
                .with(FAILED, new Samples(all).failed());
    }

    private static Commands read(Testbed testbed, int location, Item item, Mode mode)
            throws IOException, InterruptedException {
        try (Client client = testbed.client(location)) {
            client.configure(mode.command());
            if (!mode.isCached()) {
                return new Commands(repeat(() -> client.read(item), READ_SPACING_MILLIS), 0);
            }
            try (CachedKey cache =
                    new CachedKey(client, testbed.cluster().nodes().get(location), item)) {
                List<Recorded> reads = repeat(cache::read, READ_SPACING_MILLIS);
                return new Commands(reads, cache.hits());
            }
        }
    }

    private static Commands write(Testbed testbed, int location, Item item) throws InterruptedException {
        try (Client client = testbed.client(location)) {
            return new Commands(repeat(() -> client.write(item, testbed.nextValue()), WRITE_SPACING_MILLIS), 0);
        }
    }

    /// Repeats a command for [#RUN_MILLIS]. The spacing varies, so that reads do not always follow a write by the
    /// same time.
    private static List<Recorded> repeat(Supplier<Recorded> command, long meanSpacingMillis)
            throws InterruptedException {
        long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(RUN_MILLIS);
        long meanNanos = TimeUnit.MILLISECONDS.toNanos(meanSpacingMillis);
        List<Recorded> recorded = new ArrayList<>();
        while (System.nanoTime() - endNanos < 0) {
            recorded.add(command.get());
            Pause.until(recorded.getLast().sentNanos()
                    + ThreadLocalRandom.current().nextLong(meanNanos / 2, 3 * meanNanos / 2));
        }
        return recorded;
    }
}
