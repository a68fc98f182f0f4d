package io.murmur.cli.status;

import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.Sizes;
import io.murmur.server.http.status.Texts;
import io.murmur.tool.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Formats the sizes of namespaces and databases, and the tombstones of the nodes, for `murmur status`.
final class SizeTables {

    private static final String NONE = "-";

    private SizeTables() {}

    /// Returns the tables after an empty line, or an empty text if no node reports sizes.
    static String text(ClusterOverview overview) {
        Sizes sizes = overview.sizes();
        if (sizes == null) {
            return "";
        }
        TextTable table = new TextTable();
        addRows(table, "namespace", sizes.namespaces());
        // Without numbered databases, database 0 is only the sum of the namespaces.
        if (sizes.databases().stream().anyMatch(size -> !size.name().equals("0") || size.limit() != null)) {
            table.row(List.of());
            addRows(table, "database", sizes.databases());
        }
        return "\n" + table.text() + tombstones(overview);
    }

    private static void addRows(TextTable table, String title, List<Sizes.Size> sizes) {
        table.row(List.of(title, "keys", "size", "limit", "used", "when full", "evicted", "refused", "hit rate"));
        for (Sizes.Size size : sizes) {
            Sizes.Limit limit = size.limit();
            long lookups = size.hits() + size.misses();
            table.row(List.of(
                    size.name(),
                    String.valueOf(size.keys()),
                    Texts.bytes(size.bytes()),
                    limit == null ? NONE : Texts.bytes(limit.bytes()),
                    limit == null ? NONE : percent(size.bytes(), limit.bytes()),
                    limit == null ? NONE : limit.whenFull(),
                    String.valueOf(size.evictions()),
                    String.valueOf(size.refusals()),
                    lookups == 0 ? NONE : percent(size.hits(), lookups)));
        }
    }

    private static String percent(long part, long whole) {
        return String.format(Locale.ROOT, "%.1f%%", 100.0 * part / whole);
    }

    private static String tombstones(ClusterOverview overview) {
        List<String> counts = new ArrayList<>();
        for (NodeStatus status : overview.statuses()) {
            Sizes sizes = status.sizes();
            if (sizes != null && sizes.tombstones() > 0) {
                counts.add(sizes.tombstones() + " on " + status.node().name());
            }
        }
        return counts.isEmpty() ? "" : "Tombstones: " + String.join(", ", counts) + "\n";
    }
}
