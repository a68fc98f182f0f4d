package io.murmur.leaderless.merkle;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Invariant;
import java.util.Arrays;

/// A sketch of a set of 64-bit items for set reconciliation: two nodes exchange sketches to find the items in which
/// their sets differ. A sketch of n symbols is enough if they differ in somewhat fewer than n items. Not thread-safe.
///
/// Each item is added to symbol 0 and to some later symbols: to symbol i with probability 1 / (1 + i/2), determined by
/// the item alone. A symbol is the exclusive or of its items, and of a checksum of each. If the symbols of two sets
/// are combined, common items cancel out, and the symbols of their difference remain. A symbol whose sum matches its
/// checksum contains exactly one item. That item is removed from all its symbols, which may leave others with one item
/// ([#minus]).
///
/// About 1.35 to 1.75 symbols are needed for each item of the difference. The number need not be guessed: if the
/// symbols were too few, further ones are requested. Symbols contain no count, since each node knows which items are
/// its own.
///
/// Source: Yang, Gilad, Alizadeh, "Practical Rateless Set Reconciliation" (SIGCOMM 2024), sections 4 and 5.
public final class Sketch {

    /// Length of an encoded symbol.
    public static final int SYMBOL_BYTES = Long.BYTES + Integer.BYTES;

    /// Maximum number of symbols in a decoded sketch.
    public static final int SYMBOLS_MAX = 1 << 16;

    private final long[] sums;
    private final int[] checksums;

    /// Creates the sketch of the empty set.
    public Sketch(int symbols) {
        Invariant.check(symbols > 0 && symbols <= SYMBOLS_MAX, "a sketch has 1 to 65536 symbols");
        this.sums = new long[symbols];
        this.checksums = new int[symbols];
    }

    private Sketch(long[] sums, int[] checksums) {
        this.sums = sums;
        this.checksums = checksums;
    }

    /// Returns a sketch with `symbols` symbols of the set of `items`, which must be distinct.
    public static Sketch of(long[] items, int symbols) {
        Sketch sketch = new Sketch(symbols);
        for (long item : items) {
            sketch.toggle(item);
        }
        return sketch;
    }

    public int symbols() {
        return sums.length;
    }

    /// Adds an item, or removes it if it was added before.
    public void toggle(long item) {
        int checksum = checksumOf(item);
        long state = item;
        for (int index = 0; index < sums.length; ) {
            sums[index] ^= item;
            checksums[index] ^= checksum;
            state = Mix.mix(state);
            index = nextIndex(index, state);
        }
    }

    private static int checksumOf(long item) {
        // The constant is an arbitrary seed: "merkle" in ASCII.
        return (int) (Mix.mix(item, 0x6D65726B6C65L) >>> 32);
    }

    /// Returns the index of the next symbol that contains the item. `random` is derived from the item. The distance
    /// grows with the index, so that symbol i contains an item with probability 1 / (1 + i/2) (section 4.2 of the
    /// paper).
    private static int nextIndex(int index, long random) {
        // Turn the top 53 bits into a uniformly distributed number in (0, 1].
        double uniform = ((random >>> 11) + 1) * 0x1p-53;
        double step = Math.ceil((index + 1.5) * (1 / Math.sqrt(uniform) - 1));
        return step < SYMBOLS_MAX ? index + Math.max(1, (int) step) : SYMBOLS_MAX;
    }

    /// The difference of two sets.
    ///
    /// @param complete whether `items` is the whole difference
    /// @param items items that are in exactly one of the sets
    /// @param estimate the approximate size of the difference, or 0 if it is too large to estimate
    public record Difference(boolean complete, ItemList items, int estimate) {}

    /// Returns the difference between the set of this sketch and the set of `other`. Both sketches must have the
    /// same number of symbols.
    public Difference minus(Sketch other) {
        Invariant.check(other.symbols() == symbols(), "sketches of different lengths cannot be compared");
        Sketch residual = new Sketch(sums.clone(), checksums.clone());
        for (int index = 0; index < sums.length; index++) {
            residual.sums[index] ^= other.sums[index];
            residual.checksums[index] ^= other.checksums[index];
        }
        int estimate = residual.estimate();
        ItemList items = residual.peel();
        boolean complete = residual.isEmpty();
        return new Difference(complete, items, complete ? items.size() : estimate);
    }

    /// Estimates the number of items from the share of empty symbols in the second half of the sketch. A symbol is
    /// empty with probability (1 - p)^items, where p is the probability that it contains a given item.
    private int estimate() {
        int from = sums.length / 2;
        int emptySymbols = 0;
        double logSum = 0;
        for (int index = from; index < sums.length; index++) {
            emptySymbols += isEmpty(index) ? 1 : 0;
            logSum += Math.log1p(-1 / (1 + index / 2.0));
        }
        int sampleSize = sums.length - from;
        // Solve (share of empty symbols) = (1 - p)^items for the number of items, with the mean of log(1 - p).
        return emptySymbols == 0 || from == 0
                ? 0
                : (int) Math.round(Math.log((double) emptySymbols / sampleSize) / (logSum / sampleSize));
    }

    /// Decodes the items by repeatedly removing one that is alone in a symbol. The size limit ends the loop if the
    /// sketch is corrupt.
    private ItemList peel() {
        ItemList decoded = new ItemList();
        boolean madeProgress = true;
        while (madeProgress && decoded.size() <= sums.length) {
            madeProgress = false;
            for (int index = 0; index < sums.length && decoded.size() <= sums.length; index++) {
                if (hasSingleItem(index)) {
                    long item = sums[index];
                    decoded.add(item);
                    toggle(item);
                    madeProgress = true;
                }
            }
        }
        return decoded;
    }

    private boolean hasSingleItem(int index) {
        return !isEmpty(index) && checksumOf(sums[index]) == checksums[index];
    }

    private boolean isEmpty(int index) {
        return sums[index] == 0 && checksums[index] == 0;
    }

    private boolean isEmpty() {
        for (int index = 0; index < sums.length; index++) {
            if (!isEmpty(index)) {
                return false;
            }
        }
        return true;
    }

    public void writeTo(BytesWriter out) {
        out.varint(sums.length);
        for (int index = 0; index < sums.length; index++) {
            out.i64(sums[index]).i32(checksums[index]);
        }
    }

    /// Decodes a sketch.
    ///
    /// @throws MalformedBytes when the bytes are not a sketch
    public static Sketch readFrom(BytesReader in) {
        int symbols = in.count(Math.min(SYMBOLS_MAX, in.remaining() / SYMBOL_BYTES));
        if (symbols == 0) {
            throw new MalformedBytes("a sketch has no symbols");
        }
        Sketch sketch = new Sketch(symbols);
        for (int index = 0; index < symbols; index++) {
            sketch.sums[index] = in.i64();
            sketch.checksums[index] = in.i32();
        }
        return sketch;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Sketch that
                && Arrays.equals(sums, that.sums)
                && Arrays.equals(checksums, that.checksums);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(sums) + Arrays.hashCode(checksums);
    }

    @Override
    public String toString() {
        return "Sketch of " + sums.length + " symbols";
    }
}
