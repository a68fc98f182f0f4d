package io.murmur.cli.verify;

import io.murmur.server.http.status.ConsensusVerification;
import io.murmur.server.http.status.Verification;
import io.murmur.tool.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Formats one section of the output of `murmur verify`: the section for `raft` namespaces or the one for `paxos`
/// namespaces.
record ConsensusVerificationText(ConsensusVerification result, boolean isPaxos) {

    private static final int SHOWN_PARTITIONS_MAX = 20;
    private static final String COMPARED = "compared";

    /// Returns a formatter for each section that the verification contains.
    static List<ConsensusVerificationText> sectionsOf(Verification verification) {
        List<ConsensusVerificationText> sections = new ArrayList<>();
        if (verification.led() != null) {
            sections.add(new ConsensusVerificationText(verification.led(), false));
        }
        if (verification.paxos() != null) {
            sections.add(new ConsensusVerificationText(verification.paxos(), true));
        }
        return sections;
    }

    /// Returns the number of partitions with each verdict, such as "agreed" or "different", and the reasons why
    /// replicas could not be compared.
    ///
    /// @param hasReadRows whether rows were compared
    String summary(boolean hasReadRows) {
        List<String> counts = new ArrayList<>();
        result.byVerdict().forEach((verdict, count) -> counts.add(verdict + " " + count));
        int partitions =
                result.byVerdict().values().stream().mapToInt(Integer::intValue).sum();
        String quickModeNote =
                isPaxos ? "only checked whether replicas vote, no rows" : "only log positions compared, no rows";
        String compared = hasReadRows ? result.rows() + " rows compared" : quickModeNote;
        StringBuilder text = new StringBuilder((isPaxos ? "paxos namespaces: " : "namespaces with a leader: ")
                + partitions
                + (partitions == 1 ? " partition, " : " partitions, ") + compared + "; " + String.join(", ", counts)
                + "\n");
        Map<String, Integer> partitionsByProblem = new TreeMap<>();
        for (ConsensusVerification.Partition partition : result.partitions()) {
            for (ConsensusVerification.Replica replica : partition.replicas()) {
                if (!replica.state().equals(COMPARED)) {
                    partitionsByProblem.merge(replica.name() + " " + describeState(replica.state()), 1, Integer::sum);
                }
            }
            if (!partition.finished()) {
                partitionsByProblem.merge("there was not enough time", 1, Integer::sum);
            }
        }
        partitionsByProblem.forEach((problem, count) -> text.append("  ")
                .append(problem)
                .append(count == 1 ? ", in 1 partition\n" : ", in " + count + " partitions\n"));
        return text.toString();
    }

    private String describeState(String state) {
        return switch (state) {
            case "silent" -> "did not answer";
            case "without leader" -> "knows no leader: too few replicas reach each other";
            case "behind" -> "lacks log entries that others have";
            case "fetching" -> "still fetches rows from the " + (isPaxos ? "other replicas" : "leader");
            case "unreadable" -> "cannot read all its rows";
            default -> "is " + state;
        };
    }

    /// Lists the partitions in which keys differ between replicas.
    String details() {
        StringBuilder text = new StringBuilder();
        List<ConsensusVerification.Partition> differing = result.partitions().stream()
                .filter(partition -> !partition.keys().isEmpty())
                .toList();
        differing.stream().limit(SHOWN_PARTITIONS_MAX).forEach(partition -> text.append(details(partition)));
        int omitted = differing.size() - SHOWN_PARTITIONS_MAX;
        String kind = isPaxos ? "of paxos namespaces" : "with a leader";
        return omitted > 0 ? text + "\nand " + omitted + " more " + kind + ": --json shows all\n" : text.toString();
    }

    private String details(ConsensusVerification.Partition partition) {
        TextTable replicas = new TextTable();
        // A Paxos group has no log, so the last column is omitted.
        int columns = isPaxos ? 2 : 3;
        replicas.row(List.of("  replica", "state", "log entry").subList(0, columns));
        partition
                .replicas()
                .forEach(replica ->
                        replicas.row(List.of("  " + replica.name(), replica.state(), Long.toString(replica.entry()))
                                .subList(0, columns)));
        StringBuilder text = new StringBuilder("\nnamespace " + partition.namespace() + ", partition "
                + partition.partition() + ": " + partition.verdict() + "\n" + replicas.text());
        String versionLabel = isPaxos ? " of version " : " of entry ";
        for (ConsensusVerification.Key key : partition.keys()) {
            List<String> digests = new ArrayList<>();
            for (ConsensusVerification.Replica replica : partition.replicas()) {
                ConsensusVerification.Row row = key.held().get(replica.name());
                if (replica.state().equals(COMPARED)) {
                    digests.add(
                            replica.name() + (row == null ? " -" : " " + row.digest() + versionLabel + row.entry()));
                }
            }
            text.append("  key \"")
                    .append(key.key())
                    .append("\": ")
                    .append(String.join(", ", digests))
                    .append('\n');
        }
        return text.toString();
    }

    /// Returns advice for the operator about the overall `verdict`. Returns null if no partition of this section
    /// has that verdict, or if the general advice is enough.
    @Nullable
    String conclusion(String verdict) {
        if (!result.byVerdict().containsKey(verdict)) {
            return null;
        }
        return switch (verdict) {
            case Verification.AGREED, Verification.INCOMPLETE -> null;
            case "damaged" ->
                "Some rows cannot be read. The node named above fetches them again once the other replicas are up"
                        + " and intact. Its log says what it is waiting for.";
            default ->
                isPaxos
                        ? "Replicas of paxos namespaces differ. They repair each other, which can take a minute or"
                                + " two: verify again. If the same keys still differ, please report it."
                        : "Replicas that follow a leader differ: please report it. Once all nodes run 0.8, a majority"
                                + " repairs the odd replica within a day. To do it now, while the other nodes are up:"
                                + " stop the node that is wrong, move the directory partitions out of its data"
                                + " directory, and start it.";
        };
    }
}
