package io.murmur.lab.linear;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/// A choice point on the stack of the [Search]. At this point an operation has received its reply but is not placed
/// in the order yet, so the search must choose the next operation.
final class Frame {

    static final int NONE = -1;

    /// The index of the current event, which is the reply to the operation `dueOperation`.
    final int event;
    final int dueOperation;
    final State state;
    /// The length of the search's undo trail when this frame was created.
    final int trailLength;
    /// The number of operations that were chosen at this event before this frame.
    final int choicesAtEvent;
    /// A hash of the set of placed operations: the sum of their random numbers.
    final long placedHash;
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
    private boolean hasTriedDue;
    private int @Nullable [] alternatives;
    private int alternativesTried;

    /// Creates a frame in which no operation has been tried.
    ///
    /// @param first the operation to try first
    Frame(int event, int dueOperation, int first, State state, int trailLength, int choicesAtEvent, long placedHash) {
        this.event = event;
        this.dueOperation = dueOperation;
        this.preferred = first;
        this.first = first;
        this.state = state;
        this.trailLength = trailLength;
        this.choicesAtEvent = choicesAtEvent;
        this.placedHash = placedHash;
    }

    /// Returns the next operation to try. Returns [#NONE] if there are no more, or if [#needsAlternatives] is true.
    int next() {
        // The order is: the preferred operation, the due operation, and then the alternatives.
        if (first != NONE) {
            int next = first;
            first = NONE;
            hasTriedDue |= next == dueOperation;
            return next;
        } else if (!hasTriedDue) {
            hasTriedDue = true;
            return dueOperation;
        }
        return alternatives == null || alternativesTried == alternatives.length
                ? NONE
                : alternatives[alternativesTried++];
    }

    /// Returns whether the operations that might precede the due operation still have to be computed.
    boolean needsAlternatives() {
        return alternatives == null;
    }

    void setAlternatives(int[] operations) {
        alternatives = operations;
    }
}
