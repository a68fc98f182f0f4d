package io.murmur.server.http.status;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The response of `/transactions`. For a GET request it lists the blocked transactions. For a POST request it lists
/// the transactions that the request tried to resolve. Immutable.
///
/// @param transactions the transactions, oldest first
public record TransactionsDocument(List<Transaction> transactions) {

    public TransactionsDocument {
        transactions = List.copyOf(transactions);
    }

    /// Returns the number of transactions that have not yet been committed or aborted in all their groups.
    public long undecided() {
        return count("undecided");
    }

    /// Returns the number of transactions with this outcome.
    public long count(String outcome) {
        return transactions.stream()
                .filter(transaction -> outcome.equals(transaction.outcome()))
                .count();
    }

    /// A two-phase transaction that is waiting for its coordinator.
    ///
    /// @param coordinator the name of the coordinator, or its id if the name is unknown
    /// @param groups the numbers of the Raft groups in which the transaction holds locks
    /// @param ageSeconds the time since the responding node first learned that the transaction is blocked
    /// @param outcome `committed`, `aborted`, `ended` or `undecided`; null in the response to a GET request
    public record Transaction(
            String id,
            String coordinator,
            String coordinatorId,
            String namespace,
            List<Integer> groups,
            double ageSeconds,
            @Nullable String outcome) {

        public Transaction {
            groups = List.copyOf(groups);
        }
    }
}
