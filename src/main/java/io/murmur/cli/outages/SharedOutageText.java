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

    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final int KEYS_MAX = 20;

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
        line(DAY.format(outage.from()));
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
        outage.observations().forEach(observation -> table.row(row(observation)));
        text.append(table.text());
        conflicts(outage);
        line("");
    }

    private static List<String> row(SharedOutage.Observation observation) {
        OutageDocument.PeerOutage cut = observation.cut();
        Double agreed = cut.agreedSeconds();
        return List.of(
                "  " + observation.node(),
                cut.peer(),
                // "start" marks a gap that began with the node's start rather than with a lost connection.
                (cut.sinceStart() ? "start " : "") + TIME.format(Instant.parse(cut.from())),
                cut.until() == null ? "now" : TIME.format(observation.until()),
                Texts.seconds(cut.seconds()),
                Long.toString(cut.writes()),
                cut.objects() + " (" + Texts.bytes(cut.bytes()) + ")",
                agreed == null ? "-" : Texts.seconds(agreed));
    }

    private void conflicts(SharedOutage outage) {
        Map<String, String> outcomes = outage.conflicts();
        if (outcomes.isEmpty()) {
            return;
        }
        Map<String, Integer> byOutcome = new TreeMap<>();
        outcomes.values().forEach(outcome -> byOutcome.merge(outcome, 1, Integer::sum));
        String more = outage.hasMoreConflicts() ? " at least" : "";
        line("  written on both sides:" + more + " " + outcomes.size() + (outcomes.size() == 1 ? " key" : " keys"));
        byOutcome.forEach((outcome, count) -> line("    " + count + " " + outcome));
        outcomes.entrySet().stream()
                .limit(KEYS_MAX)
                .forEach(key -> line("    \"" + key.getKey() + "\": " + key.getValue()));
        if (outcomes.size() > KEYS_MAX) {
            line("    and " + (outcomes.size() - KEYS_MAX) + " more: --json names them");
        }
    }
}
