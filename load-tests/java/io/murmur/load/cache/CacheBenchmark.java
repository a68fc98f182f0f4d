package io.murmur.load.cache;

import io.murmur.load.bench.Machine;
import io.murmur.load.drill.DrillOptions;
import io.murmur.load.drill.Findings;
import io.murmur.load.target.MurmurFleet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `load-tests/run cache`.
@Command(
        name = "load-tests/run cache",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "Measures the hit rate of caches beside Redis, and their write rate beside namespaces without a limit.",
        footer = {"", "Exit code 0: all goals are met; 1: a goal is missed; 2: invalid options."})
public final class CacheBenchmark implements Callable<Integer> {

    private static final int PLACES_MIN = 2_500;

    private enum Part {
        HITS,
        WRITES;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Option(
            names = "--protocol",
            split = ",",
            description = "Protocols, of ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private List<CacheProtocol> protocols = List.of(CacheProtocol.PASSIVE, CacheProtocol.RAFT);

    @Option(names = "--parts", split = ",", description = "The comparisons to run (default: ${DEFAULT-VALUE}).")
    private List<Part> parts = List.of(Part.values());

    @Option(
            names = "--keys",
            description = "Keys that fit into the cache whose hits are counted (default: ${DEFAULT-VALUE}).")
    private int places = 15_000;

    @Option(
            names = "--size-max",
            description = "Limit in MiB of the cache whose writes are timed (default: ${DEFAULT-VALUE}).")
    private int limitMib = 32;

    @Option(
            names = "--warm-up",
            description = "Seconds of each of a protocol's four kinds of writes before the rounds (default:"
                    + " ${DEFAULT-VALUE}).")
    private double warmUpSeconds = 15;

    @Option(names = "--seconds", description = "Seconds of one turn (default: ${DEFAULT-VALUE}).")
    private double turnSeconds = 5;

    @Option(names = "--rounds", description = "Turns of each kind (default: ${DEFAULT-VALUE}).")
    private int rounds = 4;

    @Mixin
    private DrillOptions options = new DrillOptions("target/cache-data", "load-tests/results/cache.txt");

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new CacheBenchmark()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        WriteRates.Plan plan = options.checked(this::plan);
        Path data = options.newFolder();
        StringBuilder settings = new StringBuilder(CacheProtocol.RAFT.settings("default", 0));
        protocols.forEach(protocol ->
                settings.append(HitRates.settings(protocol, places)).append(WriteRates.settings(protocol, plan)));
        Findings findings = new Findings();
        findings.say(Machine.description() + "; " + Machine.disk(data));
        try (MurmurFleet fleet =
                new MurmurFleet(options.program(), data.resolve("murmur"), Map.of(), settings.toString())) {
            CacheCluster cluster = new CacheCluster(fleet, options.program());
            cluster.start(CacheCluster.FOUNDERS);
            for (CacheProtocol protocol : protocols) {
                measure(cluster, protocol, plan, data, findings);
            }
        } catch (IOException failed) {
            findings.fault(String.valueOf(failed.getMessage()));
        }
        options.writeReport(findings.report());
        return findings.allKept() ? 0 : 1;
    }

    /// Counts the hits first, which also warms up the nodes for the writes.
    private void measure(
            CacheCluster cluster, CacheProtocol protocol, WriteRates.Plan plan, Path data, Findings findings)
            throws IOException {
        if (parts.contains(Part.HITS)) {
            System.err.println(protocol + ": hits");
            try (RedisCache redis = new RedisCache(data.resolve("redis-" + protocol + ".log"))) {
                new HitRates(cluster, protocol, places).compare(redis, findings);
            }
        }
        if (parts.contains(Part.WRITES)) {
            System.err.println(protocol + ": writes");
            new WriteRates(cluster, protocol, plan, findings).compare();
        }
    }

    private WriteRates.Plan plan() {
        if (places < PLACES_MIN || limitMib < 1 || warmUpSeconds <= 0 || turnSeconds <= 0 || rounds < 1) {
            throw new IllegalArgumentException(
                    "--keys must be at least " + PLACES_MIN + ", and the other numbers positive");
        }
        return new WriteRates.Plan(
                (long) limitMib << 20, Math.round(warmUpSeconds * 1e3), Math.round(turnSeconds * 1e3), rounds);
    }
}
