package io.murmur.cli.status;

import io.murmur.cluster.bootstrap.durable.RepairRecord;
import io.murmur.cluster.selfrepair.SelfRepairStatus;
import io.murmur.server.http.status.Backups;
import io.murmur.server.http.status.ClusterDocument;
import io.murmur.server.http.status.LinkStatus;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.SelfRepair;
import io.murmur.server.http.status.Texts;
import io.murmur.tool.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Formats the status as human-readable text: first the problems, then tables of the nodes, of the sizes, and of which
/// node can reach which.
final class StatusText {

    private static final int ID_DIGITS = 8;
    private static final String UNKNOWN = "?";

    private StatusText() {}

    static String text(ClusterOverview overview) {
        StringBuilder text = new StringBuilder();
        Warnings.of(overview)
                .forEach(warning -> text.append("! ").append(warning).append('\n'));
        if (overview.statuses().isEmpty()) {
            return text.append(overview.hasAnyResponse() ? "No node returned its status.\n" : "No node answered.\n")
                    .toString();
        }
        if (Warnings.ofNodes(overview).isEmpty()) {
            int count = overview.rows().size();
            text.append(count == 1 ? "The only node is ready.\n" : "All " + count + " nodes are ready.\n");
        }
        return text.append('\n')
                .append(cluster(overview))
                .append(nodes(overview))
                .append(links(overview))
                .append(SizeTables.text(overview))
                .append('\n')
                .append(reachabilityTable(overview))
                .append(SuspicionTable.text(overview))
                .append(gossipTable(overview))
                .toString();
    }

    private static String cluster(ClusterOverview overview) {
        for (NodeStatus status : overview.statuses()) {
            NodeStatus.Cluster cluster = status.cluster();
            if (cluster != null) {
                StringBuilder text = new StringBuilder("Cluster " + cluster.id() + ": " + cluster.partitions()
                        + " partitions with " + cluster.owners()
                        + (cluster.owners() == 1 ? " replica each" : " replicas each"));
                cluster.namespaces()
                        .forEach(namespace ->
                                text.append(", ").append(namespace.name()).append(describeProtocol(namespace)));
                return text.append('\n')
                        .append(leaders(overview))
                        .append(selfRepair(overview.selfRepair()))
                        .append(backups(overview.backups()))
                        .append('\n')
                        .toString();
            }
        }
        return "";
    }

    /// Returns a line with the state of self-repair and one with its last repair, or nothing if it is switched
    /// off. It is also off during an upgrade, which is shown.
    private static String selfRepair(@Nullable SelfRepair selfRepair) {
        if (selfRepair == null
                || selfRepair
                        .message()
                        .equals(SelfRepairStatus.off(RepairRecord.NONE).message())) {
            return "";
        }
        SelfRepair.Last last = selfRepair.last();
        return "Self-repair (" + selfRepair.state() + "): " + selfRepair.message() + "\n"
                + (last == null
                        ? ""
                        : "Last repair, " + Texts.duration(last.ageSeconds()) + " ago: " + last.message() + "\n");
    }

    /// Returns a line about the last backup and the last rehearsal, and one about the change feeds if there are any.
    private static String backups(@Nullable Backups backups) {
        if (backups == null) {
            return "";
        }
        String text = "Last backup: " + ago(backups.lastBackupAgeSeconds()) + ". Last rehearsal: "
                + ago(backups.lastRehearsalAgeSeconds()) + ".\n";
        if (backups.feeds().isEmpty()) {
            return text;
        }
        ClusterDocument.Restorable period = backups.restorable();
        return text + "Change feeds: " + String.join(", ", backups.feeds()) + ". "
                + (period == null
                        ? "No follower backs them up.\n"
                        : "Restorable from " + ago(period.oldestAgeSeconds()) + " until "
                                + ago(period.newestAgeSeconds()) + ".\n");
    }

    private static String ago(@Nullable Double ageSeconds) {
        return ageSeconds == null ? "none" : Texts.duration(ageSeconds) + " ago";
    }

    /// Returns a line for each namespace that has a leader. No leader is elected until the first command needs one.
    private static String leaders(ClusterOverview overview) {
        Map<String, List<String>> leaders = new TreeMap<>();
        for (NodeStatus status : overview.statuses()) {
            Map<String, Integer> partitionsLed =
                    status.led() == null ? Map.of() : status.led().leads();
            partitionsLed.forEach((namespace, count) -> leaders.computeIfAbsent(namespace, _ -> new ArrayList<>())
                    .add(status.node().name() + (count == 1 ? "" : " (" + count + " partitions)")));
        }
        StringBuilder text = new StringBuilder();
        leaders.forEach((namespace, nodes) ->
                text.append("Namespace " + namespace + " is led by " + String.join(", ", nodes) + "\n"));
        return text.toString();
    }

    private static String links(ClusterOverview overview) {
        List<LinkStatus> links = LinkStatus.combine(overview.statuses());
        TextTable table = new TextTable();
        table.row(List.of("link", "state", "behind", "round trip", "sent", "uncompressed", "address"));
        links.forEach(link -> table.row(List.of(
                link.name(),
                link.condition() == null || LinkStatus.OK.equals(link.condition())
                        ? link.state()
                        : link.state() + ", " + link.condition(),
                Texts.seconds(link.behindSeconds()),
                link.problem() == null ? Texts.seconds(link.roundTripSeconds()) : "-",
                Texts.bytes(link.sentBytes()),
                Texts.bytes(link.uncompressedBytes()),
                link.address())));
        return links.isEmpty() ? "" : "\n" + table.text();
    }

    private static String nodes(ClusterOverview overview) {
        TextTable table = new TextTable();
        table.row(List.of("node", "state", "id", "epoch", "keys", "reads/s", "writes/s", "disk free"));
        overview.rows().forEach(row -> table.row(node(row, overview)));
        double reads = 0;
        double writes = 0;
        long keys = 0;
        long maxKeysOnOneNode = 0;
        for (NodeStatus status : overview.statuses()) {
            reads += status.traffic().readsPerSecond();
            writes += status.traffic().writesPerSecond();
            // Count each key only at its first replica, so that it is not counted once for each replica.
            keys += status.keys().ownedFirst();
            maxKeysOnOneNode = Math.max(maxKeysOnOneNode, status.keys().owned());
        }
        // The sum misses keys whose first replica did not reply. The cluster has at least as many keys as any single
        // node.
        keys = Math.max(keys, maxKeysOnOneNode);
        boolean haveAllReplied = overview.statuses().size() == overview.rows().size();
        table.row(List.of(
                "all", "", "", "", (haveAllReplied ? "" : ">= ") + keys, Texts.rate(reads), Texts.rate(writes), ""));
        return table.text();
    }

    private static List<String> node(ClusterOverview.Row row, ClusterOverview overview) {
        NodeStatus status = row.status();
        if (status == null) {
            return List.of(
                    row.name(),
                    overview.hasStoppedAsPlanned(row) ? "stopped" : "no answer",
                    UNKNOWN,
                    UNKNOWN,
                    UNKNOWN,
                    UNKNOWN,
                    UNKNOWN,
                    UNKNOWN);
        }
        NodeStatus.Cluster cluster = status.cluster();
        return List.of(
                row.name(),
                status.node().state(),
                status.node()
                        .id()
                        .substring(0, Math.min(ID_DIGITS, status.node().id().length())),
                cluster == null ? "-" : String.valueOf(cluster.placementEpoch()),
                String.valueOf(status.keys().owned()),
                Texts.rate(status.traffic().readsPerSecond()),
                Texts.rate(status.traffic().writesPerSecond()),
                Texts.bytes(status.disk().freeBytes()) + (status.disk().hasRoom() ? "" : ", full"));
    }

    private static String reachabilityTable(ClusterOverview overview) {
        TextTable table = new TextTable();
        List<String> header = new ArrayList<>(List.of("sees"));
        overview.rows().forEach(row -> header.add(row.name()));
        table.row(header);
        for (ClusterOverview.Row viewer : overview.rows()) {
            List<String> cells = new ArrayList<>(List.of(viewer.name()));
            for (ClusterOverview.Row subject : overview.rows()) {
                cells.add(reachability(viewer.status(), subject));
            }
            table.row(cells);
        }
        return table.text();
    }

    /// Formats the figures that nodes have published by gossip. This includes nodes that did not reply to this
    /// command.
    private static String gossipTable(ClusterOverview overview) {
        TextTable table = new TextTable();
        table.row(List.of("by gossip", "heard", "from", "ops/s", "in flight", "disk free", "round trip"));
        boolean hasGossip = false;
        for (ClusterOverview.Row row : overview.rows()) {
            Gossip newest = Gossip.findNewest(overview, row);
            hasGossip |= newest != null;
            table.row(newest == null ? List.of(row.name(), "nothing") : newest.toTableCells(row));
        }
        return hasGossip ? "\n" + table.text() : "";
    }

    private static String reachability(@Nullable NodeStatus viewer, ClusterOverview.Row subject) {
        if (viewer == null) {
            return UNKNOWN;
        }
        NodeStatus.Member member = ClusterOverview.memberSeenBy(viewer, subject);
        if (member == null) {
            return "unknown";
        }
        if (member.self()) {
            return "-";
        }
        if (member.reachable()) {
            return "yes";
        }
        // Pekko does not communicate with a node that it has marked as down until that node joins again.
        return member.pekko().equals("down") ? "down" : "no since " + Texts.duration(member.forSeconds());
    }

    private static String describeLocality(NodeStatus.Namespace namespace) {
        List<String> leaders = namespace.preferredLeaders();
        Double seconds = namespace.maxStalenessSeconds();
        return (leaders == null ? "" : " leaders=" + String.join(",", leaders))
                + (namespace.reads() == null ? "" : " reads=" + namespace.reads())
                + (seconds == null ? "" : " max-staleness=" + Math.round(seconds * 1e3) + "ms");
    }

    private static String describeProtocol(NodeStatus.Namespace namespace) {
        return "raft".equals(namespace.protocol()) || "paxos".equals(namespace.protocol())
                ? " " + namespace.protocol() + (namespace.commit() == null ? "" : " " + namespace.commit())
                        + describeLocality(namespace)
                : " W=" + namespace.writeOwners() + " R=" + namespace.readOwners()
                        + ("passive".equals(namespace.protocol()) ? " passive" : "")
                        + (namespace.sloppy() ? " sloppy" : "")
                        + (namespace.conditions() == null ? "" : " conditions=" + namespace.conditions());
    }
}
