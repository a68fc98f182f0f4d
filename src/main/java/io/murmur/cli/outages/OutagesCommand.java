package io.murmur.cli.outages;

import io.murmur.cli.command.NodeAddressOptions;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.OutageDocument;
import io.murmur.server.http.status.StatusJson;
import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.Json;
import io.murmur.tool.NodeClient;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Implements `murmur outages`, which shows the network partitions that the nodes have observed.
///
/// The exit code is 0 if every node replied and has converged with all others again. Otherwise it is 1, or 2 for
/// invalid arguments.
@Command(
        name = "outages",
        aliases = "cuts",
        mixinStandardHelpOptions = true,
        description = {
            "Shows when nodes could not reach each other, as each side saw it. For each outage, it shows"
                    + " what was written during it, what was fetched afterwards, how long the replicas took to"
                    + " converge, what happened to keys that both sides wrote, and on which keys two clients may both"
                    + " have won.",
            "Queries every node. The exit code is 0 if all respond and have converged again, otherwise 1."
        })
public final class OutagesCommand implements Callable<Integer> {

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--json", description = "Print one JSON document with what each node saw.")
    private boolean isJson;

    @Option(
            names = "--starts",
            description = "Also show the catch-up after each node start, even if no data was missing.")
    private boolean showsStarts;

    @Mixin
    private final NodeAddressOptions nodeOptions;

    /// @param environment the environment variables
    public OutagesCommand(Map<String, String> environment) {
        this.nodeOptions = new NodeAddressOptions(environment);
    }

    /// The output of `murmur outages --json`.
    ///
    /// @param silent the nodes that did not reply, each with the reason
    private record Document(List<OutageDocument> nodes, List<String> silent) {}

    @Override
    public Integer call() throws CommandFailed, InterruptedException {
        List<OutageDocument> histories = new ArrayList<>();
        List<String> silent = new ArrayList<>();
        NodeStatus status;
        try (NodeClient firstClient = nodeOptions.connect()) {
            histories.add(firstClient.get("/cuts", StatusJson::readOutages));
            status = firstClient.status();
            for (NodeStatus.Member member : status.members()) {
                if (!member.self()) {
                    fetchHistory(member, histories, silent);
                }
            }
        }
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        out.print(isJson ? Json.format(new Document(histories, silent)) : text(histories, silent, status));
        out.flush();
        return silent.isEmpty() && histories.stream().allMatch(OutagesCommand::hasConverged)
                ? ExitCode.OK
                : ExitCode.FAILURE;
    }

    private static List<String> namespacesWith(String protocol, NodeStatus status) {
        NodeStatus.Cluster cluster = status.cluster();
        return cluster == null
                ? List.of()
                : cluster.namespaces().stream()
                        .filter(namespace -> protocol.equals(namespace.protocol()))
                        .map(NodeStatus.Namespace::name)
                        .toList();
    }

    private static String notCountedNote(String kind, List<String> namespaces) {
        return namespaces.isEmpty()
                ? ""
                : "Not counted: writes in " + kind + " (" + String.join(", ", namespaces)
                        + "). There, only a side with most replicas of a key can write it.\n";
    }

    private void fetchHistory(NodeStatus.Member member, List<OutageDocument> histories, List<String> silent)
            throws InterruptedException {
        Address address = Address.ofMember(member);
        if (address == null) {
            silent.add(member.name() + " has no known HTTP address");
            return;
        }
        try (NodeClient client = nodeOptions.connect(address, REQUEST_TIMEOUT)) {
            histories.add(client.get("/cuts", StatusJson::readOutages));
        } catch (CommandFailed failed) {
            silent.add(member.name() + " did not report its outages: "
                    + String.valueOf(failed.getMessage()).replace("; " + Address.NOT_FOUND_ADVICE, ""));
        }
    }

    /// Returns whether the node has converged with every other node since their last outage.
    private static boolean hasConverged(OutageDocument history) {
        Set<String> seenPeers = new HashSet<>();
        return history.cuts().stream()
                // The outages are listed newest first, so this keeps the latest outage of each peer.
                .filter(outage -> seenPeers.add(outage.peer()))
                .allMatch(outage -> outage.agreedSeconds() != null);
    }

    private String text(List<OutageDocument> histories, List<String> silent, NodeStatus status) {
        StringBuilder text = new StringBuilder();
        List<SharedOutage> outages = SharedOutage.groupByTime(
                histories.stream().map(this::withoutUneventfulStarts).toList());
        text.append(SharedOutageText.text(outages));
        if (!outages.isEmpty()) {
            text.append(notCountedNote("namespaces with a leader", namespacesWith("raft", status)))
                    .append(notCountedNote("paxos namespaces", namespacesWith("paxos", status)));
        }
        silent.forEach(message -> text.append(message).append('\n'));
        boolean haveAllConverged = silent.isEmpty() && histories.stream().allMatch(OutagesCommand::hasConverged);
        text.append(
                outages.isEmpty() && haveAllConverged
                        ? "No node remembers a network partition.\n"
                        : haveAllConverged
                                ? "All nodes have converged again.\n"
                                : "Not all nodes have converged again.\n");
        return text.toString();
    }

    /// Removes the entries for node starts after which no data was missing, unless `--starts` is given.
    private OutageDocument withoutUneventfulStarts(OutageDocument history) {
        return new OutageDocument(
                history.format(),
                history.node(),
                history.cluster(),
                history.at(),
                history.cuts().stream()
                        .filter(outage -> showsStarts
                                || !outage.sinceStart()
                                || outage.objects() > 0
                                || outage.conflictingDecisions() > 0
                                || outage.agreedSeconds() == null)
                        .toList());
    }
}
