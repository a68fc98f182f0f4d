package io.murmur.machine.dialogue;

/// The numbers of one dialogue's questions; a reply bears that of its question. See [DialogueTable]. Mutable.
public final class Correlations {

    private final long first;
    private long given;

    Correlations(long first) {
        this.first = first;
    }

    /// A number that was not used yet.
    public long next() {
        return next(1);
    }

    /// The first of `count` numbers that were not used yet, and follow each other.
    ///
    /// @param count a power of two: the number is divisible by it
    public long next(int count) {
        long next = (given + count) & -count;
        given = next + count - 1;
        return first | (next & DialogueTable.QUESTION_MASK);
    }
}
