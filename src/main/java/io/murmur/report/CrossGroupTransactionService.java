package io.murmur.report;

import io.murmur.consensus.commit.BlockedTransaction;
import io.murmur.consensus.commit.Resolution;
import io.murmur.consensus.group.message.TransactionId;
import io.murmur.engine.keyspace.Blocked;
import io.murmur.machine.NodeId;
import io.murmur.replication.ConsensusGroups;
import io.murmur.server.http.TransactionService;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/// Lists the blocked transactions across Raft groups for operators, and resolves them on request. It serves
/// `bin/murmur transactions` and takes no part in executing commands. Thread-safe.
public final class CrossGroupTransactionService implements TransactionService {

    private final ConsensusGroups groups;
    private final LongSupplier wallMillis;

    /// @param wallMillis the clock that the shard uses
    public CrossGroupTransactionService(ConsensusGroups groups, LongSupplier wallMillis) {
        this.groups = groups;
        this.wallMillis = wallMillis;
    }

    @Override
    public List<Blocked> blocked() {
        long nowMillis = wallMillis.getAsLong();
        List<BlockedTransaction> transactions =
                groups.queryShard(shard -> shard.commitCounts().blocked(), List.of());
        return transactions.stream()
                .map(transaction -> new Blocked(
                        transaction.header(),
                        groups.plan().namespaceOf(transaction.header().home()).name(),
                        Math.max(0, nowMillis - transaction.sinceMillis())))
                .toList();
    }

    @Override
    public Map<NodeId, String> names() {
        return groups.names();
    }

    @Override
    public CompletionStage<Map<TransactionId, Resolution>> resolve(NodeId coordinator) {
        return groups.resolve(coordinator);
    }
}
