package io.murmur.server.redis.move;

import io.murmur.actor.coordinator.ClientOperations;
import io.murmur.cluster.namespace.NamespaceSource;

/// The parts of a node that a move of keys needs.
///
/// @param leaderless executes operations on leaderless replicas, even if the key's namespace has groups

public record MoveServices(CommandGate gate, ChangedKeys changes, ClientOperations leaderless) {

    /// The share of the heap that the names of changed keys may take.
    private static final int HEAP_DIVISOR = 32;

    public static ChangedKeys newChangedKeys(NamespaceSource namespaces) {
        return new ChangedKeys(namespaces, Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);
    }
}
