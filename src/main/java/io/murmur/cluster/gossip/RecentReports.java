package io.murmur.cluster.gossip;

import io.murmur.cluster.gossip.message.AgedReport;
import io.murmur.cluster.gossip.message.Version;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Tracks the nodes about which a new report arrived recently. Other nodes probably lack these reports. Mutable, and
/// owned by one [GossipMachine].
final class RecentReports {

    /// The number of rounds for which a report counts as recent. By then almost every node has it, and the rest
    /// find it by comparing hashes.
    private static final int RECENT_ROUNDS = 8;

    /// The maximum total size of the reports that are sent without a request.
    private static final int BYTES_MAX = 1_024;

    /// For each node, the round in which its newest report arrived; the oldest arrival comes first.
    private final LinkedHashMap<NodeId, Long> arrivalRounds = new LinkedHashMap<>();
    private long round;

    void tick() {
        round++;
        while (!arrivalRounds.isEmpty() && arrivalRounds.firstEntry().getValue() < round - RECENT_ROUNDS) {
            arrivalRounds.pollFirstEntry();
        }
    }

    void add(NodeId origin) {
        arrivalRounds.putLast(origin, round);
    }

    /// Returns the recent reports to send, newest first. The reports in `receivedReports` are omitted, because the
    /// other node has just sent them.
    List<AgedReport> selectToSend(GossipTable table, List<AgedReport> receivedReports, Now now) {
        TreeMap<NodeId, Version> receivedVersions = new TreeMap<>();
        receivedReports.forEach(received -> receivedVersions.put(
                received.report().origin(), received.report().version()));
        List<AgedReport> selected = new ArrayList<>();
        int bytes = 0;
        for (Map.Entry<NodeId, Long> entry : arrivalRounds.sequencedEntrySet().reversed()) {
            DatedReport local = table.find(entry.getKey());
            if (local != null && !local.report().version().equals(receivedVersions.get(entry.getKey()))) {
                AgedReport report = local.withAge(now);
                bytes += report.bytesMax();
                if (bytes > BYTES_MAX) {
                    break;
                }
                selected.add(report);
            }
        }
        return selected;
    }
}
