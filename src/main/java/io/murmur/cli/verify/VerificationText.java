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

    private static final int PARTITIONS_MAX = 20;

    private final StringBuilder text = new StringBuilder();

    private VerificationText() {}

    static String text(Verification verification, Address asked) {
        VerificationText formatter = new VerificationText();
        formatter.write(verification, asked);
        return formatter.text.toString();
    }

    private void line(String line) {
        text.append(line).append('\n');
    }

    private void write(Verification found, Address asked) {
        line("cluster " + found.cluster() + ", asked " + found.node() + " at " + asked + ", " + found.at());
        int partitions =
                found.byVerdict().values().stream().mapToInt(Integer::intValue).sum();
        String read = found.read()
                ? "; their replicas read " + found.rows() + " rows with " + Texts.bytes(found.bytes()) + " of objects"
                : "; no rows were read";
        line(counted(partitions, "partition") + " in " + Texts.seconds(found.seconds()) + read);
        List<String> counts = new ArrayList<>();
        found.byVerdict().forEach((verdict, count) -> counts.add(verdict + " " + count));
        line(String.join(", ", counts) + "; " + found.node() + " last agreed with each peer about each partition "
                + Texts.seconds(found.agreementAgeSeconds()) + " ago");
        List<ConsensusVerificationText> sections = ConsensusVerificationText.of(found);
        sections.forEach(section -> text.append(section.summary(found.read())));
        writeOutages(found);
        found.silent().forEach(node -> line(node + " did not answer"));
        found.declined().forEach((node, why) -> line(node + " would not answer: " + why));
        List<Verification.Partition> shown = found.partitions().stream()
                .filter(VerificationText::needsDetails)
                .toList();
        shown.stream().limit(PARTITIONS_MAX).forEach(this::write);
        int left = shown.size() - PARTITIONS_MAX;
        if (left > 0) {
            line("");
            line("and " + counted(left, "partition") + " more: --json shows all");
        }
        sections.forEach(section -> text.append(section.details()));
        line("");
        line(conclusion(found));
    }

    /// Prints the most recent outage between the queried node and each other node.
    private void writeOutages(Verification found) {
        Set<String> printedPeers = new HashSet<>();
        for (OutageDocument.PeerOutage outage : found.cuts()) {
            // The outages are listed newest first, so this takes the latest outage of each peer.
            if (!outage.sinceStart() && printedPeers.add(outage.peer())) {
                line(found.node() + " could not reach " + outage.peer() + " from " + outage.from() + " "
                        + howItEnded(outage) + (printedPeers.size() == 1 ? "; see murmur outages" : ""));
            }
        }
    }

    private static String howItEnded(OutageDocument.PeerOutage outage) {
        Double agreed = outage.agreedSeconds();
        if (outage.until() == null) {
            return "until now";
        }
        String agreement =
                agreed == null ? "has not agreed with it since" : "agreed with it " + Texts.seconds(agreed) + " later";
        return "to " + outage.until() + " and " + agreement + ", " + counted((int) outage.conflicts(), "conflict");
    }

    /// Returns whether to print the details of a partition. Incomplete partitions are left out, because the
    /// replicas that did not reply are already listed.
    private static boolean needsDetails(Verification.Partition partition) {
        return !List.of(Verification.AGREED, Verification.INCOMPLETE).contains(partition.verdict());
    }

    private static String counted(int count, String what) {
        return count + " " + what + (count == 1 ? "" : "s");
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
            List<String> held = new ArrayList<>();
            key.digests().forEach((replica, digest) -> held.add(replica + " " + (digest.isEmpty() ? "-" : digest)));
            line("  key \"" + key.key() + "\": " + String.join(", ", held));
        }
        for (Verification.Damage damage : partition.damage()) {
            String where = damage.key() == null ? "segment " + damage.segment() : "key \"" + damage.key() + "\"";
            line("  " + damage.owner() + ": " + damage.what() + ", " + where);
        }
        if (partition.moreDamage() > 0) {
            line("  and " + partition.moreDamage() + " more");
        }
    }

    private static String conclusion(Verification found) {
        for (ConsensusVerificationText section : ConsensusVerificationText.of(found)) {
            String advice = section.conclusion(found.verdict());
            // Use a section's advice only if no leaderless partition has the same verdict.
            if (advice != null && found.byVerdict().getOrDefault(found.verdict(), 0) == 0) {
                return advice;
            }
        }
        return switch (found.verdict()) {
            case Verification.AGREED -> "All replicas agree.";
            case Verification.INCOMPLETE ->
                "The replicas that were checked agree. Start the nodes that are down, or check fewer partitions"
                        + " at a time (--range), and verify again.";
            case "unsettled" ->
                "Only recently written keys differ, but some partitions were written to continuously; verify"
                        + " again when there are fewer writes.";
            case "damaged" ->
                "Some rows are corrupt; other replicas serve their keys. While those are up: stop the"
                        + " node named above, move the directory db out of its data directory, start it once with"
                        + " --accept-loss.";
            default ->
                "Replicas differ. Anti-entropy repairs the differences that it detects within seconds, so verify"
                        + " again. The keys that differ are listed above.";
        };
    }
}
