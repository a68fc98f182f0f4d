package io.murmur.linear;

import java.util.List;

/// Operations for which there is no order, and the search that found it.
record Failure(List<Operation> operations, Search search) {

    long nanos() {
        return search.latest().endNanos();
    }
}
