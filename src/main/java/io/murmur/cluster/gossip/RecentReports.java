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
    private static final int ROUNDS = 8;

    /// The maximum total size of the reports that are sent without a request.
    private static final int BYTES_MAX = 1_024;

    /// For each node, the round in which its newest report arrived; the oldest arrival comes first.
    private final LinkedHashMap<NodeId, Long> learntInRound = new LinkedHashMap<>();
    private long round;

    void tick() {
        round++;
        while (!learntInRound.isEmpty() && learntInRound.firstEntry().getValue() < round - ROUNDS) {
            learntInRound.pollFirstEntry();
        }
    }

    void learnt(NodeId origin) {
        learntInRound.putLast(origin, round);
    }

    /// Returns the recent reports to send, newest first. The reports in `heard` are omitted, because the other node
    /// has just sent them.
    List<AgedReport> toSend(GossipTable table, List<AgedReport> heard, Now now) {
        TreeMap<NodeId, Version> known = new TreeMap<>();
        heard.forEach(received ->
                known.put(received.report().origin(), received.report().version()));
        List<AgedReport> selected = new ArrayList<>();
        int bytes = 0;
        for (Map.Entry<NodeId, Long> each : learntInRound.sequencedEntrySet().reversed()) {
            DatedReport mine = table.of(each.getKey());
            if (mine != null && !mine.report().version().equals(known.get(each.getKey()))) {
                AgedReport report = mine.withAge(now);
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
