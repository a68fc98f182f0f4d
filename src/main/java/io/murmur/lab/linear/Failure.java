package io.murmur.lab.linear;

import java.util.List;

/// A set of operations that is not linearizable, and the search that proved it.
record Failure(List<Operation> operations, Search search) {

    long failedAtNanos() {
        return search.latest().endNanos();
    }
}
