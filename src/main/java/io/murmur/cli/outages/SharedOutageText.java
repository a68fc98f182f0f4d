package io.murmur.cli.outages;

import io.murmur.server.http.status.OutageDocument;
import io.murmur.server.http.status.Texts;
import io.murmur.tool.TextTable;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/// Formats outages as human-readable text.
final class SharedOutageText {

    private static final DateTimeFormatter DATE_TIME_FORMAT = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter TIME_FORMAT =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final int LISTED_KEYS_MAX = 20;

    private final StringBuilder text = new StringBuilder();

    private SharedOutageText() {}

    static String text(List<SharedOutage> outages) {
        SharedOutageText formatter = new SharedOutageText();
        outages.forEach(formatter::write);
        return formatter.text.toString();
    }

    private void line(String line) {
        text.append(line).append('\n');
    }

    private void write(SharedOutage outage) {
        line(DATE_TIME_FORMAT.format(outage.from()));
        TextTable table = new TextTable();
        table.row(List.of(
                "  node",
                "lost contact with",
                "from",
                "until",
                "lasted",
                "wrote meanwhile",
                "then fetched",
                "agreed after"));
        outage.observations().forEach(observation -> table.row(toRow(observation)));
        text.append(table.text());
        writeDecisions(outage);
        writeConflicts(outage);
        line("");
    }

    private static List<String> toRow(SharedOutage.Observation observation) {
        OutageDocument.PeerOutage peerOutage = observation.peerOutage();
        Double convergenceSeconds = peerOutage.agreedSeconds();
        return List.of(
                "  " + observation.node(),
                peerOutage.peer() + (peerOutage.planned() ? " (planned stop)" : ""),
                // "start" marks a gap that began with the node's start rather than with a lost connection.
                (peerOutage.sinceStart() ? "start " : "") + TIME_FORMAT.format(Instant.parse(peerOutage.from())),
                peerOutage.until() == null ? "now" : TIME_FORMAT.format(observation.until()),
                Texts.seconds(peerOutage.seconds()),
                Long.toString(peerOutage.writes()),
                peerOutage.objects() + " (" + Texts.bytes(peerOutage.bytes()) + ")",
                convergenceSeconds == null ? "-" : Texts.seconds(convergenceSeconds));
    }

    private void writeDecisions(SharedOutage outage) {
        List<String> keys = outage.decidedKeys();
        if (keys.isEmpty() && !outage.hasMoreDecidedKeys()) {
            return;
        }
        // A very long key is counted, but not listed.
        line("  decided on both sides: " + countOf(Math.max(1, keys.size()), outage.hasMoreDecidedKeys())
                + "; two clients may both have won");
        writeKeys(keys.stream().map(key -> "\"" + key + "\"").toList());
    }

    private void writeConflicts(SharedOutage outage) {
        Map<String, String> outcomes = outage.conflicts();
        if (outcomes.isEmpty()) {
            return;
        }
        Map<String, Integer> countByOutcome = new TreeMap<>();
        outcomes.values().forEach(outcome -> countByOutcome.merge(outcome, 1, Integer::sum));
        line("  written on both sides: " + countOf(outcomes.size(), outage.hasMoreConflicts()));
        countByOutcome.forEach((outcome, count) -> line("    " + count + " " + outcome));
        writeKeys(outcomes.entrySet().stream()
                .map(key -> "\"" + key.getKey() + "\": " + key.getValue())
                .toList());
    }

    private static String countOf(int keys, boolean hasMore) {
        return (hasMore ? "at least " : "") + keys + (keys == 1 ? " key" : " keys");
    }

    private void writeKeys(List<String> keys) {
        keys.stream().limit(LISTED_KEYS_MAX).forEach(key -> line("    " + key));
        if (keys.size() > LISTED_KEYS_MAX) {
            line("    and " + (keys.size() - LISTED_KEYS_MAX) + " more: --json names them");
        }
    }
}
