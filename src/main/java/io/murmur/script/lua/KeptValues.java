package io.murmur.script.lua;

import java.util.Collection;

/// Lua values that are kept from one script to the next, with everything that they refer to. This class notices when a
/// script changes one of them, so that no later script sees the change.
public final class KeptValues {
    private final long bytes;
    private final int lastIdentity;
    private boolean isChanged;

    /// Starts to watch these values. No function that has created one of them may still be running.
    public KeptValues(Collection<?> values, Budget budget) {
        LiveValues live = new LiveValues(this);
        values.forEach(live::add);
        this.bytes = live.bytes();
        this.lastIdentity = budget.lastIdentity();
        budget.chargeSteps(Interpreter.STEPS_PER_REFERENCE * live.references());
    }

    /// Returns the memory of the values.
    public long bytes() {
        return bytes;
    }

    /// Returns whether a value has changed, or may change without notice.
    public boolean isChanged() {
        return isChanged;
    }

    void recordChange() {
        isChanged = true;
    }

    /// Makes the values part of the running script, as if it had created them.
    public void addTo(Budget budget) {
        budget.adopt(bytes, lastIdentity);
    }
}
