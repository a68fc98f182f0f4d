package io.murmur.cluster.bootstrap.durable;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Invariant;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The settings on which all nodes must agree before they form a cluster.
///
/// @param nodes the configured names (`murmur.cluster.nodes`), sorted
/// @param leftOut names without which the cluster is formed in an emergency
///     (`murmur.cluster.dangerously-form-without`), sorted; normally empty
/// @param replicas N (`murmur.cluster.replicas`)
/// @param partitions Q (`murmur.cluster.partitions`)
/// @param settings the settings of the namespaces (`murmur.namespaces`) as a canonical text, or a hash of it: equal
///     texts mean equal settings
public record ClusterTerms(List<String> nodes, List<String> leftOut, int replicas, int partitions, String settings) {

    /// Maximum number of names.
    public static final int NODES_MAX = 1024;

    /// Maximum length of the settings, in characters.
    public static final int SETTINGS_LENGTH_MAX = 16_384;

    private static final int NAME_LENGTH_MAX = 255;
    private static final int REPLICAS_MAX = 64;
    private static final int PARTITIONS_MAX = 16_384;

    /// Validates the terms.
    ///
    /// @throws IllegalArgumentException if they are invalid; the message contains the configuration key, its value
    ///     and the allowed values
    public ClusterTerms {
        nodes = nodes.stream().sorted().toList();
        leftOut = leftOut.stream().sorted().toList();
        String validationError = validationError(nodes, leftOut, replicas, partitions, settings);
        if (validationError != null) {
            throw new IllegalArgumentException(validationError);
        }
    }

    private static @Nullable String validationError(
            List<String> nodes, List<String> leftOut, int replicas, int partitions, String settings) {
        String listProblem = listError("murmur.cluster.nodes", nodes);
        listProblem = listProblem == null ? listError("murmur.cluster.dangerously-form-without", leftOut) : listProblem;
        int members = nodes.size() - leftOut.size();
        if (listProblem != null) {
            return listProblem;
        } else if (!nodes.containsAll(leftOut)) {
            return "murmur.cluster.dangerously-form-without is " + leftOut
                    + "; it may name only nodes of murmur.cluster.nodes, which is " + nodes;
        } else if (members == 0) {
            return "murmur.cluster.nodes is " + nodes + " and murmur.cluster.dangerously-form-without is " + leftOut
                    + "; at least one node must be left to form a cluster";
        } else if (replicas < 1 || replicas > Math.min(members, REPLICAS_MAX)) {
            return "murmur.cluster.replicas is " + replicas + "; it must be from 1 to "
                    + Math.min(members, REPLICAS_MAX) + ", since the cluster is formed of " + members + " nodes";
        } else if (partitions < 1 || partitions > PARTITIONS_MAX || Integer.bitCount(partitions) != 1) {
            return "murmur.cluster.partitions is " + partitions + "; it must be a power of two from 1 to "
                    + PARTITIONS_MAX;
        } else if (settings.length() > SETTINGS_LENGTH_MAX) {
            return "murmur.namespaces takes " + settings.length() + " characters; at most " + SETTINGS_LENGTH_MAX
                    + " are allowed";
        }
        return null;
    }

    private static @Nullable String listError(String key, List<String> names) {
        if (names.size() > NODES_MAX) {
            return key + " has " + names.size() + " names; at most " + NODES_MAX + " are allowed";
        }
        for (int index = 0; index < names.size(); index++) {
            String name = names.get(index);
            if (name.isBlank() || name.length() > NAME_LENGTH_MAX) {
                return key + " has the name \"" + name + "\"; names have 1 to " + NAME_LENGTH_MAX + " characters";
            } else if (index > 0 && name.equals(names.get(index - 1))) {
                // The names are sorted, so duplicates are neighbours.
                return key + " is " + names + "; it names " + name + " twice, but each name must be unique";
            }
        }
        return null;
    }

    /// Returns whether a cluster with these terms has numbered databases from the beginning.
    public boolean hasDatabases() {
        return SettingsText.hasDatabases(settings);
    }

    /// Returns the names of the founding members, sorted.
    public List<String> members() {
        return nodes.stream().filter(name -> !leftOut.contains(name)).toList();
    }

    /// Returns the only node that may form the cluster, which is the node with the lowest name.
    public String proposer() {
        return members().getFirst();
    }

    /// Returns a substitute id for the node `name`: its position in [#nodes]. Messages are addressed this way while
    /// the real ids are unknown.
    public NodeId placeholderIdOf(String name) {
        int place = nodes.indexOf(name);
        Invariant.check(place >= 0, () -> name + " is not declared");
        return new NodeId(place);
    }

    /// Returns the node name for a substitute id from [#placeholderIdOf].
    public String nameOfPlaceholder(NodeId place) {
        return nodes.get((int) place.bits());
    }

    /// Returns a message for operators that lists all differences to `other`, or null if there are none.
    ///
    /// @param where the location of the other terms as the end of a sentence, such as "on node b"
    public @Nullable String differenceTo(ClusterTerms other, String where) {
        List<TermsDifference> differences = TermsDifference.between(this, other);
        return differences.isEmpty()
                ? null
                : differences.stream()
                                .map(difference -> difference.key() + " is " + difference.here() + " here, but "
                                        + difference.there() + " " + where)
                                .collect(Collectors.joining(", "))
                        + "; a cluster is formed only when all nodes agree";
    }

    public void writeTo(BytesWriter out) {
        Texts.writeAll(out, nodes);
        Texts.writeAll(out, leftOut);
        out.varint(replicas).varint(partitions);
        Texts.write(out, settings);
    }

    /// Decodes terms.
    ///
    /// @throws MalformedBytes when the bytes are not valid terms
    public static ClusterTerms readFrom(BytesReader in) {
        List<String> nodes = Texts.readAll(in, NODES_MAX);
        List<String> leftOut = Texts.readAll(in, NODES_MAX);
        int replicas = in.count(REPLICAS_MAX);
        int partitions = in.count(PARTITIONS_MAX);
        String settings = Texts.read(in);
        String validationError = isAscending(nodes) && isAscending(leftOut)
                ? validationError(nodes, leftOut, replicas, partitions, settings)
                : "the declared names are not in their order";
        if (validationError != null) {
            throw new MalformedBytes(validationError);
        }
        return new ClusterTerms(nodes, leftOut, replicas, partitions, settings);
    }

    private static boolean isAscending(List<String> names) {
        return names.equals(List.copyOf(new TreeSet<>(names)));
    }
}
