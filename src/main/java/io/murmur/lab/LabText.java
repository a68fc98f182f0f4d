package io.murmur.lab;

import io.murmur.lab.probe.Protocol;
import io.murmur.tool.TextTable;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Formats the result of the lab as text for a terminal.
public final class LabText {

    private static final String NONE = "-";

    private final LabResult result;

    private LabText(LabResult result) {
        this.result = result;
    }

    public static String render(LabResult result) {
        LabText text = new LabText(result);
        return Stream.of(
                        Stream.of(
                                text.formatSetup(),
                                text.formatLatencies(),
                                text.formatLeaders(),
                                text.formatLocalReads(),
                                text.formatCosts()),
                        result.faults().stream().map(text::fault),
                        result.tradeOffs().stream().map(LabText::formatTradeOff),
                        Stream.of(text.formatNotes(), text.formatRecommendation()))
                .flatMap(parts -> parts)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("\n"));
    }

    private String formatSetup() {
        Network network = result.network();
        String jitter =
                network.jitterMillis() == 0 ? "" : ", jitter " + Figures.formatExact(network.jitterMillis()) + " ms";
        String relativeJitter =
                network.jitterPercent() == 0 ? "" : ", jitter " + Figures.formatExact(network.jitterPercent()) + "%";
        String loss = network.lossPercent() == 0 ? "" : ", loss " + Figures.formatExact(network.lossPercent()) + "%";
        return "Round trips: " + network.describeRoundTrips() + jitter + relativeJitter + loss + "\nMix: "
                + result.mix().text() + "\nMachine: " + result.machine() + "\n";
    }

    /// Returns a table with one row for each protocol and location.
    private String table(
            List<String> headings, BiFunction<LabResult.OfProtocol, LabResult.AtLocation, Stream<String>> cells) {
        TextTable table = new TextTable();
        table.row(Stream.concat(Stream.of("protocol", "client"), headings.stream())
                .toList());
        for (LabResult.OfProtocol protocol : result.protocols()) {
            for (LabResult.AtLocation atLocation : protocol.locations()) {
                String name = atLocation.equals(protocol.locations().getFirst())
                        ? protocol.protocol().displayName()
                        : "";
                String client =
                        atLocation.location() + (atLocation.location().equals(protocol.leader()) ? " (leader)" : "");
                table.row(Stream.concat(Stream.of(name, client), cells.apply(protocol, atLocation))
                        .toList());
            }
        }
        return table.text();
    }

    private String formatLatencies() {
        List<String> headings = List.of("median", "bound", "predicted", "p99", "network", "processing", "waiting");
        return "Write latency in ms, at low load\n"
                + table(headings, (_, atLocation) -> cellsOf(atLocation.writes()))
                + "\nRead latency in ms, at low load\n"
                + table(headings, (_, atLocation) -> cellsOf(atLocation.reads()));
    }

    private static Stream<String> cellsOf(LabResult.@Nullable Latency latency) {
        return latency == null
                ? Stream.of(NONE, NONE, NONE, NONE, NONE, NONE, NONE)
                : Stream.of(
                                latency.medianMillis(),
                                latency.lowerBoundMillis(),
                                latency.predictedMillis(),
                                latency.p99Millis(),
                                latency.networkMillis(),
                                latency.processingMillis(),
                                latency.waitingMillis())
                        .map(Figures::formatBrief);
    }

    private String formatLeaders() {
        return result.protocols().stream()
                .filter(protocol -> !protocol.leaders().isEmpty())
                .map(protocol -> (protocol.protocol() == Protocol.PAXOS ? "Proposers of " : "Leaders of ")
                        + protocol.protocol().displayName() + ": "
                        + protocol.leaders().stream()
                                .map(leading -> leading.groups() + " in " + leading.location())
                                .collect(Collectors.joining(", "))
                        + "\n")
                .collect(Collectors.joining());
    }

    private String formatLocalReads() {
        if (result.localReads().isEmpty()) {
            return "";
        }
        TextTable table = new TextTable();
        table.row(List.of("read", "client", "median", "bound", "p99", "stale reads", "failed"));
        for (LabResult.LocalRead read : result.localReads()) {
            table.row(List.of(
                    read.location().equals(result.network().locations().getFirst()) ? read.kind() : "",
                    read.location(),
                    read.medianMillis() == null ? NONE : Figures.formatBrief(read.medianMillis()),
                    Figures.formatBrief(0),
                    read.p99Millis() == null ? NONE : Figures.formatBrief(read.p99Millis()),
                    percent(read.stalePercent()),
                    Integer.toString(read.failed())));
        }
        return "Latency of local reads of raft in ms, at low load\n" + table.text();
    }

    private String formatCosts() {
        if (result.protocols().getFirst().locations().getFirst().throughput() == null) {
            return "";
        }
        List<String> headings = List.of("commands/s", "stale reads", "conflicts", "messages", "bytes", "syncs");
        return "Throughput with " + result.mix().connections()
                + " connections per location, and the cost of one command\n"
                + table(headings, (_, atLocation) -> costCellsOf(atLocation));
    }

    private static Stream<String> costCellsOf(LabResult.AtLocation atLocation) {
        LabResult.Throughput throughput = Objects.requireNonNull(atLocation.throughput());
        LabResult.Cost cost = Objects.requireNonNull(atLocation.cost());
        return Stream.of(
                Figures.formatBrief(throughput.perSecond()),
                percent(throughput.stalePercent()),
                percent(throughput.conflictPercent()),
                Figures.formatBrief(cost.messages()),
                Figures.formatBrief(cost.bytes()),
                Figures.formatBrief(cost.syncs()));
    }

    /// Formats a percentage. A very small value is shown as `<0.1%`, so that a rare event does not look like zero.
    private static String percent(double value) {
        return value == 0 ? "0" : value < 0.05 ? "<0.1%" : Figures.formatBrief(value) + "%";
    }

    private String fault(LabResult.Fault fault) {
        boolean isKill = fault.kind().equals(LabResult.Fault.KILL);
        TextTable clientTable = new TextTable();
        clientTable.row(Stream.concat(Stream.of("protocol"), result.network().locations().stream())
                .toList());
        TextTable replicaTable = new TextTable();
        replicaTable.row(List.of("protocol", isKill ? "interrupted keys" : "diverged keys", "converged in", "checker"));
        for (LabResult.UnderFault one : fault.protocols()) {
            clientTable.row(Stream.concat(
                            Stream.of(one.protocol().displayName()),
                            one.locations().stream().map(LabText::formatServed))
                    .toList());
            replicaTable.row(List.of(
                    one.protocol().displayName(),
                    one.locked() == null ? formatDiverged(one) : locked(one.locked()),
                    one.convergedSeconds() == null ? "never" : seconds(one.convergedSeconds()),
                    one.check().verdict()));
        }
        String duration = seconds(fault.untilSeconds() - fault.fromSeconds());
        return "The node in " + fault.location() + " is "
                + (isKill ? "killed during writes, and started again after " : "cut off for ") + duration
                + ". Commands meanwhile:\n" + clientTable.text() + "\n" + replicaTable.text();
    }

    private static String formatServed(LabResult.Served atLocation) {
        return Stream.of(
                        atLocation.served() + " ok",
                        atLocation.waited() + " waited up to " + seconds(atLocation.longestSeconds()),
                        atLocation.refused() + " refused",
                        atLocation.unknown() + " unknown")
                // Leave out the outcomes that did not occur.
                .filter(part -> !part.startsWith("0 "))
                .collect(Collectors.joining(", "));
    }

    private static String formatDiverged(LabResult.UnderFault one) {
        int conflicting = one.conflictingKeys().size();
        return one.differingKeys() + " of " + one.keys() + ", " + (conflicting == 0 ? "none" : conflicting)
                + " written on both sides";
    }

    private static String locked(LabResult.Locked locked) {
        return (locked.untilRestart() ? "BLOCKED until the restart, " : "usable after ") + seconds(locked.seconds());
    }

    static String formatTradeOff(TradeOff tradeOff) {
        TextTable table = new TextTable();
        table.row(Stream.concat(Stream.of(""), tradeOff.columns().stream().map(TradeOff.Column::heading))
                .toList());
        for (TradeOff.Row row : tradeOff.rows()) {
            Stream<String> cells = tradeOff.columns().stream()
                    .map(column -> formatFigure(row.figures().get(column.name()), column.unit()));
            table.row(Stream.concat(Stream.of(row.subject()), cells).toList());
        }
        return tradeOff.title() + " (--" + tradeOff.kind() + ")\n" + tradeOff.setup() + "\n" + table.text()
                + (tradeOff.passed() ? "" : "FAILED: a guarantee was broken.\n");
    }

    private static String formatFigure(@Nullable Double value, TradeOff.Unit unit) {
        if (value == null) {
            return NONE;
        }
        return switch (unit) {
            case COUNT -> Figures.formatExact(value);
            case MILLIS -> Figures.formatBrief(value) + " ms";
            case PERCENT -> percent(value);
        };
    }

    private static String seconds(double seconds) {
        return Figures.formatBrief(seconds) + " s";
    }

    private String formatNotes() {
        return result.notes().stream().map(note -> "Note: " + note + "\n").collect(Collectors.joining());
    }

    private String formatRecommendation() {
        Recommendation advice = result.recommendation();
        StringBuilder text = new StringBuilder("Recommendation: "
                + (advice.protocol() == null ? "none" : advice.protocol().displayName()) + "\n");
        advice.reasons().forEach(reason -> text.append("  " + reason + "\n"));
        for (Recommendation.Alternative other : advice.alternatives()) {
            text.append("  For " + other.description() + " (--needs "
                    + other.need().word() + "): " + other.protocol().displayName() + ".\n");
        }
        text.append("Placement:\n");
        advice.placement().reasons().forEach(reason -> text.append("  " + reason + "\n"));
        String placementPlan = advice.placement().plan();
        if (placementPlan != null) {
            text.append(placementPlan.indent(4));
        }
        if (advice.hocon() != null) {
            text.append("\nIn the configuration of a new cluster:\n" + advice.hocon() + "\n");
            text.append("\nIn a running cluster, with the name of your namespace for app:\n" + advice.plan() + "\n");
        }
        return text.toString();
    }
}
