package io.murmur.cli.regions;

import io.murmur.server.http.status.RegionFacts;
import io.murmur.server.http.status.RegionsDocument;
import io.murmur.server.http.status.RegionsDocument.Advice;
import io.murmur.server.http.status.RegionsDocument.Measured;
import io.murmur.server.http.status.RegionsDocument.Wait;
import io.murmur.server.http.status.Texts;
import io.murmur.tool.TextTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Formats a [RegionsDocument] for a terminal.
final class RegionsText {

    private static final int LINE_LENGTH_MAX = 110;
    private static final String UNKNOWN = "?";

    private final RegionsDocument regions;
    private final StringBuilder text = new StringBuilder();
    /// The namespace that first had each advice. The key is the text of the advice with its commands.
    private final Map<String, String> firstNamespaces = new HashMap<>();

    private RegionsText(RegionsDocument regions) {
        this.regions = regions;
    }

    /// @param silent a message for each node that did not reply
    static String text(RegionsDocument regions, List<String> silent) {
        return new RegionsText(regions).format(silent);
    }

    private String format(List<String> silent) {
        appendWrapped("", regions.summary());
        silent.forEach(message -> appendWrapped("", message));
        regions.advice().forEach(this::appendAdvice);
        if (!regions.oneSite()) {
            appendLinks();
            regions.namespaces().forEach(this::appendNamespace);
            text.append('\n');
            appendWrapped(
                    "",
                    "BOUND is the round trip to the nearest majority. EXPECTED follows from the link times, without"
                            + " disks and queues. MEASURED is the median of recent commands, with their number;"
                            + " - means that there were none, and ? that the figure is not known.");
        }
        // Names come from users, and must not control the terminal.
        return text.toString().replaceAll("[\\p{Cc}&&[^\\n]]", UNKNOWN);
    }

    private void appendLinks() {
        Map<List<String>, Double> times = regions.links().stream()
                .collect(Collectors.toMap(link -> List.of(link.from(), link.to()), RegionFacts.Link::roundTripSeconds));
        TextTable table = new TextTable();
        List<String> titles = new ArrayList<>(List.of("ROUND TRIP", "ZONE"));
        regions.nodes().forEach(node -> titles.add(node.name()));
        table.row(titles);
        for (RegionFacts.Node from : regions.nodes()) {
            List<String> cells =
                    new ArrayList<>(List.of(from.name(), from.zone().isEmpty() ? "-" : from.zone()));
            for (RegionFacts.Node to : regions.nodes()) {
                Double reverse = times.get(List.of(to.name(), from.name()));
                Double seconds = reverse != null ? reverse : times.get(List.of(from.name(), to.name()));
                cells.add(from.equals(to) ? "-" : latency(seconds));
            }
            cells.add(from.available() ? "" : "unavailable");
            table.row(cells);
        }
        text.append('\n').append(table.text());
    }

    private void appendNamespace(RegionsDocument.Namespace namespace) {
        text.append('\n');
        appendWrapped("", namespace.name() + " (" + namespace.protocol() + "). " + namespace.placement());
        TextTable table = new TextTable();
        table.row(List.of("CLIENTS AT", "BOUND", "EXPECTED READ", "EXPECTED WRITE", "MEASURED READ", "MEASURED WRITE"));
        for (Wait wait : namespace.waits()) {
            table.row(List.of(
                    wait.node(),
                    latency(wait.lowerBoundSeconds()),
                    latency(wait.expectedReadSeconds()),
                    latency(wait.expectedWriteSeconds()),
                    measured(wait.node(), wait.measuredRead()),
                    measured(wait.node(), wait.measuredWrite())));
        }
        text.append(table.text());
        for (Advice advice : namespace.advice()) {
            String first = firstNamespaces.putIfAbsent(advice.text() + advice.commands(), namespace.name());
            if (first == null) {
                appendAdvice(advice);
            } else {
                appendWrapped("* ", "See \"" + advice.kind() + "\" at " + first + ". " + advice.gain());
            }
        }
    }

    private static String latency(@Nullable Double seconds) {
        return seconds == null ? UNKNOWN : Texts.latency(seconds);
    }

    private String measured(String node, @Nullable Measured measured) {
        if (measured == null) {
            return regions.sampledNodes().contains(node) ? "-" : UNKNOWN;
        }
        return Texts.latency(measured.medianSeconds()) + " (" + measured.samples() + ")";
    }

    private void appendAdvice(Advice advice) {
        appendWrapped("* ", advice.kind() + ": " + advice.text());
        advice.commands().forEach(command -> text.append("    ").append(command).append('\n'));
        if (!advice.gain().isEmpty()) {
            appendWrapped("  ", advice.gain());
        }
    }

    /// Appends a paragraph. Its first line begins with `prefix`, and the other lines are indented as far.
    private void appendWrapped(String prefix, String paragraph) {
        StringBuilder line = new StringBuilder(prefix);
        // A number stays with its unit.
        for (String word : paragraph.split(" (?!ms\\b)", -1)) {
            if (line.length() > prefix.length() && line.length() + word.length() > LINE_LENGTH_MAX) {
                text.append(line.toString().stripTrailing()).append('\n');
                line = new StringBuilder(" ".repeat(prefix.length()));
            }
            line.append(word).append(' ');
        }
        text.append(line.toString().stripTrailing()).append('\n');
    }
}
