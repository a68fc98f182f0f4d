package io.murmur.linear;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/// A choice point on the stack of the [Search]. At this point an operation has received its reply but is not placed
/// in the order yet, so the search must choose the next operation.
final class Frame {

    static final int NONE = -1;

    /// The index of the current event, which is the reply to the operation `due`.
    final int event;
    final int due;
    final State state;
    /// The length of the search's undo trail when this frame was created.
    final int trail;
    /// The number of operations that were chosen at this event before this frame.
    final int burst;
    /// A hash of the set of placed operations: the sum of their random numbers.
    final long placed;
    /// The keys that are responsible for the failures from this frame on. The search uses them to backjump.
    final BitSet conflictKeys = new BitSet();
    /// Whether a choice was skipped because an earlier frame covers an equivalent order. The failure of such a
    /// frame must not be cached.
    boolean isPartial;
    /// The operation that was last chosen in this frame.
    int chosen = NONE;

    /// The operation that this frame tries first.
    final int preferred;
    private int first;
    private boolean triedDue;
    private int @Nullable [] others;
    private int tried;

    /// Creates a frame in which no operation has been tried.
    ///
    /// @param first the operation to try first
    Frame(int event, int due, int first, State state, int trail, int burst, long placed) {
        this.event = event;
        this.due = due;
        this.preferred = first;
        this.first = first;
        this.state = state;
        this.trail = trail;
        this.burst = burst;
        this.placed = placed;
    }

    /// Returns the next operation to try. Returns [#NONE] if there are no more, or if [#needsOthers] is true.
    int next() {
        // The order is: the preferred operation, the due operation, and then the alternatives.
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

    /// Returns whether the operations that might precede the due operation still have to be computed.
    boolean needsOthers() {
        return others == null;
    }

    void setOthers(int[] found) {
        others = found;
    }
}
