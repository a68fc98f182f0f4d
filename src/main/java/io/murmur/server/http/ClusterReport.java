package io.murmur.server.http;

import io.murmur.cluster.load.ClusterLoad;
import io.murmur.cluster.load.DelayScale;
import io.murmur.cluster.load.Interval;
import io.murmur.cluster.load.NodeSummary;
import io.murmur.cluster.load.Rates;
import io.murmur.cluster.load.Samples;
import io.murmur.machine.trace.Activity;
import io.murmur.server.http.status.Backups;
import io.murmur.server.http.status.ClusterDocument;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Builds the part of `/overview` that covers all nodes.
final class ClusterReport {

    private static final double P99 = 0.99;

    private record RowKey(@Nullable String namespace, boolean writes) {}

    private ClusterReport() {}

    /// Returns null while this node is not in a cluster.
    static @Nullable ClusterDocument of(NodeView view, boolean withNamespaces, boolean withHistory) {
        NodeView.ClusterFigures figures = view.clusterFigures(withNamespaces);
        if (figures == null) {
            return null;
        }
        ClusterLoad load = figures.load();
        List<NodeView.Member> members = view.members().stream()
                .sorted(Comparator.comparing(NodeView.Member::name))
                .toList();
        List<String> names = members.stream().map(NodeView.Member::name).toList();
        Backups backups = view.backups();
        return new ClusterDocument(
                backups == null ? null : backups.lastBackupAgeSeconds(),
                backups == null ? null : backups.restorable(),
                members.stream().map(member -> describe(member, figures)).toList(),
                withNamespaces ? namespaces(load) : null,
                withHistory ? HistoryReport.of(load.timeline(), names) : null);
    }

    private static ClusterDocument.Node describe(NodeView.Member member, NodeView.ClusterFigures figures) {
        Integer level = figures.featureLevels().get(member.name());
        ClusterLoad.Node node = figures.load().nodes().get(member.name());
        // A member that is reachable but does not reply may have been rolled back, so its old report says nothing.
        if (node == null || (member.reachable() && !node.isCurrent())) {
            return new ClusterDocument.Node(member.name(), null, null, level, null, null, null);
        }
        NodeSummary summary = node.summary();
        Interval interval = member.reachable() ? figures.load().currentInterval(member.name()) : null;
        Rates rates = interval == null ? null : Rates.of(interval);
        return new ClusterDocument.Node(
                member.name(),
                summary.version(),
                summary.commit().isEmpty() ? null : summary.commit(),
                level,
                member.reachable() ? Integer.valueOf(summary.connections()) : null,
                rates == null ? null : rates.perSecond(),
                rates == null ? null : rates.percentileSeconds(P99));
    }

    private static ClusterDocument.Namespaces namespaces(ClusterLoad load) {
        List<String> included = new ArrayList<>();
        Map<RowKey, Rates> sums = new LinkedHashMap<>();
        load.nodes().forEach((name, node) -> {
            Samples samples = node.samples();
            if (samples.millis() > 0) {
                included.add(name);
            }
            for (Samples.Row row : samples.rows()) {
                sums.computeIfAbsent(new RowKey(row.namespace(), row.writes()), _ -> new Rates(DelayScale.FINE))
                        .add(row.tally(), samples.millis());
            }
        });
        return new ClusterDocument.Namespaces(
                included,
                sums.entrySet().stream()
                        .map(sum -> loadOf(sum.getKey(), sum.getValue()))
                        .toList());
    }

    private static Activity.Load loadOf(RowKey row, Rates rates) {
        return new Activity.Load(
                row.namespace(),
                row.writes(),
                rates.perSecond(),
                rates.errorsPerSecond(),
                Objects.requireNonNullElse(rates.mean(), Activity.Delay.ZERO),
                Objects.requireNonNullElse(rates.percentileSeconds(P99), 0.0));
    }
}
