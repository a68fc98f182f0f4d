package io.murmur.cli.status;

import io.murmur.tool.Json;
import java.util.List;

/// The JSON output.
///
/// @param healthy whether every node answers and is ready, and no partition lacks a replica
/// @param warnings one sentence for each problem
/// @param nodes each with its status, or the reason why it did not answer
record StatusDocument(boolean healthy, List<String> warnings, List<ClusterPicture.Row> nodes) {

    StatusDocument {
        warnings = List.copyOf(warnings);
        nodes = List.copyOf(nodes);
    }

    static String text(ClusterPicture picture) {
        return Json.of(new StatusDocument(picture.isHealthy(), Warnings.of(picture), picture.rows()));
    }
}
