package io.murmur.load.links;

import io.murmur.lab.dev.TwoRegions;
import io.murmur.load.bench.Machine;
import io.murmur.load.drill.DrillOptions;
import io.murmur.tool.Pause;
import io.murmur.transport.redis.RedisConnection;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `load-tests/run links-failover`. Its script lists the checks.
@Command(name = "load-tests/run links-failover", mixinStandardHelpOptions = true, sortOptions = false)
public final class LinksFailover implements Callable<Integer> {

    private static final int SHOPPERS = 6;
    private static final int BACKLOG_BYTES = 20_000_000;
    private static final int VALUE_BYTES = 10 * 1024;

    /// At this rate, the backlog takes ten seconds.
    private static final int LINK_BYTES_PER_SECOND = BACKLOG_BYTES / 10;

    @Option(names = "--seconds", description = "The length of each phase (default: ${DEFAULT-VALUE}).")
    private int seconds = 10;

    @Mixin
    private final DrillOptions options = new DrillOptions("target/load-data", "load-tests/results/links-failover.txt");

    private final List<Shopper> shoppers = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new LinksFailover()).execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        lines.add(Machine.version(options.program().toString()));
        try (LinkedFleet fleet =
                new LinkedFleet(options.newFolder().toAbsolutePath(), options.program(), Duration.ofMillis(60))) {
            IntStream.range(0, SHOPPERS).forEach(number -> shoppers.add(new Shopper(fleet, number % 2, number)));
            fleet.startAll();
            fleet.regions().link();
            cutAndCatchUp(fleet);
            loseAndRebuildWest(fleet);
            fleet.awaitNoTombstones();
            report("All tombstones are purged.");
        } finally {
            stopShoppers();
        }
        shoppers.forEach(shopper -> violations.addAll(shopper.violations()));
        if (sum(Shopper::movedSessions) == 0) {
            violations.add("no session has moved");
        }
        lines.addAll(violations.stream().limit(20).toList());
        lines.add(sum(Shopper::movedSessions) + " sessions have moved. " + violations.size() + " violations.");
        options.writeReport(lines);
        return violations.isEmpty() ? 0 : 1;
    }

    private void report(String line) {
        lines.add(line);
        System.out.println(line);
    }

    private void pause() throws InterruptedException {
        Pause.millis(TimeUnit.SECONDS.toMillis(seconds));
    }

    private void startShoppers() {
        for (Shopper shopper : shoppers) {
            shopper.setStopped(false);
            threads.add(Thread.startVirtualThread(shopper));
        }
    }

    private void stopShoppers() throws InterruptedException {
        shoppers.forEach(shopper -> shopper.setStopped(true));
        for (Thread thread : threads) {
            thread.join();
        }
        threads.clear();
    }

    private void cutAndCatchUp(LinkedFleet fleet) throws IOException, InterruptedException {
        startShoppers();
        pause();
        fleet.regions().cut();
        try (SteadyWriters writers = new SteadyWriters(fleet, 500, VALUE_BYTES)) {
            writers.awaitBytes(BACKLOG_BYTES, VALUE_BYTES);
        }
        fleet.kill(1);
        fleet.startAll();
        pause();
        report("During the cut, west lacks %.0f s of writes.".formatted(fleet.behindSeconds(LinkedFleet.EAST)));
        fleet.regions().entrance(LinkedFleet.WEST).setRate(LINK_BYTES_PER_SECOND);
        fleet.regions().heal();
        // Each node is the gateway of a third of the partitions.
        Pause.millis(1_000);
        fleet.kill(LinkedFleet.REGION_SIZE);
        Pause.millis(1_000);
        report("A gateway of west was killed, and west still lacks %.0f s of writes."
                .formatted(fleet.behindSeconds(LinkedFleet.EAST)));
        fleet.kill(0);
        pause();
        fleet.startAll();
        fleet.regions().entrance(LinkedFleet.WEST).setRate(Long.MAX_VALUE);
        check(fleet, "the cut");
    }

    private void loseAndRebuildWest(LinkedFleet fleet) throws IOException, InterruptedException {
        startShoppers();
        pause();
        fleet.destroy(LinkedFleet.WEST);
        stopShoppers();
        shoppers.forEach(shopper -> shopper.onLost(LinkedFleet.WEST));
        fleet.unlink(LinkedFleet.EAST);
        fleet.startAll();
        // West must be empty when it is linked, so its clients return afterwards.
        Shopper east = shoppers.getFirst();
        east.setStopped(false);
        threads.add(Thread.startVirtualThread(east));
        fleet.regions().link();
        stopShoppers();
        startShoppers();
        pause();
        check(fleet, "the rebuild");
    }

    private long sum(ToLongFunction<Shopper> count) {
        return shoppers.stream().mapToLong(count).sum();
    }

    private void check(LinkedFleet fleet, String phase) throws IOException, InterruptedException {
        stopShoppers();
        fleet.awaitAgreement();
        shoppers.forEach(Shopper::onConverged);
        for (int region = 0; region < TwoRegions.NAMES.size(); region++) {
            String place = TwoRegions.NAMES.get(region) + " after " + phase;
            try (RedisConnection connection = fleet.connect(region, 0)) {
                Set<String> items = new TreeSet<>();
                for (int cart = 0; cart < Shopper.CARTS; cart++) {
                    Resp.elements(connection.call("SMEMBERS", "cart" + cart))
                            .forEach(item -> items.add(Resp.text(item)));
                }
                shoppers.forEach(shopper -> shopper.check(items, place));
                long counter = Resp.number(connection.call("GET", Shopper.COUNTER), -1);
                report("%s: verify agrees, the carts have %d items, and the counter is %d of %d to %d."
                        .formatted(
                                place,
                                items.size(),
                                counter,
                                sum(Shopper::certainIncrements),
                                sum(Shopper::increments)));
                if (counter < sum(Shopper::certainIncrements) || counter > sum(Shopper::increments)) {
                    violations.add("the counter is wrong in " + place);
                }
            }
        }
    }
}
