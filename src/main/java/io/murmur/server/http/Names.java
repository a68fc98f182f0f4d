package io.murmur.server.http;

import io.murmur.machine.NodeId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/// Converts node ids and enum constants to human-readable names.
final class Names {

    private final Map<NodeId, String> names = new TreeMap<>();

    Names(List<NodeView.Member> members) {
        for (NodeView.Member member : members) {
            if (member.id() != null) {
                names.put(member.id(), member.name());
            }
        }
    }

    /// Also names the nodes of linked clusters.
    Names(NodeView view) {
        this(view.members());
        names.putAll(view.linkedNames());
    }

    /// Returns the name of a node, or its id if the name is unknown.
    String of(NodeId node) {
        return names.getOrDefault(node, node.toString());
    }

    /// Returns the name of a constant as lower-case words: `WITHOUT_LEADER` becomes "without leader".
    static String humanize(Enum<?> constant) {
        return String.join(" ", List.of(constant.name().toLowerCase(Locale.ROOT).split("_", -1)));
    }
}
