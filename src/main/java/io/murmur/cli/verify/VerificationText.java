package io.murmur.cli.verify;

import io.murmur.server.http.status.OutageDocument;
import io.murmur.server.http.status.Texts;
import io.murmur.server.http.status.Verification;
import io.murmur.tool.Address;
import io.murmur.tool.TextTable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Formats the result of `murmur verify` as human-readable text.
final class VerificationText {

    private static final int SHOWN_PARTITIONS_MAX = 20;

    private final StringBuilder text = new StringBuilder();

    private VerificationText() {}

    static String text(Verification verification, Address queriedAddress) {
        VerificationText formatter = new VerificationText();
        formatter.write(verification, queriedAddress);
        return formatter.text.toString();
    }

    /// Returns a line about the partitions so far. It calls them verified only if all their replicas agree.
    static String progress(Verification soFar, PartitionRange done, int lastPartition) {
        String range = "partitions " + done.from() + " to " + done.to() + " of " + lastPartition;
        if (soFar.verdict().equals(Verification.AGREED)) {
            return "verified " + range;
        }
        return range + ": " + soFar.verdict()
                + (soFar.silent().isEmpty() ? "" : "; " + String.join(", ", soFar.silent()) + " did not answer");
    }

    private void line(String line) {
        text.append(line).append('\n');
    }

    private void write(Verification result, Address queriedAddress) {
        line("cluster " + result.cluster() + ", asked " + result.node() + " at " + queriedAddress + ", " + result.at());
        int partitions =
                result.byVerdict().values().stream().mapToInt(Integer::intValue).sum();
        String readSummary = result.read()
                ? "; their replicas read " + result.rows() + " rows with " + Texts.bytes(result.bytes()) + " of objects"
                : "; no rows were read";
        line(pluralize(partitions, "partition") + " in " + Texts.seconds(result.seconds()) + readSummary);
        List<String> counts = new ArrayList<>();
        result.byVerdict().forEach((verdict, count) -> counts.add(verdict + " " + count));
        line(String.join(", ", counts) + "; " + result.node() + " last agreed with each peer about each partition "
                + Texts.seconds(result.agreementAgeSeconds()) + " ago");
        List<ConsensusVerificationText> sections = ConsensusVerificationText.sectionsOf(result);
        sections.forEach(section -> text.append(section.summary(result.read())));
        writeOutages(result);
        result.silent().forEach(node -> line(node + " did not answer"));
        result.declined().forEach((node, reason) -> line(node + " would not answer: " + reason));
        result.missingLinks().forEach(this::line);
        List<Verification.Partition> noteworthy = result.partitions().stream()
                .filter(VerificationText::needsDetails)
                .toList();
        noteworthy.stream().limit(SHOWN_PARTITIONS_MAX).forEach(this::write);
        int omitted = noteworthy.size() - SHOWN_PARTITIONS_MAX;
        if (omitted > 0) {
            line("");
            line("and " + pluralize(omitted, "partition") + " more: --json shows all");
        }
        sections.forEach(section -> text.append(section.details()));
        line("");
        line(conclusion(result));
    }

    /// Prints the most recent outage between the queried node and each other node.
    private void writeOutages(Verification result) {
        Set<String> printedPeers = new HashSet<>();
        for (OutageDocument.PeerOutage outage : result.cuts()) {
            // The outages are listed newest first, so this takes the latest outage of each peer.
            if (!outage.sinceStart() && printedPeers.add(outage.peer())) {
                line(result.node() + " could not reach " + outage.peer() + " from " + outage.from() + " "
                        + describeEnd(outage) + (printedPeers.size() == 1 ? "; see murmur outages" : ""));
            }
        }
    }

    private static String describeEnd(OutageDocument.PeerOutage outage) {
        Double convergenceSeconds = outage.agreedSeconds();
        if (outage.until() == null) {
            return "until now";
        }
        String agreement = convergenceSeconds == null
                ? "has not agreed with it since"
                : "agreed with it " + Texts.seconds(convergenceSeconds) + " later";
        return "to " + outage.until() + " and " + agreement + ", " + pluralize((int) outage.conflicts(), "conflict");
    }

    /// Returns whether to print the details of a partition. Incomplete partitions are left out, because the
    /// replicas that did not reply are already listed.
    private static boolean needsDetails(Verification.Partition partition) {
        return !List.of(Verification.AGREED, Verification.INCOMPLETE).contains(partition.verdict());
    }

    private static String pluralize(int count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    private void write(Verification.Partition partition) {
        line("");
        line("partition " + partition.partition() + ", slots " + partition.firstSlot() + " to " + partition.lastSlot()
                + ": " + partition.verdict());
        TextTable replicas = new TextTable();
        replicas.row(List.of("  replica", "events", "clock", "root"));
        for (Verification.ReplicaState replica : partition.owners()) {
            replicas.row(
                    List.of("  " + replica.name(), String.valueOf(replica.events()), replica.clock(), replica.root()));
        }
        text.append(replicas.text());
        for (Verification.DifferingKey key : partition.keys()) {
            List<String> digests = new ArrayList<>();
            key.digests().forEach((replica, digest) -> digests.add(replica + " " + (digest.isEmpty() ? "-" : digest)));
            line("  key \"" + key.key() + "\": " + String.join(", ", digests));
        }
        for (Verification.Damage damage : partition.damage()) {
            String where = damage.key() == null ? "segment " + damage.segment() : "key \"" + damage.key() + "\"";
            line("  " + damage.owner() + ": " + damage.what() + ", " + where);
        }
        if (partition.moreDamage() > 0) {
            line("  and " + partition.moreDamage() + " more");
        }
    }

    private static String conclusion(Verification result) {
        for (ConsensusVerificationText section : ConsensusVerificationText.sectionsOf(result)) {
            String advice = section.conclusion(result.verdict());
            // Use a section's advice only if no leaderless partition has the same verdict.
            if (advice != null && result.byVerdict().getOrDefault(result.verdict(), 0) == 0) {
                return advice;
            }
        }
        if (result.verdict().equals(Verification.INCOMPLETE)
                && result.silent().isEmpty()
                && !result.missingLinks().isEmpty()) {
            return "The replicas that were checked agree, but a region without a link to this one was not compared."
                    + " Link it with murmur plan link. If it is lost, unlink it in all regions.";
        }
        return switch (result.verdict()) {
            case Verification.AGREED -> "All replicas agree.";
            case Verification.INCOMPLETE ->
                "The replicas that were checked agree. Start the nodes that are down, or check fewer partitions"
                        + " at a time (--range), and verify again."
                        + (result.silent().stream().anyMatch(node -> node.contains("/"))
                                ? " Another region was not compared. It does not answer while its link is down in"
                                        + " either direction; see murmur status in both regions."
                                : "");
            case "unsettled" ->
                "Only recently written keys differ, but some partitions were written to continuously; verify"
                        + " again when there are fewer writes.";
            case "damaged" ->
                "Some rows are corrupt. Other replicas serve and restore their keys, so verify again in a minute. If"
                        + " they stay corrupt, stop the node named above while the others are up, move the directory db"
                        + " out of its data directory, and start it once with --accept-loss.";
            default ->
                "Replicas differ. Anti-entropy repairs the differences that it detects within seconds, so verify"
                        + " again. The keys that differ are listed above. If one is too large to repair, raise"
                        + " murmur.node.memory, or shrink or delete it through each of its replicas.";
        };
    }
}
