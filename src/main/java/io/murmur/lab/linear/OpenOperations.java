package io.murmur.lab.linear;

/// The operations that were sent and are not placed in the order yet, oldest first. It is a doubly linked list in
/// arrays, so that changes can be undone in reverse order in constant time.
final class OpenOperations {

    private final int[] next;
    private final int[] previous;
    /// The index of a sentinel node, which links the last operation to the first.
    private final int end;

    OpenOperations(int operationCount) {
        end = operationCount;
        next = new int[operationCount + 1];
        previous = new int[operationCount + 1];
        next[end] = end;
        previous[end] = end;
    }

    /// Returns the oldest operation, or [#end] if there is none.
    int first() {
        return next[end];
    }

    int after(int operation) {
        return next[operation];
    }

    int end() {
        return end;
    }

    void append(int operation) {
        next[operation] = end;
        previous[operation] = previous[end];
        restore(operation);
    }

    /// Unlinks an operation. Its own links stay intact, so that [#restore] can insert it again.
    void remove(int operation) {
        next[previous[operation]] = next[operation];
        previous[next[operation]] = previous[operation];
    }

    /// Undoes the latest [#remove].
    void restore(int operation) {
        next[previous[operation]] = operation;
        previous[next[operation]] = operation;
    }
}
