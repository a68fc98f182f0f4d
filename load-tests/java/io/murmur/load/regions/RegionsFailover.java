package io.murmur.load.regions;

import io.murmur.lab.Mix;
import io.murmur.lab.Network;
import io.murmur.lab.Prediction;
import io.murmur.lab.Testbed;
import io.murmur.load.bench.Machine;
import io.murmur.load.drill.DrillOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `load-tests/run regions-failover`, which runs the [FailoverDrill].
@Command(
        name = "load-tests/run regions-failover",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Kills the node at the best site under load, and restarts it. Reports how long the clients of"
                + " raft and paxos wait, and when the leaders are back.",
        footer = {
            "",
            "Exit code 0: no write was lost, the leaders returned, and jitter moved none; 1: otherwise;"
                    + " 2: invalid options."
        })
public final class RegionsFailover implements Callable<Integer> {

    private static final int VALUE_BYTES = 100;
    private static final int CLIENTS_MAX = 64;
    private static final int DOWN_SECONDS_MAX = 120;
    private static final double JITTER_MINUTES_MAX = 20;
    private static final long MILLIS_PER_SECOND = 1_000;
    private static final long MILLIS_PER_MINUTE = 60_000;

    @Option(
            names = "--profile",
            converter = ProfileConverter.class,
            defaultValue = "usa",
            description = "A network of the lab with one best site: europe, usa, atlantic or five (default: usa).")
    private Network network = Network.uniform(0);

    @Option(
            names = "--clients",
            description = "Clients per site and namespace, each with up to 40 commands per second"
                    + " (default: ${DEFAULT-VALUE}).")
    private int clientsPerSite = 4;

    @Option(names = "--seconds", description = "How long the node is down (default: ${DEFAULT-VALUE}).")
    private int downSeconds = 15;

    @Option(
            names = "--jitter-minutes",
            description = "Afterwards, count the moves of leaders for this long, with a jitter of a fifth of the round"
                    + " trip (default: 0).")
    private double jitterMinutes;

    @Mixin
    private DrillOptions options = new DrillOptions("target/load-data", "load-tests/results/regions-failover.txt");

    private RegionsFailover() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new RegionsFailover()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Mix mix = options.checked(this::checkedMix);
        Path data = options.newFolder().toAbsolutePath();
        List<String> lines = new ArrayList<>(List.of(
                Machine.description() + ", " + Machine.disk(data),
                "",
                "Round trips: " + network.describeRoundTrips() + ". " + clientsPerSite
                        + " clients per site and namespace.",
                ""));
        // The start script may first have to build Murmur, which must not count against the timeout of the nodes.
        var _ = Machine.version(options.program().toString());
        try (Testbed testbed =
                new Testbed(data, network, mix, List.of(options.program().toString()), System.getenv())) {
            testbed.start();
            FailoverDrill drill = new FailoverDrill(testbed, clientsPerSite);
            drill.run(downSeconds * MILLIS_PER_SECOND, Math.round(jitterMinutes * MILLIS_PER_MINUTE));
            lines.addAll(drill.lines());
            options.writeReport(lines);
            return drill.isPassed() ? 0 : 1;
        }
    }

    /// Checks the options, and returns the workload.
    private Mix checkedMix() {
        if (new Prediction(network).bestLeaders().size() > 1) {
            throw new IllegalArgumentException("the profile " + network.name() + " has no single best site");
        } else if (clientsPerSite < 1 || clientsPerSite > CLIENTS_MAX) {
            throw new IllegalArgumentException("--clients must be from 1 to " + CLIENTS_MAX);
        } else if (downSeconds < 1 || downSeconds > DOWN_SECONDS_MAX) {
            throw new IllegalArgumentException("--seconds must be from 1 to " + DOWN_SECONDS_MAX);
        } else if (!(jitterMinutes >= 0 && jitterMinutes <= JITTER_MINUTES_MAX)) {
            throw new IllegalArgumentException("--jitter-minutes must be from 0 to 20");
        }
        return new Mix(50, VALUE_BYTES, 0, clientsPerSite, "key");
    }
}
