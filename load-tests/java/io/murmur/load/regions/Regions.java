package io.murmur.load.regions;

import io.murmur.lab.Network;
import io.murmur.lab.Prediction;
import io.murmur.load.bench.Machine;
import io.murmur.load.drill.DrillOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The command `load-tests/run regions`, which compares the latencies across regions with their targets.
@Command(
        name = "load-tests/run regions",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Runs 'murmur lab --latency-only' over each network, and compares the medians with the lower"
                + " bound. A median may exceed its target by 15%% plus 5 ms.",
        footer = {"", "Exit code 0: all targets were met; 1: a target was missed; 2: invalid options."})
public final class Regions implements Callable<Integer> {

    private static final long ETCD_MILLIS = 12_000;
    private static final long QUICK_ETCD_MILLIS = 4_000;

    @Option(
            names = "--profiles",
            split = ",",
            converter = ProfileConverter.class,
            defaultValue = "usa,europe,atlantic",
            description = "Networks of the lab: " + Network.PROFILES + " (default: ${DEFAULT-VALUE}).")
    private List<Network> networks = List.of();

    @Option(names = "--runs", description = "Runs per network, each with a new cluster (default: ${DEFAULT-VALUE}).")
    private int runs = 1;

    @Option(names = "--protocols", description = "The protocols to measure (default: ${DEFAULT-VALUE}).")
    private String protocols = "raft,paxos,active,two-phase,three-phase";

    @Option(names = "--etcd", description = "Also measure etcd, with its leader at each site. Needs etcd on the PATH.")
    private boolean hasEtcd;

    @Option(names = "--quick", description = "Measure for a third of the time.")
    private boolean isQuick;

    @Mixin
    private DrillOptions options = new DrillOptions("target/load-data", "load-tests/results/regions.txt");

    private Regions() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Regions()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        int runCount = options.checked(this::runCount);
        Path data = options.newFolder();
        List<String> lines = new ArrayList<>(List.of(
                Machine.description() + ", " + Machine.disk(data) + (hasEtcd ? "; " + Machine.version("etcd") : "")));
        List<String> misses = new ArrayList<>();
        for (Network network : networks) {
            for (int run = 1; run <= runCount; run++) {
                String name = network.name() + "-" + run;
                JsonNode result = runLab(network, data, name);
                LatencyTable table = new LatencyTable(network);
                table.addLabResult(result);
                if (hasEtcd) {
                    measureEtcd(network, data.resolve(name + "-etcd"), table);
                }
                lines.addAll(List.of("", "### " + network.name() + ", run " + run, ""));
                lines.addAll(table.lines());
                lines.addAll(List.of(
                        "",
                        "Round trips: " + network.describeRoundTrips() + ". The proxy's mean error was "
                                + result.path("proxyErrorMillis").asDouble() + " ms."));
                misses.addAll(table.misses());
            }
        }
        lines.addAll(List.of("", misses.isEmpty() ? "No target was missed." : "Missed:"));
        misses.forEach(miss -> lines.add("- " + miss));
        options.writeReport(lines);
        return misses.isEmpty() ? 0 : 1;
    }

    private int runCount() {
        if (runs < 1) {
            throw new IllegalArgumentException("--runs must be at least 1");
        }
        return runs;
    }

    /// Runs the lab, and leaves its JSON and HTML reports in `data`.
    private JsonNode runLab(Network network, Path data, String name) throws IOException, InterruptedException {
        Path json = data.resolve(name + ".json");
        List<String> command =
                new ArrayList<>(List.of(options.program().toString(), "lab", "--latency-only", "--json"));
        command.addAll(List.of("--profile", network.name(), "--protocols", protocols, "--data", data.toString()));
        command.addAll(List.of("--report", data.resolve(name + ".html").toString()));
        if (isQuick) {
            command.add("--quick");
        }
        Process lab = new ProcessBuilder(command)
                .redirectOutput(json.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        Thread stopLab = new Thread(lab::destroy);
        Runtime.getRuntime().addShutdownHook(stopLab);
        int exitCode = lab.waitFor();
        Runtime.getRuntime().removeShutdownHook(stopLab);
        if (exitCode != 0) {
            throw new IOException("the lab has ended with exit code " + exitCode);
        }
        return new JsonMapper().readTree(json.toFile());
    }

    private void measureEtcd(Network network, Path folder, LatencyTable table)
            throws IOException, InterruptedException {
        int best = new Prediction(network).bestLeaders().getFirst();
        List<Integer> leaders = IntStream.range(0, network.size())
                .mapToObj(offset -> (best + offset) % network.size())
                .toList();
        try (DelayedEtcd etcd = new DelayedEtcd(network)) {
            etcd.start(folder);
            for (int leader : leaders) {
                String site = network.locations().get(leader);
                System.err.println("etcd with its leader in " + site);
                etcd.moveLeaderTo(leader);
                EtcdLoad load = EtcdLoad.run(etcd.addresses(), isQuick ? QUICK_ETCD_MILLIS : ETCD_MILLIS);
                if (etcd.leader() != leader) {
                    throw new IOException("etcd has elected another leader during the measurement");
                }
                table.addRow("etcd write", site, load.cells(true), true, LatencyTable.NO_TARGET);
                table.addRow("etcd read", site, load.cells(false), true, LatencyTable.NO_TARGET);
            }
        }
    }
}
