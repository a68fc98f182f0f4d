package io.murmur.server.redis.move;

import io.murmur.actor.coordinator.ClientOperations;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.machine.Safeguards;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/// The parts of a node that a move of keys needs.
///
/// @param leaderless executes operations on leaderless replicas, even if the key's namespace has groups

public record MoveServices(
        CommandGate gate,
        ChangedKeys changes,
        ClientOperations leaderless,
        LocalGroups groups,
        BooleanSupplier hasDiskRoom) {

    /// This node's replicas of Raft groups.
    @FunctionalInterface
    public interface LocalGroups {
        /// The result is also true if the node has no replica of the group.
        CompletableFuture<Boolean> hasApplied(GroupId group, long index);
    }

    /// The share of the heap that the names of changed keys may take.
    private static final int HEAP_DIVISOR = 32;

    public static ChangedKeys newChangedKeys(NamespaceSource namespaces) {
        return new ChangedKeys(namespaces, Runtime.getRuntime().maxMemory() / HEAP_DIVISOR, Safeguards.ALL);
    }
}
