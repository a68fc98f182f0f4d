package io.murmur.membership.epochs;

import io.murmur.actor.coordinator.ClientOperations;
import io.murmur.actor.coordinator.OutcomeReceiver;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.machine.trace.Span;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Wraps a [ClientOperations], and remembers the namespaces in which a client has lowered the write quorum to 1. The
/// clients of a missing node have probably done the same, so self-repair must not give that node up. Thread-safe.
public final class WeakWrites implements ClientOperations {

    private final ClientOperations operations;
    private final NamespaceSource namespaces;
    private final Set<String> names = ConcurrentHashMap.newKeySet();

    public WeakWrites(ClientOperations operations, NamespaceSource namespaces) {
        this.operations = operations;
        this.namespaces = namespaces;
    }

    /// Returns the names of the namespaces with such writes since this process started. A namespace that has since
    /// changed to `raft` or `paxos` is omitted, because it had to be empty for that.
    public List<String> namespaces() {
        return namespaces.current().all().stream()
                .filter(Namespace::isLeaderless)
                .map(Namespace::name)
                .filter(names::contains)
                .toList();
    }

    @Override
    public void submit(ClientOperation operation, long timeoutMillis, OutcomeReceiver receiver) {
        ClientOperation plain =
                operation instanceof ClientOperation.InSession session ? session.operation() : operation;
        if (plain instanceof ClientOperation.Put put && put.writeQuorum() == 1) {
            names.add(namespaces.of(put.key()).name());
        }
        operations.submit(operation, timeoutMillis, receiver);
    }

    @Override
    public void recordDelivery(ClientOperation operation, List<Span> path) {
        operations.recordDelivery(operation, path);
    }
}
