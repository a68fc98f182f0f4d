package io.murmur.cli.recover;

import io.murmur.server.http.status.RowDisputes;
import io.murmur.server.http.status.RowDisputes.Dispute;
import io.murmur.server.http.status.RowDisputes.Replica;
import io.murmur.server.http.status.Texts;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Decides which of the surviving Raft replicas a recovery discards because their rows differ, and explains that.
///
/// For each partition, the first of these applies:
///
/// 1. `--trust NODE=NAMESPACE/PARTITION` names it.
/// 2. A majority of the replicas agrees, and has every write.
/// 3. `--trust NODE` names a node that has a replica of it.
/// 4. Nothing is discarded, so the newest log wins.
///
/// @param trusted the values of `--trust`
record RowChoice(RowDisputes rows, List<String> trusted) {

    private static final int SHOWN_PARTITIONS_MAX = 20;

    /// Checks the node names in the values of `--trust`, which needs no comparison.
    ///
    /// @throws CommandFailed if one of them names a node that does not remain
    static void checkNodes(List<String> trusted, List<String> remainingNames) throws CommandFailed {
        for (String choice : trusted) {
            if (!remainingNames.contains(choice.split("=", 2)[0])) {
                throw invalid(choice);
            }
        }
    }

    /// Checks the values of `--trust` that name a partition.
    ///
    /// @throws CommandFailed if one of them names a replica whose rows do not differ
    void checkPartitions() throws CommandFailed {
        for (String choice : trusted) {
            boolean isValid = !choice.contains("=")
                    || rows.disputes().stream()
                            .anyMatch(dispute -> dispute.replicas().stream()
                                    .anyMatch(replica -> choice.equals(choiceOf(replica, dispute))));
            if (!isValid) {
                throw invalid(choice);
            }
        }
    }

    private static CommandFailed invalid(String choice) {
        return new CommandFailed(
                ExitCode.USAGE, "--trust " + choice + " names neither one of --nodes nor a replica whose rows differ");
    }

    /// Returns the value of the parameter `discard` of `/recover`, which is empty if all replicas stay.
    String discardParameter() {
        return rows.disputes().stream()
                .flatMap(dispute -> dispute.replicas().stream()
                        .filter(replica -> discardedIn(dispute).contains(replica.node()))
                        .map(replica -> dispute.group() + ":" + replica.generation() + ":" + replica.node()))
                .collect(Collectors.joining(","));
    }

    private List<String> discardedIn(Dispute dispute) {
        Replica chosen = chosenIn(dispute);
        return chosen != null ? chosen.rivals() : dispute.decided() ? dispute.outvoted() : List.of();
    }

    /// Returns the replica that the operator has chosen, or null.
    private @Nullable Replica chosenIn(Dispute dispute) {
        Replica ofPartition = firstTrusted(dispute, replica -> choiceOf(replica, dispute));
        return ofPartition != null || dispute.decided() ? ofPartition : firstTrusted(dispute, Replica::node);
    }

    private @Nullable Replica firstTrusted(Dispute dispute, Function<Replica, String> spelling) {
        return trusted.stream()
                .flatMap(choice -> dispute.replicas().stream()
                        .filter(replica -> spelling.apply(replica).equals(choice)))
                .findFirst()
                .orElse(null);
    }

    private static String choiceOf(Replica replica, Dispute dispute) {
        return replica.node() + "=" + dispute.namespace() + "/" + dispute.partition();
    }

    /// Returns the report, which is empty if all rows were compared and are equal, and no node is trusted.
    String text() {
        StringBuilder text = new StringBuilder();
        if (rows.unfinished() > 0) {
            text.append("The rows of ")
                    .append(rows.unfinished())
                    .append(" partitions were not compared in time. Raise --wait to compare them.\n");
        }
        if (!rows.uncompared().isEmpty()) {
            text.append("Some rows of ")
                    .append(Texts.joinWithAnd(rows.uncompared()))
                    .append(" could not be compared, for example because the replicas stopped at different times.\n");
        }
        if (rows.disputes().isEmpty() && !trusted.isEmpty()) {
            text.append("No rows contradict each other, so --trust has no effect.\n");
        }
        for (int index = 0; index < rows.disputes().size(); index++) {
            Dispute dispute = rows.disputes().get(index);
            text.append(
                    "Rows differ in namespace %s, partition %d:\n".formatted(dispute.namespace(), dispute.partition()));
            // One key is enough for the later partitions.
            dispute.keys().stream()
                    .limit(index < SHOWN_PARTITIONS_MAX ? Long.MAX_VALUE : 1)
                    .forEach(key -> {
                        text.append("  key \"").append(key.key()).append("\"\n");
                        new TreeMap<>(key.rows())
                                .forEach((node, row) -> text.append("    " + node + ": " + row + "\n"));
                    });
            text.append(decisionOn(dispute));
        }
        return text.toString();
    }

    private String decisionOn(Dispute dispute) {
        Replica chosen = chosenIn(dispute);
        String outvoted = dispute.outvoted().isEmpty()
                ? "  No majority decides."
                : "  A majority contradicts " + Texts.joinWithAnd(dispute.outvoted()) + ".";
        if (chosen != null) {
            return "  You trust " + chosen.node() + ", which " + consequenceOf(chosen) + ".\n";
        } else if (dispute.decided()) {
            return outvoted + " The recovery replaces those rows, and loses no write by that.\n";
        }
        return outvoted + " Unless you choose, the newest log wins, even if its rows are wrong:\n"
                + dispute.replicas().stream()
                        .map(replica ->
                                "    --trust " + choiceOf(replica, dispute) + " " + consequenceOf(replica) + "\n")
                        .collect(Collectors.joining());
    }

    private static String consequenceOf(Replica chosen) {
        return chosen.rivals().isEmpty()
                ? "discards nothing"
                : "discards the partition on " + Texts.joinWithAnd(chosen.rivals())
                        + (chosen.lacksWrites() ? ", and loses the newer writes there" : "");
    }
}
