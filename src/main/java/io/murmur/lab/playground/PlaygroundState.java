package io.murmur.lab.playground;

import io.murmur.lab.probe.Inspector;
import io.murmur.lab.probe.Protocol;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What the page of the playground shows. Nodes are counted from 0.
///
/// @param key the name that all rows share, after their namespace
/// @param rows empty until the namespaces of the playground exist
/// @param commands the latest ones, newest first
/// @param recovery what followed the last heal or restart
record PlaygroundState(
        String key,
        List<Node> nodes,
        List<Link> links,
        List<Row> rows,
        List<Command> commands,
        Counters counters,
        Recovery recovery) {

    /// @param state `ready`, `starting`, `killed`, or `elsewhere` if another process has started it
    /// @param reaches how many nodes it considers reachable, itself included
    record Node(String name, String state, int reaches) {}

    record Link(int one, int other, boolean cut, double delayMillis) {}

    /// The key in one protocol.
    ///
    /// @param cells by node; null where a node does not answer
    record Row(Protocol protocol, String key, List<Inspector.@Nullable Replica> cells) {

        /// The values on which all nodes agree; null if they do not.
        @Nullable
        List<String> agreed() {
            List<List<String>> values = cells.stream()
                    .filter(Objects::nonNull)
                    .map(Inspector.Replica::values)
                    .toList();
            return values.size() == cells.size() && values.stream().distinct().count() == 1 ? values.getFirst() : null;
        }
    }

    /// @param line the same command for a shell
    /// @param outcome `acknowledged`, `refused` or `unknown`
    record Command(int node, Protocol protocol, String line, String outcome, String reply, double millis) {}

    /// The writes by outcome, and what the checker has found.
    ///
    /// @param lost keys whose replicas agree on a value that is older than an acknowledged write
    record Counters(long acknowledged, long refused, long unknown, long lost, long staleReads) {}

    /// @param number tells it from earlier ones; 0 if there was none
    /// @param before the rows when it began
    record Recovery(int number, boolean finished, List<Row> before, List<Event> events) {}

    /// A message between two nodes, or a change of a replica.
    ///
    /// @param millis since the recovery began
    /// @param kind a word of [RecoveryLog.Phase], or `stored`
    /// @param from the sender; for `stored`, the same as `to`
    /// @param protocol null for a message, as is `replica`
    record Event(
            long millis,
            String kind,
            int from,
            int to,
            @Nullable Protocol protocol,
            Inspector.@Nullable Replica replica) {}
}
