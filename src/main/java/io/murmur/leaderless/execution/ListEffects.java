package io.murmur.leaderless.execution;

import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.type.collection.PushItems;
import io.murmur.leaderless.value.type.collection.RemoveItems;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;

/// Combines consecutive changes of one list into few mutations, for [KeyEffects]. At any time it holds either pushes
/// to one end, or removals. Mutable.
final class ListEffects {

    private final Consumer<Mutation> sink;
    private final List<Value> pushed = new ArrayList<>();
    private boolean pushesLeft;
    /// The removed elements, by their indexes before the first removal.
    private BitSet removed = new BitSet();

    ListEffects(Consumer<Mutation> sink) {
        this.sink = sink;
    }

    void push(boolean isLeft, Value value) {
        if (pushed.isEmpty() || isLeft != pushesLeft) {
            flush();
        }
        pushesLeft = isLeft;
        pushed.add(value);
    }

    /// Removes the elements that now have the indexes `from` to `to`, exclusive.
    void remove(int from, int to) {
        if (from >= to) {
            return;
        } else if (!pushed.isEmpty()) {
            flush();
        }
        int index = indexBeforeRemovals(from);
        for (int left = to - from; left > 0; left--) {
            removed.set(index);
            index = removed.nextClearBit(index);
        }
    }

    private int indexBeforeRemovals(int current) {
        int index = current;
        for (int gap = removed.nextSetBit(0); gap >= 0 && gap <= index; ) {
            int end = removed.nextClearBit(gap);
            index += end - gap;
            gap = removed.nextSetBit(end);
        }
        return index;
    }

    void flush() {
        if (!pushed.isEmpty()) {
            sink.accept(new PushItems(pushesLeft, pushed));
            pushed.clear();
        } else if (!removed.isEmpty()) {
            sink.accept(new RemoveItems(removed));
            removed = new BitSet();
        }
    }
}
