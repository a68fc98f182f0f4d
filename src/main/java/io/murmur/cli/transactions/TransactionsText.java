package io.murmur.cli.transactions;

import io.murmur.server.http.status.Texts;
import io.murmur.server.http.status.TransactionsDocument;
import io.murmur.tool.TextTable;
import java.util.List;
import java.util.stream.Collectors;

/// Formats blocked transactions and their outcomes as human-readable text.
final class TransactionsText {

    private static final String ADVICE = """
        Their keys stay locked until the coordinator returns. To end them now: murmur transactions --resolve NODE
        """;
    private static final String ENDED = """
        A transaction that had ended before has either committed or aborted. Its groups no longer know which.
        """;
    private static final String UNDECIDED = """
        A Raft group has not answered. Check with murmur status that it has a majority, and run this command again.
        """;

    private TransactionsText() {}

    static String listing(TransactionsDocument blocked) {
        if (blocked.transactions().isEmpty()) {
            return "No transaction is blocked.\n";
        }
        TextTable table = new TextTable();
        table.row(List.of("transaction", "coordinator", "namespace", "blocked for", "groups"));
        for (TransactionsDocument.Transaction one : blocked.transactions()) {
            String groups = one.groups().stream().map(String::valueOf).collect(Collectors.joining(","));
            table.row(List.of(one.id(), one.coordinator(), one.namespace(), Texts.span(one.ageSeconds()), groups));
        }
        return table.text() + ADVICE;
    }

    static String outcomes(TransactionsDocument resolved, String node) {
        if (resolved.transactions().isEmpty()) {
            return "No transaction of " + node + " is blocked.\n";
        }
        TextTable table = new TextTable();
        table.row(List.of("transaction", "outcome"));
        resolved.transactions().forEach(one -> table.row(List.of(one.id(), String.valueOf(one.outcome()))));
        // The outcome "ended" means that the transaction had already finished before this command.
        long ended = resolved.count("ended");
        return table.text()
                + resolved.count("committed") + " committed, " + resolved.count("aborted") + " aborted, "
                + (ended == 0 ? "" : ended + " ended before, ") + resolved.undecided() + " undecided.\n"
                + (ended == 0 ? "" : ENDED)
                + (resolved.undecided() == 0 ? "" : UNDECIDED);
    }
}
