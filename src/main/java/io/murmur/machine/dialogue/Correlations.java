package io.murmur.machine.dialogue;

/// Generates the correlation numbers for the requests of one dialogue (see [DialogueTable]). A reply carries the
/// number of its request. Mutable.
public final class Correlations {

    /// The high bits that all correlations of this dialogue share.
    private final long prefix;
    private long lastUsed;

    Correlations(long prefix) {
        this.prefix = prefix;
    }

    /// Returns an unused correlation number.
    public long next() {
        return next(1);
    }

    /// Reserves `count` consecutive unused numbers, and returns the first.
    ///
    /// @param count a power of two; the result is divisible by it
    public long next(int count) {
        // Round up to the next multiple of `count` above `lastUsed`. `-count` is a mask that clears the low bits.
        long next = (lastUsed + count) & -count;
        lastUsed = next + count - 1;
        return prefix | (next & DialogueTable.REQUEST_MASK);
    }
}
