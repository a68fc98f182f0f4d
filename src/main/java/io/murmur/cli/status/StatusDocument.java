package io.murmur.cli.status;

import io.murmur.server.http.status.Backups;
import io.murmur.server.http.status.SelfRepair;
import io.murmur.tool.Json;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The output of `murmur status --json`.
///
/// @param healthy whether every node replied and is ready, no partition lacks a replica, and self-repair needs no
///     operator
/// @param warnings a message for each problem
/// @param nodes each node with its status, or with the reason why it did not reply
/// @param selfRepair what self-repair is doing; omitted if no node reports it
/// @param backups the change feeds, the backups and the last rehearsal; omitted if no node reports them
record StatusDocument(
        boolean healthy,
        List<String> warnings,
        List<ClusterOverview.Row> nodes,
        @Nullable SelfRepair selfRepair,
        @Nullable Backups backups) {

    StatusDocument {
        warnings = List.copyOf(warnings);
        nodes = List.copyOf(nodes);
    }

    static String text(ClusterOverview overview) {
        return Json.format(new StatusDocument(
                overview.isHealthy(),
                Warnings.of(overview),
                overview.rows(),
                overview.selfRepair(),
                overview.backups()));
    }
}
