package io.murmur.load.regions;

import io.murmur.lab.Figures;
import io.murmur.lab.Network;
import io.murmur.lab.Prediction;
import io.murmur.lab.probe.Protocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/// The latencies of one run over one network, as a Markdown table. It judges each median against its target.
///
/// The targets are multiples of the lower bound, and apply only to networks of three sites.
final class LatencyTable {

    private static final int JUDGED_SITES = 3;
    private static final double TOLERANCE_FACTOR = 1.15;
    private static final double TOLERANCE_MILLIS = 5;

    /// A median that is further below the lower bound shows that a link was not delayed or a guarantee was skipped.
    private static final double BELOW_BOUND_MILLIS_MAX = 1;

    /// The multiple of the lower bound for a row without a target.
    static final int NO_TARGET = -1;

    /// The latency of one kind of command at one site. The times are NaN if no command was answered.
    record Cell(double medianMillis, double p99Millis, long failed) {

        static Cell of(JsonNode latency) {
            return new Cell(
                    latency.path("medianMillis").asDouble(Double.NaN),
                    latency.path("p99Millis").asDouble(Double.NaN),
                    latency.path("failed").asLong());
        }
    }

    private final Network network;
    private final List<Double> majorityMillis;
    private final List<String> rows = new ArrayList<>();
    private final List<String> misses = new ArrayList<>();

    LatencyTable(Network network) {
        this.network = network;
        Prediction prediction = new Prediction(network);
        this.majorityMillis = IntStream.range(0, network.size())
                .mapToObj(site -> prediction.lowerBoundMillis(Protocol.RAFT, site))
                .toList();
    }

    /// Adds the rows for the output of `murmur lab --json`.
    void addLabResult(JsonNode result) {
        for (JsonNode protocol : result.path("protocols")) {
            String name = protocol.path("protocol").asString();
            String leaders = protocol.path("leaders")
                    .valueStream()
                    .map(leading -> leading.path("location").asString())
                    .collect(Collectors.joining(", "));
            boolean needsMajority = !name.equals("passive");
            int writeRounds = name.equals("three-phase") ? 2 : 1;
            int readRounds = name.endsWith("-phase") ? 2 : 1;
            addRow("`" + name + "` write", leaders, cellsOf(protocol, "writes"), needsMajority, writeRounds);
            addRow("`" + name + "` read", leaders, cellsOf(protocol, "reads"), needsMajority, readRounds);
        }
        JsonNode localReads = result.path("localReads");
        for (String kind :
                localReads.findValuesAsString("kind").stream().distinct().toList()) {
            List<Cell> cells = localReads
                    .valueStream()
                    .filter(read -> read.path("kind").asString().equals(kind))
                    .map(Cell::of)
                    .toList();
            addRow("`raft` local read: " + kind, "", cells, false, kind.equals("session") ? 1 : NO_TARGET);
        }
    }

    private static List<Cell> cellsOf(JsonNode protocol, String field) {
        return protocol.path("locations")
                .valueStream()
                .map(location -> Cell.of(location.path(field)))
                .toList();
    }

    /// Adds a row with a cell for each site.
    ///
    /// @param needsMajority whether the lower bound is the round trip to a majority; otherwise it is 0
    /// @param rounds the target as a multiple of the lower bound, or [#NO_TARGET]
    void addRow(String command, String leaders, List<Cell> cells, boolean needsMajority, int rounds) {
        List<String> texts = new ArrayList<>(List.of(command, leaders));
        for (int site = 0; site < network.size(); site++) {
            Cell cell = cells.get(site);
            double boundMillis = needsMajority ? majorityMillis.get(site) : 0;
            String problem = problemOf(cell, boundMillis, network.size() == JUDGED_SITES ? rounds : NO_TARGET);
            String median = format(cell.medianMillis());
            texts.add((problem.isEmpty() ? median : "**" + median + "**") + " / " + format(cell.p99Millis()) + " / "
                    + Figures.formatExact(boundMillis));
            if (!problem.isEmpty()) {
                misses.add(network.name() + ", " + command + " from "
                        + network.locations().get(site) + ": " + problem);
            }
        }
        rows.add(markdownRow(texts));
    }

    private static String problemOf(Cell cell, double boundMillis, int rounds) {
        double limitMillis = TOLERANCE_FACTOR * rounds * boundMillis + TOLERANCE_MILLIS;
        if (Double.isNaN(cell.medianMillis())) {
            return "no command was answered";
        } else if (cell.failed() > 0) {
            return cell.failed() + " commands failed";
        } else if (cell.medianMillis() < boundMillis - BELOW_BOUND_MILLIS_MAX) {
            return format(cell.medianMillis()) + " ms is below the lower bound";
        } else if (rounds != NO_TARGET && cell.medianMillis() > limitMillis) {
            return format(cell.medianMillis()) + " ms is above the limit of " + format(limitMillis) + " ms";
        }
        return "";
    }

    private static String format(double millis) {
        return Double.isNaN(millis) ? "-" : String.format(Locale.ROOT, "%.1f", millis);
    }

    static String markdownRow(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |";
    }

    List<String> lines() {
        List<String> headings = new ArrayList<>(List.of("median / p99 / bound in ms", "leaders"));
        headings.addAll(network.locations());
        List<String> lines =
                new ArrayList<>(List.of(markdownRow(headings), "|---|---|" + "--:|".repeat(network.size())));
        lines.addAll(rows);
        return lines;
    }

    /// Returns a line for each cell that missed its target or was not measured properly.
    List<String> misses() {
        return List.copyOf(misses);
    }
}
