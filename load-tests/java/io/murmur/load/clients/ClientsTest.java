package io.murmur.load.clients;

import io.murmur.load.drill.Findings;
import io.murmur.load.drill.Folders;
import io.murmur.load.target.MurmurFleet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `load-tests/run clients`, which tests Redis client libraries of several languages. It exits with 0 if
/// all requested clients pass, with 1 if one fails, and with 2 if the options are invalid.
@Command(
        name = "load-tests/run clients",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Runs test programs with Redis client libraries of several languages against three "
                + "nodes, and kills one node.")
public final class ClientsTest implements Callable<Integer> {

    @Parameters(
            paramLabel = "NAME",
            description = "Clients to test, as directory names in load-tests/checks/clients.d (default: all).")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--steady",
            description = "Seconds of load before the node is killed, and after it has restarted "
                    + "(default: ${DEFAULT-VALUE}).")
    private double steadySeconds = 2;

    @Option(names = "--dead", description = "Seconds that the node stays down (default: ${DEFAULT-VALUE}).")
    private double deadSeconds = 10;

    @Option(names = "--gap", description = "Seconds that a client may stall (default: ${DEFAULT-VALUE}).")
    private double gapSeconds = 8;

    @Option(
            names = "--record",
            description = "Records the clients' handshakes as transcripts for HandshakeTest, instead of testing"
                    + " the clients.")
    private boolean isRecording;

    @Option(names = "--data", description = "Directory for the nodes' data (default: ${DEFAULT-VALUE}).")
    private Path data = Path.of("target/clients-data");

    @Option(names = "--murmur", description = "Murmur's start script (default: ${DEFAULT-VALUE}).")
    private Path murmur = Path.of("bin/murmur");

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new ClientsTest()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<String> clients = chosen();
        Folders.renew(data);
        if (isRecording) {
            Recorder recorder = new Recorder(data);
            for (String client : clients) {
                System.out.println(recorder.record(client));
            }
            return 0;
        }
        ClientCluster.Timing pace =
                new ClientCluster.Timing((long) (steadySeconds * 1000), (long) (deadSeconds * 1000), gapSeconds);
        boolean allPassed = true;
        boolean allInstalled = true;
        try (MurmurFleet fleet = new MurmurFleet(murmur.toAbsolutePath(), data.resolve("murmur"), Map.of())) {
            ClientCluster stage = new ClientCluster(fleet, pace, data);
            stage.open();
            System.out.println(ClientResult.head());
            for (String client : clients) {
                ClientResult told = stage.runClient(client);
                System.out.println(told.line());
                allPassed &= told.hasPassed() || (!told.isInstalled() && names.isEmpty());
                allInstalled &= told.isInstalled();
            }
        }
        return Findings.exitCode(allPassed, allInstalled);
    }

    private List<String> chosen() throws IOException {
        List<String> all = ClientProcess.all();
        for (String name : names) {
            if (!all.contains(name)) {
                throw new IOException("there is no client " + name + ", only " + String.join(", ", all));
            }
        }
        return names.isEmpty() ? all : names;
    }
}
