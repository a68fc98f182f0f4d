package io.murmur.cli.explain;

import io.murmur.server.http.status.Explanation;
import io.murmur.tool.TextTable;
import java.util.List;

/// Formats the result of `murmur explain` for a key of a `raft` or `paxos` namespace.
final class ConsensusExplanationText {

    private static final Explanation.Row MISSING_ROW = new Explanation.Row("", 0, null, null);

    private ConsensusExplanationText() {}

    static String text(Explanation explanation, Explanation.ConsensusDetails details) {
        StringBuilder text = new StringBuilder();
        String database = explanation.database() == 0 ? "" : " of database " + explanation.database();
        text.append("key \"" + explanation.key() + "\"" + database + ", slot " + explanation.slot() + ", partition "
                + explanation.partition() + ", replicas " + String.join(", ", explanation.owners()) + "\n");
        boolean isPaxos = Explanation.BY_MAJORITY.equals(explanation.namespace().conflict());
        String leader = details.leader() == null ? "no leader" : details.leader() + " is the leader";
        text.append("namespace " + explanation.namespace().name() + ": "
                + (isPaxos ? "paxos, " + Explanation.BY_MAJORITY : leader) + "\n");
        text.append("asked " + explanation.node() + ", " + explanation.at() + "\n\n");
        text.append(describeReadOutcome(explanation) + ": " + explanation.why() + ".\n\n");
        TextTable table = new TextTable();
        List<String> header = List.of(
                "replica", "state", "bytes", "digest", isPaxos ? "version" : "log entry", "expires", "applied up to");
        // A `paxos` key has no log, so the last column is omitted.
        int columns = header.size() - (isPaxos ? 1 : 0);
        table.row(header.subList(0, columns));
        for (Explanation.Replica replica : explanation.replicas()) {
            Explanation.Row row = details.rows().stream()
                    .filter(candidate -> candidate.owner().equals(replica.owner()))
                    .findFirst()
                    .orElse(MISSING_ROW);
            boolean exists = row.entry() != 0;
            table.row(List.of(
                            replica.owner(),
                            replica.state(),
                            exists ? Integer.toString(replica.bytes()) : "-",
                            exists ? replica.digest() : "-",
                            exists ? Long.toString(row.entry()) : "-",
                            row.expires() == null ? "-" : row.expires(),
                            Long.toString(replica.eventsApplied()))
                    .subList(0, columns));
        }
        text.append(table.text());
        explanation.silent().forEach(replica -> text.append(replica).append(" did not answer\n"));
        explanation
                .declined()
                .forEach((replica, reason) -> text.append(replica + " cannot report the key: it is " + reason + "\n"));
        if (!details.agree()) {
            text.append("\nThe replicas differ, and no write explains it: bin/murmur verify says what to do.\n");
        }
        return text.toString();
    }

    private static String describeReadOutcome(Explanation explanation) {
        // The silent replicas are those that did not reply. Reads work if they are a minority.
        boolean hasMajority =
                2 * explanation.silent().size() < explanation.owners().size();
        String noMajorityMessage = "Reads fail because too few replicas are reachable";
        if (Explanation.UNDECIDED.equals(explanation.type())) {
            return hasMajority ? "The next read decides the value" : noMajorityMessage;
        }
        String valueText = explanation.shown() == null
                ? ("nothing".equals(explanation.type()) ? "" : "a ") + explanation.type()
                : "\"" + explanation.shown() + "\"";
        return (hasMajority ? "A read returns " : noMajorityMessage + ". Otherwise a read would return ") + valueText;
    }
}
