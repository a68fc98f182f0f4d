package io.murmur.server.http.status;

import java.util.List;

/// A summary of the cluster's health, as one node sees it. Immutable.
///
/// @param level "healthy", "warning" or "failing"
/// @param sentence the summary, in one sentence
/// @param advice what the operator should do; empty if no action is needed
/// @param warnings messages about further problems
public record ClusterHealth(String level, String sentence, String advice, List<String> warnings) {

    public ClusterHealth {
        warnings = List.copyOf(warnings);
    }
}
