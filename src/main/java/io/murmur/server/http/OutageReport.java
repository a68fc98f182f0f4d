package io.murmur.server.http;

import io.murmur.leaderless.outage.Outage;
import io.murmur.leaderless.outage.OutageHistory;
import io.murmur.server.http.status.OutageDocument;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/// Builds the [OutageDocument] for `/cuts`, which lists the outages that this node has recorded.
final class OutageReport {

    private static final double MILLIS_PER_SECOND = 1_000;

    private OutageReport() {}

    static OutageDocument of(NodeView view, NodeView.Agreement agreement, List<NodeView.OutageWithConflicts> outages) {
        Names names = new Names(view.members());
        return new OutageDocument(
                OutageDocument.FORMAT,
                view.identity().name(),
                agreement.cluster().toString(),
                Instant.now().truncatedTo(ChronoUnit.MILLIS).toString(),
                outages.stream()
                        .map(seen -> seen(seen.outage(), names, keys(seen), decidedKeys(seen.outage())))
                        .toList());
    }

    /// Describes the outages with their counters, but without listing the conflicting keys.
    static List<OutageDocument.PeerOutage> summarize(OutageHistory outages, Names names) {
        return outages.newestFirst().stream()
                .map(outage -> seen(outage, names, List.of(), List.of()))
                .toList();
    }

    private static List<OutageDocument.Conflict> keys(NodeView.OutageWithConflicts seen) {
        List<OutageDocument.Conflict> keys = new ArrayList<>();
        for (int i = 0; i < seen.conflictOutcomes().size(); i++) {
            keys.add(new OutageDocument.Conflict(
                    Preview.of(seen.outage().conflicts().get(i).key()),
                    Names.humanize(seen.conflictOutcomes().get(i))));
        }
        return keys;
    }

    private static List<String> decidedKeys(Outage outage) {
        return outage.decidedKeys().stream()
                .map(decided -> Preview.of(decided.key()))
                .toList();
    }

    private static OutageDocument.PeerOutage seen(
            Outage outage, Names names, List<OutageDocument.Conflict> keys, List<String> decidedKeys) {
        boolean isOngoing = outage.untilMillis() == Outage.NOT_YET;
        long until = isOngoing ? System.currentTimeMillis() : outage.untilMillis();
        return new OutageDocument.PeerOutage(
                names.of(outage.peer()),
                outage.sinceStart(),
                Instant.ofEpochMilli(outage.fromMillis()).toString(),
                isOngoing ? null : Instant.ofEpochMilli(until).toString(),
                (until - outage.fromMillis()) / MILLIS_PER_SECOND,
                outage.writes(),
                outage.objects(),
                outage.bytes(),
                // The time from the end of the outage until both nodes held the same data again.
                outage.isHealed() ? (outage.agreedMillis() - until) / MILLIS_PER_SECOND : null,
                outage.conflictCount(),
                keys,
                outage.decidedKeyCount(),
                decidedKeys,
                outage.isPlanned());
    }
}
