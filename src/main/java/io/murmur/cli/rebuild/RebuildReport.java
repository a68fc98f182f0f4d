package io.murmur.cli.rebuild;

import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.RebuildDocument;
import io.murmur.server.http.status.Sizes;
import io.murmur.tool.TextTable;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/// What `murmur rebuild-region` discards and keeps, and how far it has come. `--json` prints this record.
///
/// @param state `preview` if nothing was done, `running` if the rebuild goes on in the background, or `done`
/// @param resumes whether an earlier run of the command has already discarded the data
/// @param discardedKeys the estimated number of keys in each leaderless namespace
/// @param keptKeys the same for the `raft` and `paxos` namespaces
/// @param waitsFor what a running rebuild is waiting for
record RebuildReport(
        int format,
        String state,
        String source,
        boolean resumes,
        Map<String, Long> discardedKeys,
        Map<String, Long> keptKeys,
        List<String> notes,
        List<String> waitsFor) {

    private static final int FORMAT = 1;
    private static final String PREVIEW = "preview";
    private static final String RUNNING = "running";
    private static final String DONE = "done";

    static RebuildReport of(String source, NodeStatus status, RebuildDocument check) {
        Map<String, Long> discarded = new TreeMap<>();
        Map<String, Long> kept = new TreeMap<>();
        for (NodeStatus.Namespace namespace :
                Objects.requireNonNull(status.cluster()).namespaces()) {
            long keys = Stream.ofNullable(status.sizes())
                    .flatMap(sizes -> sizes.namespaces().stream())
                    .filter(size -> size.name().equals(namespace.name()))
                    .mapToLong(Sizes.Size::keys)
                    .sum();
            if (!List.of("active", "passive").contains(namespace.protocol())) {
                kept.put(namespace.name(), keys);
            } else if (check.discards()) {
                discarded.put(namespace.name(), keys);
            }
        }
        return new RebuildReport(FORMAT, PREVIEW, source, !check.discards(), discarded, kept, check.notes(), List.of());
    }

    /// Returns the report after the wait.
    RebuildReport after(List<String> reasons) {
        return new RebuildReport(
                format, reasons.isEmpty() ? DONE : RUNNING, source, resumes, discardedKeys, keptKeys, notes, reasons);
    }

    boolean hasSucceeded() {
        return state.equals(DONE);
    }

    String preview() {
        StringBuilder text = new StringBuilder();
        if (resumes) {
            text.append("This region has already discarded its old data, and discards nothing more. To rebuild it")
                    .append(" again, first unlink it in the other regions.\n");
        } else {
            TextTable table = new TextTable();
            table.row(List.of("namespace", "keys", "rebuild"));
            discardedKeys.forEach((name, keys) -> table.row(List.of(name, keys.toString(), "discards them")));
            keptKeys.forEach((name, keys) -> table.row(List.of(name, keys.toString(), "keeps them")));
            text.append(table.text())
                    .append("Leaderless writes that have not reached ")
                    .append(source)
                    .append(" are discarded. Raft and paxos keys, users and functions stay.\n");
        }
        notes.forEach(note -> text.append(note).append('\n'));
        return text.toString();
    }

    String conclusion() {
        return switch (state) {
            case PREVIEW ->
                "Nothing was done. To rebuild this region, add --accept-loss. --save TARGET keeps a backup.";
            case DONE -> "The region is rebuilt: it serves, and its links are up.";
            default ->
                "The rebuild has not finished, and continues in the background. Run this command again to wait for it.";
        };
    }
}
