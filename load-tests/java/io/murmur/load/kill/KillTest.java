package io.murmur.load.kill;

import io.murmur.load.drill.Folders;
import io.murmur.load.history.Load;
import io.murmur.load.target.MurmurFleet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// The command `load-tests/run kill-test`. It exits with 0 if all guarantees held, with 1 if one was violated, and
/// with 2 if the options are invalid.
@Command(
        name = "load-tests/run kill-test",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Kills nodes under load and checks the guarantees for clients.")
public final class KillTest implements Callable<Integer> {

    @Option(names = "--keys", description = "Number of keys, not counting the hot key (default: ${DEFAULT-VALUE}).")
    private int keys = 2_000;

    @Option(names = "--value-bytes", description = "Size of each value in bytes (default: ${DEFAULT-VALUE}).")
    private int valueBytes = 100;

    @Option(names = "--workers", description = "Number of clients per node (default: ${DEFAULT-VALUE}).")
    private int workersPerNode = 4;

    @Option(
            names = "--think",
            description = "A client's pause between operations, in microseconds (default: ${DEFAULT-VALUE}).")
    private int thinkMicros = 1_000;

    @Option(names = "--steady", description = "Seconds of load between kills (default: ${DEFAULT-VALUE}).")
    private double steadySeconds = 5;

    @Option(names = "--down", description = "Seconds a killed node stays down (default: ${DEFAULT-VALUE}).")
    private double downSeconds = 6;

    @Option(names = "--away", description = "Seconds that the last killed node stays down (default: ${DEFAULT-VALUE}).")
    private double awaySeconds = 60;

    @Option(names = "--ready", description = "Seconds in which a started node must serve (default: ${DEFAULT-VALUE}).")
    private double readySeconds = 60;

    @Option(names = "--timeout", description = "Seconds that a client waits for a reply (default: ${DEFAULT-VALUE}).")
    private double timeoutSeconds = 5;

    @Option(
            names = "--gap",
            description = "Longest allowed time without an acknowledged write while a majority is up, in "
                    + "seconds (default: ${DEFAULT-VALUE}).")
    private double gapSeconds = 2;

    @Option(names = "--data", description = "Directory for the nodes' data (default: ${DEFAULT-VALUE}).")
    private Path data = Path.of("target/kill-data");

    @Option(names = "--murmur", description = "Murmur's start script (default: ${DEFAULT-VALUE}).")
    private Path murmur = Path.of("bin/murmur");

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new KillTest()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        Folders.renew(data);
        try (MurmurFleet fleet = new MurmurFleet(murmur.toAbsolutePath(), data.resolve("murmur"), Map.of())) {
            Findings findings = new KillDrill(fleet, plan(), System.err::println).run();
            findings.lines().forEach(System.out::println);
            return findings.allKept() ? 0 : 1;
        }
    }

    private Plan plan() {
        return new Plan(
                new Load("kill:", keys, valueBytes, workersPerNode, thinkMicros, (int) millis(timeoutSeconds)),
                millis(steadySeconds),
                millis(downSeconds),
                millis(awaySeconds),
                millis(readySeconds),
                millis(gapSeconds));
    }

    private static long millis(double seconds) {
        return (long) (seconds * 1000);
    }
}
