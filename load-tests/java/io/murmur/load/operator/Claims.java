package io.murmur.load.operator;

import io.murmur.server.http.status.PlanDocument;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Checks the output of commands and the contents of disks. Each method returns one message for each problem.
final class Claims {

    /// The limit for a log, which is four segments: the current one, the previous one, a preallocated one, and one
    /// kept for reuse.
    static final long LOG_BYTES_MAX = 256L << 20;

    private static final int STEWARDS_MIN = 3;

    private Claims() {}

    /// Checks the plan that a node reports, after a command has said that the plan is finished.
    ///
    /// @param members the names that the operator expects
    /// @param replicas the expected number of replicas of each partition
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

    /// Checks the sizes of the logs in a data directory: the replicated log, and the two of the leaderless database.
    static List<String> ofLogs(Path dataDirectory) throws IOException {
        List<String> wrong = new ArrayList<>();
        for (String folder : List.of("partitions/log", "db", "db/journal")) {
            // The journal exists only from the first write to a clean stop.
            boolean isAbsent = folder.endsWith("journal") && !Files.exists(dataDirectory.resolve(folder));
            long bytes = isAbsent ? 0 : logBytes(dataDirectory.resolve(folder));
            if (bytes > LOG_BYTES_MAX) {
                wrong.add(dataDirectory.getFileName() + "/" + folder + " has " + (bytes >> 20)
                        + " MiB of log, more than " + (LOG_BYTES_MAX >> 20));
            }
        }
        return wrong;
    }

    /// @throws IOException if the directory does not exist, so that a changed layout is not mistaken for an empty
    ///     log
    private static long logBytes(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            // A file that was deleted in the meantime has the length 0.
            return files.filter(file -> file.toString().endsWith(".log"))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }
}
