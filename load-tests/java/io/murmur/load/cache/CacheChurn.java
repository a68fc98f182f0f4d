package io.murmur.load.cache;

import io.murmur.load.bench.Machine;
import io.murmur.load.drill.DrillOptions;
import io.murmur.load.drill.Findings;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Site;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `load-tests/run cache-churn`.
@Command(
        name = "load-tests/run cache-churn",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "Overflows a cache on small disks beside a BullMQ queue, while a node is killed and another joins.",
        footer = {"", "Exit code 0: all checks passed; 1: a check failed; 2: invalid options."})
public final class CacheChurn implements Callable<Integer> {

    /// The start script sets this variable if it has created a mount namespace for this process.
    private static final String PRIVATE_MOUNTS = "LOAD_PRIVATE_MOUNTS";

    @Option(
            names = "--protocol",
            split = ",",
            description = "Protocols of the cache, of ${COMPLETION-CANDIDATES}. Each gets a new cluster (default:"
                    + " ${DEFAULT-VALUE}).")
    private List<CacheProtocol> protocols = List.of(CacheProtocol.PASSIVE, CacheProtocol.RAFT);

    @Option(names = "--size-max", description = "The cache's limit in MiB (default: ${DEFAULT-VALUE}).")
    private int limitMib = 32;

    @Option(names = "--times", description = "The multiple of its limit that it receives (default: ${DEFAULT-VALUE}).")
    private int times = 20;

    @Option(names = "--seconds", description = "The shortest time in which it does (default: ${DEFAULT-VALUE}).")
    private double seconds = 140;

    @Option(
            names = "--disk",
            description =
                    "Each node's disk in MiB, of which it keeps 256 in reserve. These disks are in memory, and need"
                            + " root. 0 uses the ordinary disk (default: ${DEFAULT-VALUE}).")
    private int diskMib = 768;

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "A further setting of all nodes; can be repeated.")
    private List<String> settings = List.of();

    @Mixin
    private DrillOptions options = new DrillOptions("target/cache-churn-data", "load-tests/results/cache-churn.txt");

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new CacheChurn()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        ChurnDrill.Plan plan = options.checked(this::plan);
        Path data = options.newFolder();
        List<String> lines = new ArrayList<>(List.of(Machine.description()));
        boolean havePassed = true;
        for (CacheProtocol protocol : protocols) {
            Findings findings = run(protocol, plan, data.resolve(protocol.toString()));
            lines.add("");
            lines.add(protocol + " cache of " + limitMib + " MiB, on "
                    + (diskMib == 0 ? "the ordinary disk" : "disks of " + diskMib + " MiB"));
            lines.addAll(findings.report());
            havePassed &= findings.allKept();
        }
        options.writeReport(lines);
        return havePassed ? 0 : 1;
    }

    private ChurnDrill.Plan plan() {
        if (limitMib < 1 || times < 2 || seconds <= 0 || diskMib < 0) {
            throw new IllegalArgumentException(
                    "--size-max and --seconds must be positive, --times at least 2, and --disk at least 0");
        }
        if (diskMib > 0 && System.getenv(PRIVATE_MOUNTS) == null) {
            throw new IllegalArgumentException("small disks need root and unshare; run as root, or add --disk 0");
        }
        return new ChurnDrill.Plan((long) limitMib << 20, times, seconds);
    }

    private Findings run(CacheProtocol protocol, ChurnDrill.Plan plan, Path folder) throws IOException {
        MurmurFleet fleet = new MurmurFleet(
                Site.onLoopback(ChurnDrill.NODES),
                options.program(),
                folder,
                MurmurFleet.SHORT_LIVED,
                "murmur.cluster.join-token = churn\n" + CacheProtocol.RAFT.settings("default", 0)
                        + protocol.settings(ChurnDrill.CACHE, plan.limitBytes()) + String.join("\n", settings) + "\n");
        try (Disks disks = new Disks(fleet, diskMib);
                fleet) {
            CacheCluster cluster = new CacheCluster(fleet, options.program());
            return new ChurnDrill(cluster, disks, plan, stage -> System.err.println(protocol + ": " + stage))
                    .run(folder);
        }
    }
}
