package io.murmur.server.http;

import io.murmur.machine.trace.Activity;
import io.murmur.machine.trace.Span;
import io.murmur.server.http.status.CommandsDocument;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.Overview;
import java.time.Instant;

/// Builds the JSON documents that only the dashboard uses: `/overview` and `/commands`.
final class DashboardReport {

    private DashboardReport() {}

    static Overview overview(NodeView view, boolean withNamespaces, boolean withHistory) {
        // The overview omits the list of all partitions.
        NodeStatus status = StatusReport.of(view, false);
        Activity activity = view.activity();
        return new Overview(
                Overview.FORMAT,
                HealthReport.of(view, status),
                status,
                activity.seconds(),
                activity.loads(),
                ClusterReport.of(view, withNamespaces, withHistory));
    }

    static CommandsDocument commands(NodeView view) {
        Activity activity = view.activity();
        Names names = new Names(view.members());
        return new CommandsDocument(
                CommandsDocument.FORMAT,
                activity.seconds(),
                activity.hotKeys().stream().map(DashboardReport::describe).toList(),
                activity.slowCommands().stream()
                        .map(slowCommand -> describe(slowCommand, names))
                        .toList());
    }

    private static CommandsDocument.HotKey describe(Activity.HotKey hotKey) {
        return new CommandsDocument.HotKey(
                Preview.ofName(hotKey.key()),
                hotKey.key().database(),
                hotKey.namespace(),
                hotKey.readsPerSecond(),
                hotKey.writesPerSecond());
    }

    private static CommandsDocument.SlowCommand describe(Activity.SlowCommand slowCommand, Names names) {
        Span longestSpan = slowCommand.longest();
        return new CommandsDocument.SlowCommand(
                Instant.ofEpochMilli(slowCommand.wallMillis()).toString(),
                slowCommand.words(),
                slowCommand.client(),
                slowCommand.delay(),
                longestSpan == null ? null : longestSpan.stage().text() + " at " + names.of(longestSpan.node()));
    }
}
