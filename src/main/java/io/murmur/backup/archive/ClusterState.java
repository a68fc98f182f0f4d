package io.murmur.backup.archive;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// What a backup holds besides keys.
///
/// @param startedAt when the backup began
/// @param users in the form of `ACL LIST`
/// @param scripts Lua sources, with one character for each byte (ISO 8859-1)
/// @param fencingTokens the highest token that was issued, by the name of the namespace
public record ClusterState(
        Instant startedAt,
        List<Namespace> namespaces,
        List<String> users,
        List<String> scripts,
        Map<String, Long> fencingTokens) {

    /// A namespace of the cluster.
    ///
    /// @param planWords the arguments after `bin/murmur plan namespace` that create it
    public record Namespace(String name, String protocol, List<String> planWords) {

        public Namespace {
            planWords = List.copyOf(planWords);
        }
    }

    public ClusterState {
        namespaces = List.copyOf(namespaces);
        users = List.copyOf(users);
        scripts = List.copyOf(scripts);
        fencingTokens = Collections.unmodifiableMap(new TreeMap<>(fencingTokens));
    }
}
