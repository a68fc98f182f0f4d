package io.murmur.cli.explain;

import io.murmur.server.http.status.Explanation;
import io.murmur.tool.TextTable;
import java.util.List;

/// Formats the result of `murmur explain` for a key of a `raft` or `paxos` namespace.
final class ConsensusExplanationText {

    private static final Explanation.Row MISSING_ROW = new Explanation.Row("", 0, null, null);

    private ConsensusExplanationText() {}

    static String text(Explanation explained, Explanation.ConsensusDetails led) {
        StringBuilder text = new StringBuilder();
        String database = explained.database() == 0 ? "" : " of database " + explained.database();
        text.append("key \"" + explained.key() + "\"" + database + ", slot " + explained.slot() + ", partition "
                + explained.partition() + ", replicas " + String.join(", ", explained.owners()) + "\n");
        boolean isPaxos = Explanation.BY_MAJORITY.equals(explained.namespace().conflict());
        String leader = led.leader() == null ? "no leader" : led.leader() + " is the leader";
        text.append("namespace " + explained.namespace().name() + ": "
                + (isPaxos ? "paxos, " + Explanation.BY_MAJORITY : leader) + "\n");
        text.append("asked " + explained.node() + ", " + explained.at() + "\n\n");
        text.append(outcome(explained) + ": " + explained.why() + ".\n\n");
        TextTable replicas = new TextTable();
        List<String> head = List.of(
                "replica", "state", "bytes", "digest", isPaxos ? "version" : "log entry", "expires", "applied up to");
        // A `paxos` key has no log, so the last column is omitted.
        int columns = head.size() - (isPaxos ? 1 : 0);
        replicas.row(head.subList(0, columns));
        for (Explanation.Replica replica : explained.replicas()) {
            Explanation.Row row = led.rows().stream()
                    .filter(one -> one.owner().equals(replica.owner()))
                    .findFirst()
                    .orElse(MISSING_ROW);
            boolean exists = row.entry() != 0;
            replicas.row(List.of(
                            replica.owner(),
                            replica.state(),
                            exists ? Integer.toString(replica.bytes()) : "-",
                            exists ? replica.digest() : "-",
                            exists ? Long.toString(row.entry()) : "-",
                            row.expires() == null ? "-" : row.expires(),
                            Long.toString(replica.eventsApplied()))
                    .subList(0, columns));
        }
        text.append(replicas.text());
        explained.silent().forEach(replica -> text.append(replica).append(" did not answer\n"));
        explained
                .declined()
                .forEach((replica, why) -> text.append(replica + " cannot report the key: it is " + why + "\n"));
        if (!led.agree()) {
            text.append("\nThe replicas differ, and no write explains it: bin/murmur verify says what to do.\n");
        }
        return text.toString();
    }

    private static String outcome(Explanation explained) {
        // The silent replicas are those that did not reply. Reads work if they are a minority.
        boolean isServed = 2 * explained.silent().size() < explained.owners().size();
        String unserved = "Reads fail because too few replicas are reachable";
        if (Explanation.UNDECIDED.equals(explained.type())) {
            return isServed ? "The next read decides the value" : unserved;
        }
        String shown = explained.shown() == null
                ? ("nothing".equals(explained.type()) ? "" : "a ") + explained.type()
                : "\"" + explained.shown() + "\"";
        return (isServed ? "A read returns " : unserved + ". Otherwise a read would return ") + shown;
    }
}
