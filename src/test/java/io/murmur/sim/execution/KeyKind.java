package io.murmur.sim.execution;

import java.util.List;

/// The use of a key in the workload.
enum KeyKind {
    TEXT,
    HASH,
    SCORES,
    SET,
    HYPERLOGLOG,
    /// A string that clients take with `SET NX`.
    LOCK,
    /// A sorted set whose members are added once, and popped.
    QUEUE,
    /// A key that gets commands of all types. Only the checkers of replicas examine it.
    MIXED;

    /// Returns the names of the elements. There are few, so that the clients' writes conflict.
    List<String> elements() {
        return switch (this) {
            case HASH, SCORES -> List.of("x", "y");
            case SET -> List.of("x", "y", "z");
            case HYPERLOGLOG -> List.of("a", "b", "c", "d", "e", "f");
            case TEXT, LOCK, QUEUE, MIXED -> List.of();
        };
    }
}
