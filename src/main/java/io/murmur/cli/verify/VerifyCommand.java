package io.murmur.cli.verify;

import io.murmur.cli.command.NodeAddressOptions;
import io.murmur.server.http.status.ConsensusVerification;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.StatusJson;
import io.murmur.server.http.status.Verification;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.Json;
import io.murmur.tool.NodeClient;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Implements `murmur verify`, which checks that all replicas agree.
///
/// The exit code is 0 if they agree and every row is intact. It is 1 if they do not or the check could not be
/// completed, and 2 for invalid arguments.
@Command(
        name = "verify",
        mixinStandardHelpOptions = true,
        description = {
            "Checks that all replicas of each partition hold the same data.",
            "One node collects the partition clock and the Merkle root of every replica. Each replica also"
                    + " checks every row against its checksum, its index and its Merkle tree. Keys that differ"
                    + " are listed.",
            "In raft and paxos namespaces, replicas compare their rows with each other.",
            "The exit code is 0 if all replicas agree and all rows are intact, otherwise 1."
        })
public final class VerifyCommand implements Callable<Integer> {

    /// The number of partitions per request if rows are read. It limits the duration of a request.
    private static final int PARTITIONS_PER_REQUEST = 8;

    private static final long PROGRESS_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = "--range",
            paramLabel = "FROM-TO",
            converter = PartitionRange.Converter.class,
            description = "The partitions to check, such as 0-15 or 7. Default: all.")
    private @Nullable PartitionRange range;

    @Option(names = "--quick", description = "Compare only clocks, Merkle roots and log positions. Do not read rows.")
    private boolean isQuick;

    @Option(names = "--json", description = "Print one JSON document with each replica's result for each partition.")
    private boolean isJson;

    @Mixin
    private final NodeAddressOptions nodeOptions;

    /// @param environment the environment variables
    public VerifyCommand(Map<String, String> environment) {
        this.nodeOptions = new NodeAddressOptions(environment);
    }

    @Override
    public Integer call() throws CommandFailed, InterruptedException {
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        try (NodeClient client = nodeOptions.connect()) {
            NodeStatus status = client.status();
            Verification merged = Verifications.merge(verifyRange(client, partitionsOf(status)));
            out.print(isJson ? Json.format(merged) : VerificationText.text(merged, client.address()));
            out.flush();
            return merged.verdict().equals(Verification.AGREED) ? ExitCode.OK : ExitCode.FAILURE;
        }
    }

    private PartitionRange partitionsOf(NodeStatus status) throws CommandFailed {
        NodeStatus.Cluster cluster = status.cluster();
        if (cluster == null) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "node " + status.node().name() + " belongs to no cluster yet: "
                            + status.node().detail());
        }
        int lastPartition = cluster.partitions() - 1;
        PartitionRange requested = range == null ? new PartitionRange(0, lastPartition) : range;
        if (requested.to() > lastPartition) {
            throw new CommandFailed(
                    ExitCode.USAGE, "--range is " + requested + "; this cluster has partitions 0 to " + lastPartition);
        }
        return requested;
    }

    /// @param silent the nodes that did not answer earlier requests. The node need not wait for them again
    private Verification verify(NodeClient client, PartitionRange part, Set<String> silent)
            throws CommandFailed, InterruptedException {
        String query = "/verify?partitions=" + part + "&read=" + !isQuick + "&all=" + isJson + "&ticket="
                + RandomGenerator.getDefault().nextLong(1, Long.MAX_VALUE)
                + silent.stream()
                        .map(node -> "&silent=" + URLEncoder.encode(node, StandardCharsets.UTF_8))
                        .collect(Collectors.joining());
        Verification result = client.get(query, StatusJson::readVerification);
        // A Raft group can hold a whole namespace, which may be too much for one request. Send the request again
        // while it makes progress. The node recognizes the random ticket, and continues where it stopped.
        long rows = 0;
        while (comparedRowsIfUnfinished(result) > rows) {
            rows = comparedRowsIfUnfinished(result);
            String kind = result.paxos() == null ? " rows with a leader" : " rows";
            printProgress("compared " + rows + kind + " in partitions " + part);
            result = Verifications.mergeContinuation(result, client.get(query, StatusJson::readVerification));
        }
        return result;
    }

    /// Returns the number of rows of Raft and Paxos groups that were compared so far, or 0 if all groups are
    /// finished.
    private static long comparedRowsIfUnfinished(Verification result) {
        long rows = 0;
        boolean isFinished = true;
        for (ConsensusVerificationText section : ConsensusVerificationText.sectionsOf(result)) {
            rows += section.result().rows();
            isFinished &= section.result().partitions().stream().allMatch(ConsensusVerification.Partition::finished);
        }
        return isFinished ? 0 : rows;
    }

    private void printProgress(String line) {
        PrintWriter progress = Objects.requireNonNull(spec).commandLine().getErr();
        progress.println(line);
        progress.flush();
    }

    private List<Verification> verifyRange(NodeClient client, PartitionRange requested)
            throws CommandFailed, InterruptedException {
        List<Verification> results = new ArrayList<>();
        int partitionsPerRequest = isQuick ? Integer.MAX_VALUE : PARTITIONS_PER_REQUEST;
        long lastProgressNanos = System.nanoTime();
        ArrayDeque<PartitionRange> pendingRanges = new ArrayDeque<>(requested.split(partitionsPerRequest));
        Set<String> silent = new TreeSet<>();
        while (!pendingRanges.isEmpty()) {
            PartitionRange part = pendingRanges.remove();
            Verification result = verify(client, part, silent);
            silent.addAll(result.silent());
            if (!result.finished() && part.from() < part.to()) {
                // Split the range, so that each partition has more time.
                part.halves().reversed().forEach(pendingRanges::addFirst);
                continue;
            }
            results.add(result);
            if (System.nanoTime() - lastProgressNanos > PROGRESS_INTERVAL_NANOS) {
                lastProgressNanos = System.nanoTime();
                printProgress(VerificationText.progress(
                        Verifications.merge(results), new PartitionRange(requested.from(), part.to()), requested.to()));
            }
        }
        return results;
    }
}
