package io.murmur.server.http;

import io.murmur.consensus.commit.Resolution;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.TransactionId;
import io.murmur.machine.NodeId;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.TransactionsDocument;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A snapshot of the blocked transactions, from which this class builds the documents for `/transactions` and
/// `/status`. A transaction is blocked while its participants wait for the decision of a silent coordinator.
/// Immutable.
final class TransactionReport {

    private static final double MILLIS_PER_SECOND = 1000;

    private final List<TransactionService.Blocked> blocked;
    private final Map<NodeId, String> names;

    TransactionReport(TransactionService service) {
        this.blocked = service.blocked().stream()
                .sorted(Comparator.comparingLong(TransactionService.Blocked::ageMillis)
                        .reversed())
                .toList();
        this.names = service.names();
    }

    TransactionsDocument describeAll() {
        return new TransactionsDocument(
                blocked.stream().map(transaction -> describe(transaction, null)).toList());
    }

    /// Returns one entry per coordinator and namespace rather than per transaction, so that `/status` stays small.
    List<NodeStatus.BlockedTransactions> summary() {
        Map<List<String>, NodeStatus.BlockedTransactions> entries = new LinkedHashMap<>();
        for (TransactionService.Blocked transaction : blocked) {
            String name = nameOf(coordinatorOf(transaction));
            entries.merge(
                    List.of(name, transaction.namespace()),
                    new NodeStatus.BlockedTransactions(
                            name, transaction.namespace(), 1, transaction.ageMillis() / MILLIS_PER_SECOND),
                    // `blocked` is sorted oldest first, so the existing entry already has the greatest age.
                    (older, _) -> new NodeStatus.BlockedTransactions(
                            name, transaction.namespace(), older.count() + 1, older.oldestSeconds()));
        }
        return List.copyOf(entries.values());
    }

    /// Returns the nodes that have this name or id.
    Set<NodeId> nodesNamed(String nameOrId) {
        return Stream.concat(names.keySet().stream(), blocked.stream().map(TransactionReport::coordinatorOf))
                .filter(node -> nameOf(node).equals(nameOrId) || node.toString().equals(nameOrId))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// Describes the transactions in `outcomes`. Transactions that became blocked after this snapshot was taken come
    /// last, without a namespace or groups.
    TransactionsDocument describeOutcomes(Map<TransactionId, Resolution> outcomes) {
        Map<TransactionId, Resolution> remainingOutcomes = new LinkedHashMap<>(outcomes);
        List<TransactionsDocument.Transaction> descriptions = new ArrayList<>();
        for (TransactionService.Blocked transaction : blocked) {
            Resolution outcome = remainingOutcomes.remove(transaction.header().id());
            if (outcome != null) {
                descriptions.add(describe(transaction, Names.humanize(outcome)));
            }
        }
        remainingOutcomes.forEach(
                (id, outcome) -> descriptions.add(describe(id, "", List.of(), 0, Names.humanize(outcome))));
        return new TransactionsDocument(descriptions);
    }

    private TransactionsDocument.Transaction describe(
            TransactionService.Blocked transaction, @Nullable String outcome) {
        return describe(
                transaction.header().id(),
                transaction.namespace(),
                transaction.header().groups(),
                transaction.ageMillis(),
                outcome);
    }

    private TransactionsDocument.Transaction describe(
            TransactionId id, String namespace, List<GroupId> groups, long ageMillis, @Nullable String outcome) {
        return new TransactionsDocument.Transaction(
                id.toString(),
                nameOf(id.coordinator()),
                id.coordinator().toString(),
                namespace,
                groups.stream().map(GroupId::number).toList(),
                ageMillis / MILLIS_PER_SECOND,
                outcome);
    }

    private static NodeId coordinatorOf(TransactionService.Blocked transaction) {
        return transaction.header().id().coordinator();
    }

    private String nameOf(NodeId node) {
        return names.getOrDefault(node, node.toString());
    }
}
