package io.murmur.cli.transactions;

import io.murmur.server.http.status.Texts;
import io.murmur.server.http.status.TransactionsDocument;
import io.murmur.tool.TextTable;
import java.util.List;
import java.util.stream.Collectors;

/// Formats blocked transactions and their outcomes as human-readable text.
final class TransactionsText {

    private static final String RESOLVE_ADVICE = """
        Their keys stay locked until the coordinator returns. To end them now: murmur transactions --resolve NODE
        """;
    private static final String ENDED_NOTE = """
        A transaction that had ended before has either committed or aborted. Its groups no longer know which.
        """;
    private static final String UNDECIDED_ADVICE = """
        A Raft group has not answered. Check with murmur status that it has a majority, and run this command again.
        """;

    private TransactionsText() {}

    static String formatBlocked(TransactionsDocument blocked) {
        if (blocked.transactions().isEmpty()) {
            return "No transaction is blocked.\n";
        }
        TextTable table = new TextTable();
        table.row(List.of("transaction", "coordinator", "namespace", "blocked for", "groups"));
        for (TransactionsDocument.Transaction transaction : blocked.transactions()) {
            String groups = transaction.groups().stream().map(String::valueOf).collect(Collectors.joining(","));
            table.row(List.of(
                    transaction.id(),
                    transaction.coordinator(),
                    transaction.namespace(),
                    Texts.duration(transaction.ageSeconds()),
                    groups));
        }
        return table.text() + RESOLVE_ADVICE;
    }

    static String formatOutcomes(TransactionsDocument resolved, String coordinator) {
        if (resolved.transactions().isEmpty()) {
            return "No transaction of " + coordinator + " is blocked.\n";
        }
        TextTable table = new TextTable();
        table.row(List.of("transaction", "outcome"));
        resolved.transactions()
                .forEach(transaction -> table.row(List.of(transaction.id(), String.valueOf(transaction.outcome()))));
        // The outcome "ended" means that the transaction had already finished before this command.
        long endedCount = resolved.count("ended");
        return table.text()
                + resolved.count("committed") + " committed, " + resolved.count("aborted") + " aborted, "
                + (endedCount == 0 ? "" : endedCount + " ended before, ") + resolved.undecided() + " undecided.\n"
                + (endedCount == 0 ? "" : ENDED_NOTE)
                + (resolved.undecided() == 0 ? "" : UNDECIDED_ADVICE);
    }
}
