package io.murmur.load.operator;

import io.murmur.server.http.status.PlanDocument;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Checkers for what commands and disks show. Each returns a sentence for everything that is wrong.
final class Claims {

    /// Four segments: the one that is written, the one before it, one made ahead, and one kept for reuse.
    static final long LOG_BYTES_MAX = 256L << 20;

    private static final int STEWARDS_MIN = 3;

    private Claims() {}

    /// Judges the plan of a node after a command has said that the plan is done.
    ///
    /// @param members the names that the operator expects
    /// @param replicas of each partition
    static List<String> ofFinishedPlan(PlanDocument plan, List<String> members, int replicas, int partitions) {
        List<String> wrong = new ArrayList<>();
        if (plan.running() != null) {
            wrong.add("a plan still runs: " + plan.running());
        }
        List<String> found =
                plan.nodes().stream().map(PlanDocument.Node::name).sorted().toList();
        if (!found.equals(members.stream().sorted().toList())) {
            wrong.add("the members are " + found + ", not " + members);
        }
        plan.nodes().stream()
                .filter(node -> !node.state().equals("active") || node.replicas() == 0)
                .forEach(node -> wrong.add(node.name() + " is " + node.state() + " with " + node.replicas()));
        int held = plan.nodes().stream().mapToInt(PlanDocument.Node::replicas).sum();
        if (plan.replicas() != replicas || held != replicas * partitions) {
            wrong.add("the nodes hold " + held + " replicas with N = " + plan.replicas() + ", not "
                    + replicas * partitions + " with N = " + replicas);
        }
        long stewards = plan.nodes().stream().filter(PlanDocument.Node::steward).count();
        if (stewards < Math.min(STEWARDS_MIN, members.size())) {
            wrong.add("only " + stewards + " of " + members.size() + " members are stewards");
        }
        return wrong;
    }

    /// Judges the logs in a data directory: the replicated one, and that of the leaderless database.
    static List<String> ofLogs(Path dataDirectory) throws IOException {
        List<String> wrong = new ArrayList<>();
        for (String folder : List.of("partitions/log", "db")) {
            long bytes = logBytes(dataDirectory.resolve(folder));
            if (bytes > LOG_BYTES_MAX) {
                wrong.add(dataDirectory.getFileName() + "/" + folder + " has " + (bytes >> 20)
                        + " MiB of log, more than " + (LOG_BYTES_MAX >> 20));
            }
        }
        return wrong;
    }

    /// @throws IOException if there is no such folder, so that a new layout does not pass for an empty log
    private static long logBytes(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            // The length of a file that was deleted meanwhile is 0.
            return files.filter(file -> file.toString().endsWith(".log"))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }
}
