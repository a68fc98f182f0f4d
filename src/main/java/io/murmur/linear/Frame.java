package io.murmur.linear;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/// A point of the search at which an operation has been answered, but has no place in the order yet: some operation
/// must come next.
final class Frame {

    static final int NONE = -1;

    /// The event at which the search stands: the answer to `due`.
    final int event;
    final int due;
    final State state;
    /// Length of the trail when the search came here.
    final int trail;
    /// How many operations have been placed since the last event.
    final int burst;
    /// Which operations were placed, as a sum of random numbers.
    final long placed;
    /// Keys on which it depends that no order fits from here on.
    final BitSet blame = new BitSet();
    /// Whether an order was left out because one from an earlier point does as well.
    boolean isPartial;
    /// The operation that was placed from here.
    int chosen = NONE;

    /// What it tries first.
    final int favourite;
    private int first;
    private boolean triedDue;
    private int @Nullable [] others;
    private int tried;

    /// @param first the operation to try first
    Frame(int event, int due, int first, State state, int trail, int burst, long placed) {
        this.event = event;
        this.due = due;
        this.favourite = first;
        this.first = first;
        this.state = state;
        this.trail = trail;
        this.burst = burst;
        this.placed = placed;
    }

    /// The next operation to try; [#NONE] when there are no more, or when [#needsOthers].
    int next() {
        if (first != NONE) {
            int next = first;
            first = NONE;
            triedDue |= next == due;
            return next;
        } else if (!triedDue) {
            triedDue = true;
            return due;
        }
        return others == null || tried == others.length ? NONE : others[tried++];
    }

    /// Whether the operations that might come before the one that is due are still to be found.
    boolean needsOthers() {
        return others == null;
    }

    void setOthers(int[] found) {
        others = found;
    }
}
