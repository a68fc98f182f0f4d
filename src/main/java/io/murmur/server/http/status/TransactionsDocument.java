package io.murmur.server.http.status;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The response of `/transactions`: the blocked transactions, or those that a request has tried to end. Immutable.
///
/// @param transactions the oldest first
public record TransactionsDocument(List<Transaction> transactions) {

    public TransactionsDocument {
        transactions = List.copyOf(transactions);
    }

    /// The number of transactions that have not ended in all their groups.
    public long undecided() {
        return count("undecided");
    }

    /// The number of transactions with this outcome.
    public long count(String outcome) {
        return transactions.stream()
                .filter(one -> outcome.equals(one.outcome()))
                .count();
    }

    /// A two-phase transaction that waits for its coordinator.
    ///
    /// @param coordinator the name of that node; its id if the name is unknown
    /// @param groups the numbers of the Raft groups in which it holds locks
    /// @param ageSeconds time since the node that was asked first heard that it is blocked
    /// @param outcome committed, aborted, ended or undecided; null in a listing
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
