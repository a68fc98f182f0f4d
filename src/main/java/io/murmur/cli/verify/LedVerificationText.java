package io.murmur.cli.verify;

import io.murmur.cli.command.TextTable;
import io.murmur.server.http.status.LedVerification;
import io.murmur.server.http.status.Verification;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Formats what a verification says of namespaces with a leader.
final class LedVerificationText {

    private static final int PARTITIONS_MAX = 20;
    private static final String COMPARED = "compared";

    private LedVerificationText() {}

    /// @param read whether rows were compared
    static String summary(LedVerification led, boolean read) {
        List<String> counts = new ArrayList<>();
        led.byVerdict().forEach((verdict, count) -> counts.add(verdict + " " + count));
        int partitions =
                led.byVerdict().values().stream().mapToInt(Integer::intValue).sum();
        String compared = read ? led.rows() + " rows compared" : "only places in the log compared, no rows";
        StringBuilder text = new StringBuilder("namespaces with a leader: " + partitions
                + (partitions == 1 ? " partition, " : " partitions, ") + compared + "; " + String.join(", ", counts)
                + "\n");
        Map<String, Integer> obstacles = new TreeMap<>();
        for (LedVerification.Partition partition : led.partitions()) {
            for (LedVerification.Replica replica : partition.replicas()) {
                if (!replica.state().equals(COMPARED)) {
                    obstacles.merge(replica.name() + " " + words(replica.state()), 1, Integer::sum);
                }
            }
            if (!partition.finished()) {
                obstacles.merge("there was not enough time", 1, Integer::sum);
            }
        }
        obstacles.forEach((what, count) -> text.append("  ")
                .append(what)
                .append(count == 1 ? ", in 1 partition\n" : ", in " + count + " partitions\n"));
        return text.toString();
    }

    private static String words(String state) {
        return switch (state) {
            case "silent" -> "did not answer";
            case "without leader" -> "knows no leader: too few replicas reach each other";
            case "behind" -> "lacks log entries that others have";
            case "fetching" -> "still fetches rows from the leader";
            case "unreadable" -> "cannot read all its rows";
            default -> "is " + state;
        };
    }

    /// The partitions in which keys differ.
    static String details(LedVerification led) {
        StringBuilder text = new StringBuilder();
        List<LedVerification.Partition> shown = led.partitions().stream()
                .filter(partition -> !partition.keys().isEmpty())
                .toList();
        shown.stream().limit(PARTITIONS_MAX).forEach(partition -> text.append(details(partition)));
        int left = shown.size() - PARTITIONS_MAX;
        return left > 0 ? text + "\nand " + left + " more with a leader: --json shows all\n" : text.toString();
    }

    private static String details(LedVerification.Partition partition) {
        TextTable replicas = new TextTable();
        replicas.row(List.of("  replica", "state", "log entry"));
        partition
                .replicas()
                .forEach(replica ->
                        replicas.row(List.of("  " + replica.name(), replica.state(), Long.toString(replica.entry()))));
        StringBuilder text = new StringBuilder("\nnamespace " + partition.namespace() + ", partition "
                + partition.partition() + ": " + partition.verdict() + "\n" + replicas.text());
        for (LedVerification.Key key : partition.keys()) {
            List<String> held = new ArrayList<>();
            for (LedVerification.Replica replica : partition.replicas()) {
                LedVerification.Row row = key.held().get(replica.name());
                if (replica.state().equals(COMPARED)) {
                    held.add(replica.name() + (row == null ? " -" : " " + row.digest() + " of entry " + row.entry()));
                }
            }
            text.append("  key \"")
                    .append(key.key())
                    .append("\": ")
                    .append(String.join(", ", held))
                    .append('\n');
        }
        return text.toString();
    }

    /// What to do where only namespaces with a leader have this verdict; null if it is the same as for others.
    static @Nullable String conclusion(String verdict) {
        return switch (verdict) {
            case Verification.AGREED, Verification.INCOMPLETE -> null;
            case "damaged" ->
                "Some rows cannot be read. The node named above fetches them anew once the other replicas are up and"
                        + " whole. Its log says what it waits for.";
            default ->
                "Replicas that follow a leader differ, and nothing repairs that: please report it. While the others are"
                        + " up: stop the node that is wrong, move the folder partitions out of its data directory,"
                        + " and start it. It fetches the rows from them.";
        };
    }
}
