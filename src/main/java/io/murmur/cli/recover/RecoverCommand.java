package io.murmur.cli.recover;

import io.murmur.cli.command.NodeAddressOptions;
import io.murmur.cli.command.WaitConverter;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.RecoveryDocument;
import io.murmur.server.http.status.RowDisputes;
import io.murmur.server.http.status.StatusJson;
import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.NodeClient;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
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

/// Implements `murmur recover`, which declares data directories lost so that the remaining nodes can serve again.
///
/// The exit code is 0 if the remaining nodes serve every namespace again. It is 1 if nothing was done or the nodes do
/// not serve yet, and 2 for invalid arguments.
@Command(
        name = "recover",
        mixinStandardHelpOptions = true,
        description = {
            "Continues with the remaining nodes after more data directories were lost than the cluster can"
                    + " tolerate.",
            "Name all running nodes, including those restored from a copy. The data directories"
                    + " of all other nodes are declared permanently lost. Those nodes must rejoin with"
                    + " empty data directories, and a disk that is found later is refused.",
            "Without --accept-loss, the command only shows what would be lost. Run it on the machine of a node."
        })
public final class RecoverCommand implements Callable<Integer> {

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration AUDIT_TIMEOUT = Duration.ofSeconds(35);
    private static final String NOT_COMPARED =
            "The rows of the nodes were not compared, because the cluster has not finished its upgrade, or is busy.";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = "--nodes",
            required = true,
            split = ",",
            paramLabel = "NAME",
            description = "The names of the remaining nodes.")
    private List<String> remainingNames = List.of();

    @Option(
            names = "--accept-loss",
            description = "Perform the recovery. Data that only the lost directories had is permanently lost.")
    private boolean acceptLoss;

    @Option(
            names = "--keep-newer",
            description = "Continue even though running nodes have replaced the restored copies with newer data.")
    private boolean keepNewer;

    @Option(
            names = "--trust",
            split = ",",
            paramLabel = "NODE[=NAMESPACE/PARTITION]",
            description = "Keep this node's rows where the raft replicas differ and no majority decides, or in one"
                    + " partition. The replicas that contradict it are discarded.")
    private List<String> trusted = List.of();

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            converter = WaitConverter.OrSeconds.class,
            description = "How long to compare rows, and then how long to wait for the nodes to serve again, such"
                    + " as 100s or 10m. A number without a unit is in seconds. Default: 5m.")
    private Duration waitTime = Duration.ofMinutes(5);

    @Mixin
    private final NodeAddressOptions nodeOptions;

    /// @param environment the environment variables
    public RecoverCommand(Map<String, String> environment) {
        this.nodeOptions = new NodeAddressOptions(environment);
    }

    @Override
    public Integer call() throws CommandFailed, InterruptedException {
        RowChoice.checkNodes(trusted, remainingNames);
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        String query = "/recover?nodes=" + URLEncoder.encode(String.join(",", remainingNames), StandardCharsets.UTF_8);
        try (NodeClient client = nodeOptions.connect()) {
            try {
                // A GET changes nothing. It only checks that the cluster would accept this recovery.
                client.get(query);
            } catch (CommandFailed refused) {
                throw withCopyNote(refused, client.status());
            }
            List<Address> remainingAddresses = addressesOf(client.status());
            List<RecoveryDocument> reports = fetchReports(remainingAddresses);
            String supersededReason = SupersededBackups.refusal(reports);
            if (supersededReason != null && !keepNewer) {
                throw new CommandFailed(
                        ExitCode.FAILURE,
                        "Not done: " + supersededReason
                                + " To continue with the newer data instead, add --keep-newer.");
            }
            out.print(LossWarning.text(reports, lostNodes(client.status())));
            out.print(SupersededBackups.note(reports));
            out.flush();
            String discard = chooseRows(client, query, out);
            if (!acceptLoss) {
                out.println("Nothing was done. To continue with these nodes, add --accept-loss.");
                out.flush();
                return ExitCode.FAILURE;
            }
            RecoveryDocument declaration =
                    declare(client, query + "&cluster=" + reports.getFirst().cluster(), discard);
            out.println("Declared. The nodes are exchanging their remaining data.");
            out.flush();
            boolean isDone = awaitServing(remainingAddresses, declaration.recoveries(), out);
            out.println(
                    isDone
                            ? "The nodes serve reads and writes again."
                            : "The nodes do not serve yet. The recovery continues in the background; murmur status"
                                    + " shows its progress. An empty node takes part only if its own"
                                    + " murmur.cluster.nodes names it.");
            out.flush();
            return isDone ? ExitCode.OK : ExitCode.FAILURE;
        }
    }

    /// Compares the rows of the remaining nodes, prints where they differ, and returns the replicas to discard.
    private String chooseRows(NodeClient client, String query, PrintWriter out)
            throws CommandFailed, InterruptedException {
        String comparison = query + "&compare=" + new SecureRandom().nextLong();
        long deadlineNanos = System.nanoTime() + waitTime.toNanos();
        RowDisputes rows;
        try (NodeClient slowClient = nodeOptions.connect(client.address(), AUDIT_TIMEOUT)) {
            do {
                rows = slowClient.get(comparison, StatusJson::readRecovery).rows();
            } while (rows != null && rows.unfinished() > 0 && System.nanoTime() < deadlineNanos);
        }
        if (rows == null && !trusted.isEmpty()) {
            throw new CommandFailed(ExitCode.FAILURE, "Not done: --trust needs a comparison. " + NOT_COMPARED);
        } else if (rows == null) {
            out.println(NOT_COMPARED);
            return "";
        }
        RowChoice choice = new RowChoice(rows, trusted);
        choice.checkPartitions();
        out.print(choice.text());
        return choice.discardParameter();
    }

    private RecoveryDocument declare(NodeClient client, String query, String discard)
            throws CommandFailed, InterruptedException {
        try (NodeClient slowClient = nodeOptions.connect(client.address(), AUDIT_TIMEOUT)) {
            return slowClient.post(
                    query + "&discard=" + URLEncoder.encode(discard, StandardCharsets.UTF_8), StatusJson::readRecovery);
        }
    }

    /// Extends a refusal with what has happened to restored copies of data directories, because the operator may
    /// expect this command to bring their data back.
    private CommandFailed withCopyNote(CommandFailed refused, NodeStatus status) throws InterruptedException {
        try {
            List<RecoveryDocument> reports = fetchReports(addressesOf(status));
            String supersededReason = SupersededBackups.refusal(reports);
            String note =
                    supersededReason == null ? SupersededBackups.note(reports).strip() : "But " + supersededReason;
            return new CommandFailed(refused.exitCode(), (refused.getMessage() + " " + note).strip());
        } catch (CommandFailed unanswered) {
            return refused;
        }
    }

    private List<Address> addressesOf(NodeStatus status) throws CommandFailed {
        List<Address> addresses = new ArrayList<>();
        for (NodeStatus.Member member : status.members()) {
            Address address = Address.ofMember(member);
            if (remainingNames.contains(member.name()) && address == null) {
                throw new CommandFailed(ExitCode.FAILURE, "the HTTP address of " + member.name() + " is not known yet");
            } else if (remainingNames.contains(member.name()) && address != null) {
                addresses.add(address);
            }
        }
        return addresses;
    }

    private List<String> lostNodes(NodeStatus status) {
        return status.members().stream()
                .map(NodeStatus.Member::name)
                .filter(name -> !remainingNames.contains(name))
                .toList();
    }

    private List<RecoveryDocument> fetchReports(List<Address> remainingAddresses)
            throws CommandFailed, InterruptedException {
        List<RecoveryDocument> reports = new ArrayList<>();
        for (Address address : remainingAddresses) {
            try (NodeClient client = nodeOptions.connect(address, REQUEST_TIMEOUT)) {
                reports.add(client.get("/recover", StatusJson::readRecovery));
            }
        }
        return reports;
    }

    /// Waits until the remaining nodes serve, and returns false if they do not in time. Prints what the nodes are
    /// waiting for whenever that changes.
    private boolean awaitServing(List<Address> remainingAddresses, long recoveries, PrintWriter out)
            throws InterruptedException {
        long deadlineNanos = System.nanoTime() + waitTime.toNanos();
        Set<String> printedReasons = Set.of();
        while (System.nanoTime() < deadlineNanos && !Thread.currentThread().isInterrupted()) {
            Set<String> waitReasons = new TreeSet<>();
            for (Address address : remainingAddresses) {
                waitReasons.addAll(fetchWaitReasons(address, recoveries));
            }
            if (waitReasons.isEmpty()) {
                return true;
            } else if (!waitReasons.equals(printedReasons)) {
                out.println("Waiting for " + String.join("; ", waitReasons) + ".");
                out.flush();
                printedReasons = waitReasons;
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return false;
    }

    /// Returns what a node is still waiting for, or an empty list if it serves again.
    ///
    /// @param recoveries the number of recoveries that the cluster has had, including this one
    private List<String> fetchWaitReasons(Address address, long recoveries) throws InterruptedException {
        try (NodeClient client = nodeOptions.connect(address, REQUEST_TIMEOUT)) {
            RecoveryDocument node = client.get("/recover?progress=true", StatusJson::readRecovery);
            List<String> waitReasons = new ArrayList<>(Objects.requireNonNullElse(node.waitsFor(), List.of()));
            if (node.recoveries() < recoveries) {
                return List.of(node.node() + " to learn of the recovery");
            } else if (node.lacksData()) {
                waitReasons.add(node.node() + " to be filled");
            }
            return List.copyOf(waitReasons);
        } catch (CommandFailed unreachable) {
            return List.of("an answer from " + address);
        }
    }
}
