package io.murmur.sim.execution;

import java.util.List;
import java.util.stream.IntStream;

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
    /// A list to which each value is pushed once.
    LIST,
    /// A key that gets commands of all types. Only the checkers of replicas examine it.
    MIXED;

    /// Returns the names of the elements. There are few, so that the clients' writes conflict.
    List<String> elements() {
        return switch (this) {
            case HASH, SCORES -> List.of("x", "y");
            case SET -> List.of("x", "y", "z");
            case HYPERLOGLOG -> List.of("a", "b", "c", "d", "e", "f");
            case LIST -> IntStream.range(0, 24).mapToObj(number -> "v" + number).toList();
            case TEXT, LOCK, QUEUE, MIXED -> List.of();
        };
    }
}
