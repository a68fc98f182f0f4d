package io.murmur.lab.playground;

import io.murmur.lab.probe.Inspector;
import io.murmur.lab.probe.Protocol;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The state that the playground's page displays. Nodes are identified by their index, counted from 0.
///
/// @param key the key name that all rows share, without the namespace prefix
/// @param rows one row for each protocol; empty until the playground's namespaces exist
/// @param commands the most recent commands, newest first
/// @param recovery the events that followed the last heal or restart
record PlaygroundState(
        String key,
        List<Node> nodes,
        List<Link> links,
        List<Row> rows,
        List<Command> commands,
        Counters counters,
        Recovery recovery) {

    /// The state of one node.
    ///
    /// @param site the location of the node in the simulated network; null without such a network
    /// @param state `ready`, `starting`, `killed`, or `elsewhere` if another process started the node
    /// @param reaches the number of nodes that this node considers reachable, including itself
    record Node(String name, @Nullable String site, String state, int reaches) {}

    /// The state of the link between two nodes.
    ///
    /// @param baseMillis the round trip of the simulated network, or 0
    /// @param delayMillis the time that the user has added to that round trip
    /// @param kilobits the bandwidth in kbit/s; null if it is not limited
    record Link(
            int one,
            int other,
            boolean cut,
            double baseMillis,
            double delayMillis,
            @Nullable Long kilobits) {}

    /// The replicas of the key in one protocol.
    ///
    /// @param cells the replica on each node; null for a node that does not respond
    record Row(Protocol protocol, String key, List<Inspector.@Nullable Replica> cells) {

        /// Returns the values on which all nodes agree, or null if they do not agree.
        @Nullable
        List<String> agreed() {
            List<List<String>> values = cells.stream()
                    .filter(Objects::nonNull)
                    .map(Inspector.Replica::values)
                    .toList();
            return values.size() == cells.size() && values.stream().distinct().count() == 1 ? values.getFirst() : null;
        }
    }

    /// A command that the playground has sent.
    ///
    /// @param line the equivalent `redis-cli` command for a shell
    /// @param outcome `acknowledged`, `refused` or `unknown`
    record Command(int node, Protocol protocol, String line, String outcome, String reply, double millis) {}

    /// The number of writes with each outcome, and the anomalies that the checker has found.
    ///
    /// @param lost the number of keys whose replicas agree on a value that is older than an acknowledged write
    record Counters(long acknowledged, long refused, long unknown, long lost, long staleReads) {}

    /// The recording of one recovery.
    ///
    /// @param number the sequence number of the recovery; 0 if there has been none
    /// @param before the rows when the recovery began
    record Recovery(int number, boolean finished, List<Row> before, List<Event> events) {}

    /// A message between two nodes, or a change of a replica.
    ///
    /// @param millis the time since the recovery began
    /// @param kind the lower-case name of a [RecoveryLog.Phase], or `stored` for a change of a replica
    /// @param from the sender; for `stored`, the same as `to`
    /// @param protocol the protocol of the changed replica; null for a message
    /// @param replica the new state of the replica; null for a message
    record Event(
            long millis,
            String kind,
            int from,
            int to,
            @Nullable Protocol protocol,
            Inspector.@Nullable Replica replica) {}
}
