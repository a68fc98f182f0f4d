package io.murmur.membership.epochs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

final class WeakWritesTest {

    private static ClientOperation.Put put(String key, int writeQuorum) {
        return new ClientOperation.Put(
                Key.of(key), Mutation.set(Value.of("v")), null, new OperationId(1, 1), AttemptCount.ONLY, writeQuorum);
    }

    @Test
    void remembersOnlyNamespacesWithWritesOfQuorumOne() {
        List<ClientOperation> submitted = new ArrayList<>();
        WeakWrites writes = new WeakWrites(
                (operation, _, _) -> submitted.add(operation),
                new Namespaces(
                        TestNamespace.active("default", 2, 2),
                        List.of(TestNamespace.active("a", 2, 2), TestNamespace.active("b", 2, 2))));
        List<ClientOperation> operations = List.of(
                put("k", 0),
                put("k", 2),
                new ClientOperation.Get(Key.of("k"), 1),
                put("a:k", 1),
                new ClientOperation.InSession(put("b:k", 1), VersionVector.EMPTY));
        operations.forEach(operation -> writes.submit(operation, 1, (_, _) -> {}));
        assertEquals(List.of("a", "b"), writes.namespaces().stream().sorted().toList());
        assertEquals(operations, submitted);
    }

    @Test
    void omitsANamespaceThatHasChangedToRaft() {
        var current = new AtomicReference<>(new Namespaces(TestNamespace.active("default", 2, 2), List.of()));
        WeakWrites writes = new WeakWrites((_, _, _) -> {}, () -> Objects.requireNonNull(current.get()));
        writes.submit(put("k", 1), 1, (_, _) -> {});
        assertEquals(List.of("default"), writes.namespaces());
        current.set(new Namespaces(Namespace.raft("default", 2, true), List.of()));
        assertEquals(List.of(), writes.namespaces());
    }
}
