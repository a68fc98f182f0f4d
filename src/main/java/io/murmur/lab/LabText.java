package io.murmur.lab;

import io.murmur.tool.TextTable;
import java.util.ArrayList;
import java.util.List;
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

    public static String of(LabResult result) {
        LabText text = new LabText(result);
        return Stream.of(
                        Stream.of(text.setup(), text.latencies(), text.costs()),
                        result.faults().stream().map(text::fault),
                        Stream.of(text.notes(), text.recommendation()))
                .flatMap(parts -> parts)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("\n"));
    }

    private String setup() {
        Network network = result.network();
        List<String> links = new ArrayList<>();
        for (int one = 0; one < network.size(); one++) {
            for (int other = one + 1; other < network.size(); other++) {
                links.add(network.locations().get(one) + " - "
                        + network.locations().get(other) + " " + Figures.exact(network.roundTrip(one, other)) + " ms");
            }
        }
        String jitter = network.jitterMillis() == 0 ? "" : ", jitter " + Figures.exact(network.jitterMillis()) + " ms";
        String loss = network.lossPercent() == 0 ? "" : ", loss " + Figures.exact(network.lossPercent()) + "%";
        return "Round trips: " + String.join(", ", links) + jitter + loss + "\nMix: "
                + result.mix().text() + "\nMachine: " + result.machine() + "\n";
    }

    /// Returns a table with one row for each protocol and location.
    private String table(
            List<String> head, BiFunction<LabResult.OfProtocol, LabResult.AtLocation, Stream<String>> cells) {
        TextTable table = new TextTable();
        table.row(Stream.concat(Stream.of("protocol", "client"), head.stream()).toList());
        for (LabResult.OfProtocol protocol : result.protocols()) {
            for (LabResult.AtLocation at : protocol.locations()) {
                String name = at.equals(protocol.locations().getFirst())
                        ? protocol.protocol().word()
                        : "";
                String client = at.location() + (at.location().equals(protocol.leader()) ? " (leader)" : "");
                table.row(Stream.concat(Stream.of(name, client), cells.apply(protocol, at))
                        .toList());
            }
        }
        return table.text();
    }

    private String latencies() {
        List<String> head = List.of("write", "predicted", "network", "processing", "waiting", "p99", "read");
        return "Median latency in ms, at low load. All columns but the last are for writes\n"
                + table(head, (_, at) -> cellsOf(at.writes(), at.reads()));
    }

    private static Stream<String> cellsOf(LabResult.@Nullable Latency writes, LabResult.@Nullable Latency reads) {
        Stream<String> first = writes == null
                ? Stream.of(NONE, NONE, NONE, NONE, NONE, NONE)
                : Stream.of(
                                writes.medianMillis(),
                                writes.predictedMillis(),
                                writes.networkMillis(),
                                writes.processingMillis(),
                                writes.waitingMillis(),
                                writes.p99Millis())
                        .map(Figures::brief);
        return Stream.concat(first, Stream.of(reads == null ? NONE : Figures.brief(reads.medianMillis())));
    }

    private String costs() {
        List<String> head = List.of("commands/s", "stale reads", "conflicts", "messages", "bytes", "syncs");
        return "Throughput with " + result.mix().connections()
                + " connections per location, and the cost of one command\n"
                + table(
                        head,
                        (_, at) -> Stream.of(
                                Figures.brief(at.throughput().perSecond()),
                                percent(at.throughput().stalePercent()),
                                percent(at.throughput().conflictPercent()),
                                Figures.brief(at.cost().messages()),
                                Figures.brief(at.cost().bytes()),
                                Figures.brief(at.cost().syncs())));
    }

    /// Formats a percentage. A very small value is shown as `<0.1%`, so that a rare event does not look like zero.
    private static String percent(double value) {
        return value == 0 ? "0" : value < 0.05 ? "<0.1%" : Figures.brief(value) + "%";
    }

    private String fault(LabResult.Fault fault) {
        boolean isKill = fault.kind().equals(LabResult.Fault.KILL);
        TextTable clients = new TextTable();
        clients.row(Stream.concat(Stream.of("protocol"), result.network().locations().stream())
                .toList());
        TextTable replicas = new TextTable();
        replicas.row(List.of("protocol", isKill ? "interrupted keys" : "diverged keys", "converged in", "checker"));
        for (LabResult.UnderFault one : fault.protocols()) {
            clients.row(Stream.concat(
                            Stream.of(one.protocol().word()),
                            one.locations().stream().map(LabText::served))
                    .toList());
            replicas.row(List.of(
                    one.protocol().word(),
                    one.locked() == null ? diverged(one) : locked(one.locked()),
                    one.convergedSeconds() == null ? "never" : seconds(one.convergedSeconds()),
                    one.check().verdict()));
        }
        String length = seconds(fault.untilSeconds() - fault.fromSeconds());
        return "The node in " + fault.location() + " is "
                + (isKill ? "killed during writes, and started again after " : "cut off for ") + length
                + ". Commands meanwhile:\n" + clients.text() + "\n" + replicas.text();
    }

    private static String served(LabResult.Served at) {
        return Stream.of(
                        at.served() + " ok",
                        at.waited() + " waited up to " + seconds(at.longestSeconds()),
                        at.refused() + " refused",
                        at.unknown() + " unknown")
                // Leave out the outcomes that did not occur.
                .filter(part -> !part.startsWith("0 "))
                .collect(Collectors.joining(", "));
    }

    private static String diverged(LabResult.UnderFault one) {
        int conflicting = one.conflictingKeys().size();
        return one.differingKeys() + " of " + one.keys() + ", " + (conflicting == 0 ? "none" : conflicting)
                + " written on both sides";
    }

    private static String locked(LabResult.Locked locked) {
        return (locked.untilRestart() ? "BLOCKED until the restart, " : "usable after ") + seconds(locked.seconds());
    }

    private static String seconds(double seconds) {
        return Figures.brief(seconds) + " s";
    }

    private String notes() {
        return result.notes().stream().map(note -> "Note: " + note + "\n").collect(Collectors.joining());
    }

    private String recommendation() {
        Recommendation advice = result.recommendation();
        StringBuilder text = new StringBuilder("Recommendation: "
                + (advice.protocol() == null ? "none" : advice.protocol().word()) + "\n");
        advice.reasons().forEach(reason -> text.append("  " + reason + "\n"));
        for (Recommendation.Alternative other : advice.alternatives()) {
            text.append("  For " + other.description() + " (--needs "
                    + other.need().word() + "): " + other.protocol().word() + ".\n");
        }
        return text + (advice.hocon() == null ? "" : "\n" + advice.hocon() + "\n");
    }
}
