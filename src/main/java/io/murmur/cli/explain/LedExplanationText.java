package io.murmur.cli.explain;

import io.murmur.cli.command.TextTable;
import io.murmur.server.http.status.Explanation;
import java.util.List;

/// Formats what is known of a key that has a leader.
final class LedExplanationText {

    private static final Explanation.Row NOTHING = new Explanation.Row("", 0, null);

    private LedExplanationText() {}

    static String text(Explanation explained, Explanation.Led led) {
        StringBuilder text = new StringBuilder();
        String database = explained.database() == 0 ? "" : " of database " + explained.database();
        text.append("key \"" + explained.key() + "\"" + database + ", slot " + explained.slot() + ", partition "
                + explained.partition() + ", replicas " + String.join(", ", explained.owners()) + "\n");
        text.append("namespace " + explained.namespace().name() + ": "
                + (led.leader() == null ? "nobody leads" : led.leader() + " leads") + "\n");
        text.append("asked " + explained.node() + ", " + explained.at() + "\n\n");
        String shown = explained.shown() == null
                ? ("nothing".equals(explained.type()) ? "" : "a ") + explained.type()
                : "\"" + explained.shown() + "\"";
        int silent = explained.silent().size();
        boolean isServed = 2 * silent < explained.owners().size();
        text.append(
                (isServed ? "A reader is shown " : "No reader is answered while so few replicas are. Else it is shown ")
                        + shown + ": " + explained.why() + ".\n\n");
        TextTable replicas = new TextTable();
        replicas.row(List.of("replica", "state", "bytes", "digest", "log entry", "expires", "applied up to"));
        for (Explanation.Replica replica : explained.replicas()) {
            Explanation.Row row = led.rows().stream()
                    .filter(one -> one.owner().equals(replica.owner()))
                    .findFirst()
                    .orElse(NOTHING);
            boolean exists = row.entry() != 0;
            replicas.row(List.of(
                    replica.owner(),
                    replica.state(),
                    exists ? Integer.toString(replica.bytes()) : "-",
                    exists ? replica.digest() : "-",
                    exists ? Long.toString(row.entry()) : "-",
                    row.expires() == null ? "-" : row.expires(),
                    Long.toString(replica.eventsApplied())));
        }
        text.append(replicas.text());
        explained.silent().forEach(replica -> text.append(replica).append(" did not answer\n"));
        explained.declined().forEach((replica, why) -> text.append(replica + " cannot tell: it is " + why + "\n"));
        if (!led.agree()) {
            text.append("\nThe replicas differ, and no write explains it: bin/murmur verify says what to do.\n");
        }
        return text.toString();
    }
}
