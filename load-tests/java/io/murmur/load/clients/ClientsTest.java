package io.murmur.load.clients;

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
        description = "Lets Redis clients of other languages tell their story on three nodes, one of which is killed.")
public final class ClientsTest implements Callable<Integer> {

    @Parameters(
            paramLabel = "NAME",
            description = "Folders of load-tests/checks/clients.d; all that are installed by default.")
    private List<String> names = new ArrayList<>();

    @Option(names = "--steady", description = "Seconds before a node is killed, and after (default: ${DEFAULT-VALUE}).")
    private double steadySeconds = 2;

    @Option(names = "--dead", description = "Seconds the node stays away (default: ${DEFAULT-VALUE}).")
    private double deadSeconds = 10;

    @Option(names = "--gap", description = "Seconds a client may stand still (default: ${DEFAULT-VALUE}).")
    private double gapSeconds = 8;

    @Option(
            names = "--record",
            description = "Instead write down how the clients introduce themselves, as transcripts for HandshakeTest.")
    private boolean isRecording;

    @Option(names = "--data", description = "Folder for the data of the nodes (default: ${DEFAULT-VALUE}).")
    private Path data = Path.of("target/clients-data");

    @Option(names = "--murmur", description = "Start script of Murmur (default: ${DEFAULT-VALUE}).")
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
        Stage.Pace pace = new Stage.Pace((long) (steadySeconds * 1000), (long) (deadSeconds * 1000), gapSeconds);
        boolean allPassed = true;
        try (MurmurFleet fleet = new MurmurFleet(murmur.toAbsolutePath(), data.resolve("murmur"), Map.of())) {
            Stage stage = new Stage(fleet, pace, data);
            stage.open();
            System.out.println(ClientResult.head());
            for (String client : clients) {
                ClientResult told = stage.tell(client);
                System.out.println(told.line());
                allPassed &= told.hasPassed() || (!told.isInstalled() && names.isEmpty());
            }
        }
        return allPassed ? 0 : 1;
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
