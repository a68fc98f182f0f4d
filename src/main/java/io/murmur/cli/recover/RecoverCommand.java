package io.murmur.cli.recover;

import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.cli.command.NodeAddressOptions;
import io.murmur.tool.NodeClient;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.RecoveryDocument;
import io.murmur.server.http.status.StatusJson;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `murmur recover`: declares data directories lost. Exit code 0 when the remaining nodes serve every namespace
/// again, 1 when nothing was done or they do not serve yet, 2 when the command is wrong.
@Command(
        name = "recover",
        mixinStandardHelpOptions = true,
        description = {
            "Goes on with the nodes that are left after more data directories were lost than the others can make up"
                    + " for.",
            "Name all nodes that run, also those with a backup in place. The data directories of all others count as"
                    + " gone for good: their nodes come back with empty data folders, and a disk that turns up later"
                    + " is refused.",
            "Without --accept-loss it only says what would be lost. Run it on the machine of a node."
        })
public final class RecoverCommand implements Callable<Integer> {

    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(500);

    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = "--nodes",
            required = true,
            split = ",",
            paramLabel = "NAME",
            description = "The nodes there are, by name.")
    private List<String> nodes = List.of();

    @Option(names = "--accept-loss", description = "Do it. What only lost data directories had is gone for good.")
    private boolean acceptLoss;

    @Option(
            names = "--keep-newer",
            description = "Go on although running nodes have replaced the restored backups with newer data.")
    private boolean keepNewer;

    @Option(names = "--wait", defaultValue = "300", paramLabel = "SECONDS", description = "Until the nodes serve.")
    private int waitSeconds = 300;

    @Mixin
    private final NodeAddressOptions servers;

    /// @param environment the environment variables
    public RecoverCommand(Map<String, String> environment) {
        this.servers = new NodeAddressOptions(environment);
    }

    @Override
    public Integer call() throws CommandFailed, InterruptedException {
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        String query = "/recover?nodes=" + URLEncoder.encode(String.join(",", nodes), StandardCharsets.UTF_8);
        try (NodeClient server = servers.open()) {
            try {
                server.get(query);
            } catch (CommandFailed refused) {
                throw explained(refused, server.status());
            }
            List<Address> left = addressesOf(server.status());
            List<RecoveryDocument> remains = ask(left);
            String superseded = SupersededBackups.refusal(remains);
            if (superseded != null && !keepNewer) {
                throw new CommandFailed(
                        ExitCode.FAILURE,
                        "Not done: " + superseded + " To go on with the newer data instead, add --keep-newer.");
            }
            out.print(LossWarning.text(remains, gone(server.status())));
            out.print(SupersededBackups.note(remains));
            if (!acceptLoss) {
                out.println("Nothing was done. To go on with these nodes, say --accept-loss, too.");
                out.flush();
                return ExitCode.FAILURE;
            }
            RecoveryDocument declared =
                    server.post(query + "&cluster=" + remains.getFirst().cluster(), StatusJson::readRemains);
            out.println("Declared. The nodes give each other what they have left.");
            out.flush();
            boolean isDone = awaitServing(left, declared.recoveries(), out);
            out.println(
                    isDone
                            ? "They answer and acknowledge again."
                            : "They do not serve yet. The recovery goes on by itself; murmur status shows how far it"
                                    + " is. An empty node takes part only if its own murmur.cluster.nodes names it.");
            out.flush();
            return isDone ? ExitCode.OK : ExitCode.FAILURE;
        }
    }

    /// Adds to a refusal what has become of backups: the operator may expect the command to bring them back.
    private CommandFailed explained(CommandFailed refused, NodeStatus status) throws InterruptedException {
        try {
            List<RecoveryDocument> remains = ask(addressesOf(status));
            String superseded = SupersededBackups.refusal(remains);
            String more = superseded == null ? SupersededBackups.note(remains).strip() : "But " + superseded;
            return new CommandFailed(refused.exitCode(), (refused.getMessage() + " " + more).strip());
        } catch (CommandFailed unanswered) {
            return refused;
        }
    }

    private List<Address> addressesOf(NodeStatus status) throws CommandFailed {
        List<Address> addresses = new ArrayList<>();
        for (NodeStatus.Member member : status.members()) {
            Address address = Address.ofMember(member);
            if (nodes.contains(member.name()) && address == null) {
                throw new CommandFailed(
                        ExitCode.FAILURE, "where " + member.name() + " tells of itself is not known yet");
            } else if (nodes.contains(member.name()) && address != null) {
                addresses.add(address);
            }
        }
        return addresses;
    }

    private List<String> gone(NodeStatus status) {
        return status.members().stream()
                .map(NodeStatus.Member::name)
                .filter(name -> !nodes.contains(name))
                .toList();
    }

    private List<RecoveryDocument> ask(List<Address> left) throws CommandFailed, InterruptedException {
        List<RecoveryDocument> remains = new ArrayList<>();
        for (Address address : left) {
            try (NodeClient server = servers.open(address, PATIENCE)) {
                remains.add(server.get("/recover", StatusJson::readRemains));
            }
        }
        return remains;
    }

    /// Prints what it waits for whenever that changes.
    private boolean awaitServing(List<Address> left, long recoveries, PrintWriter out) throws InterruptedException {
        long until = System.nanoTime() + Duration.ofSeconds(waitSeconds).toNanos();
        Set<String> told = Set.of();
        while (System.nanoTime() < until && !Thread.currentThread().isInterrupted()) {
            Set<String> waits = new TreeSet<>();
            for (Address address : left) {
                waits.addAll(waitsOf(address, recoveries));
            }
            if (waits.isEmpty()) {
                return true;
            } else if (!waits.equals(told)) {
                out.println("Waiting for " + String.join("; ", waits) + ".");
                out.flush();
                told = waits;
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        return false;
    }

    private List<String> waitsOf(Address address, long recoveries) throws InterruptedException {
        try (NodeClient server = servers.open(address, PATIENCE)) {
            RecoveryDocument node = server.get("/recover?progress=true", StatusJson::readRemains);
            List<String> waits = new ArrayList<>(Objects.requireNonNullElse(node.waitsFor(), List.of()));
            if (node.recoveries() < recoveries) {
                return List.of(node.node() + " to hear of the recovery");
            } else if (node.lacksData()) {
                waits.add(node.node() + " to be filled");
            }
            return waits;
        } catch (CommandFailed away) {
            return List.of("an answer from " + address);
        }
    }
}
