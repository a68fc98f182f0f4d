package io.murmur.cli.status;

import io.murmur.tool.Json;
import java.util.List;

/// The output of `murmur status --json`.
///
/// @param healthy whether every node replied and is ready, and no partition lacks a replica
/// @param warnings a message for each problem
/// @param nodes each node with its status, or with the reason why it did not reply
record StatusDocument(boolean healthy, List<String> warnings, List<ClusterOverview.Row> nodes) {

    StatusDocument {
        warnings = List.copyOf(warnings);
        nodes = List.copyOf(nodes);
    }

    static String text(ClusterOverview overview) {
        return Json.format(new StatusDocument(overview.isHealthy(), Warnings.of(overview), overview.rows()));
    }
}
