package io.murmur.server.http;

import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.consensus.commit.Resolution;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.TransactionHeader;
import io.murmur.consensus.group.message.TransactionId;
import io.murmur.engine.keyspace.Blocked;
import io.murmur.machine.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// A [TransactionService] with blocked transactions whose outcomes the test chooses. It uses the node names of
/// [FakeNodeView].
public final class FakeTransactions implements TransactionService {

    private final Map<Blocked, Resolution> open = new LinkedHashMap<>();
    private final Map<NodeId, String> names = new TreeMap<>();
    private long number;

    FakeTransactions() {
        for (int node = 0; node < FakeNodeView.NAMES.size(); node++) {
            names.put(FakeNodeView.id(node), FakeNodeView.NAMES.get(node));
        }
    }

    public synchronized void name(NodeId node, String name) {
        names.put(node, name);
    }

    /// Adds a transaction in the groups 17 and 20. Transactions are numbered from 1.
    public synchronized TransactionId block(NodeId coordinator, String namespace, long ageMillis, Resolution outcome) {
        number++;
        TransactionId id = new TransactionId(coordinator, 5, 1, number);
        var header = new TransactionHeader(id, CommitProtocol.TWO_PHASE, List.of(new GroupId(17), new GroupId(20)));
        open.put(new Blocked(header, namespace, ageMillis), outcome);
        return id;
    }

    @Override
    public synchronized List<Blocked> blocked() {
        return List.copyOf(open.keySet());
    }

    @Override
    public synchronized Map<NodeId, String> names() {
        return Map.copyOf(names);
    }

    @Override
    public synchronized CompletionStage<Map<TransactionId, Resolution>> resolve(NodeId coordinator) {
        Map<TransactionId, Resolution> outcomes = new LinkedHashMap<>();
        open.forEach((one, outcome) -> {
            if (one.header().id().coordinator().equals(coordinator)) {
                outcomes.put(one.header().id(), outcome);
            }
        });
        open.entrySet()
                .removeIf(one -> one.getValue() != Resolution.UNDECIDED
                        && outcomes.containsKey(one.getKey().header().id()));
        return CompletableFuture.completedFuture(outcomes);
    }
}
