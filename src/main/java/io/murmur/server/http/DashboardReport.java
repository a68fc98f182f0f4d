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

    static Overview overview(NodeView view) {
        // The overview omits the list of all partitions.
        NodeStatus status = StatusReport.of(view, false);
        Activity activity = view.activity();
        return new Overview(
                Overview.FORMAT, HealthReport.of(view, status), status, activity.seconds(), activity.loads());
    }

    static CommandsDocument commands(NodeView view) {
        Activity activity = view.activity();
        Names names = new Names(view.members());
        return new CommandsDocument(
                CommandsDocument.FORMAT,
                activity.seconds(),
                activity.hotKeys().stream().map(DashboardReport::describe).toList(),
                activity.slowCommands().stream()
                        .map(slow -> describe(slow, names))
                        .toList());
    }

    private static CommandsDocument.HotKey describe(Activity.HotKey hot) {
        return new CommandsDocument.HotKey(
                Preview.ofName(hot.key()),
                hot.key().database(),
                hot.namespace(),
                hot.readsPerSecond(),
                hot.writesPerSecond());
    }

    private static CommandsDocument.SlowCommand describe(Activity.SlowCommand slow, Names names) {
        Span longest = slow.longest();
        return new CommandsDocument.SlowCommand(
                Instant.ofEpochMilli(slow.wallMillis()).toString(),
                slow.words(),
                slow.client(),
                slow.delay(),
                longest == null ? null : longest.stage().text() + " at " + names.of(longest.node()));
    }
}
