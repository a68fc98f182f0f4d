package io.murmur.server.http.status;

import java.util.List;

/// The health of a cluster in one sentence, as one node sees it. Immutable.
///
/// @param level healthy, warning or failing
/// @param advice what to do; empty if nothing is needed
/// @param warnings sentences about further problems
public record ClusterHealth(String level, String sentence, String advice, List<String> warnings) {

    public ClusterHealth {
        warnings = List.copyOf(warnings);
    }
}
