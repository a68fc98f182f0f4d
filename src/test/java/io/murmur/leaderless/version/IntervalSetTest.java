package io.murmur.leaderless.version;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.InvariantViolation;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Interval sets are compared with a bit set, for small counters and for the largest ones.
@Execution(ExecutionMode.CONCURRENT)
class IntervalSetTest {

    private static final int SEEDS = 2000;
    private static final int RANGE = 40;

    /// A set with its model; counter n is bit n - base.
    private record Modelled(IntervalSet set, BitSet model, long base) {

        static Modelled draw(Random random) {
            long base = random.nextInt(3) == 0 ? Long.MAX_VALUE - RANGE : 0;
            IntervalSet set = IntervalSet.EMPTY;
            BitSet model = new BitSet();
            for (int i = random.nextInt(8); i > 0; i--) {
                int from = 1 + random.nextInt(RANGE);
                int to = Math.min(RANGE, from + random.nextInt(6));
                set = set.with(base + from, base + to);
                model.set(from, to + 1);
            }
            return new Modelled(set, model, base);
        }

        void check(String seed) {
            for (int i = 1; i <= RANGE; i++) {
                assertEquals(model.get(i), set.contains(base + i), seed + ": " + set + " and " + i);
            }
            int runs = 0;
            for (int at = model.nextSetBit(0); at >= 0; at = model.nextSetBit(model.nextClearBit(at))) {
                assertEquals(base + at, set.from(runs), seed);
                assertEquals(base + model.nextClearBit(at) - 1, set.to(runs), seed);
                runs++;
            }
            assertEquals(runs, set.intervalCount(), seed + ": " + set);
            assertEquals(model.isEmpty(), set.isEmpty(), seed);
            assertEquals(model.isEmpty() ? 0 : base + model.length() - 1, set.max(), seed);
            assertEquals(base == 0 && model.get(1) ? model.nextClearBit(1) - 1 : 0, set.contiguousTo(), seed);
        }
    }

    @Test
    void keepsAddedCountersInAsFewIntervalsAsPossible() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Modelled.draw(new Random(seed)).check("seed " + seed);
        }
    }

    /// The set grows into a tree of many gaps, and shrinks again as they are filled.
    @Test
    void largeSetMatchesTheModel() {
        for (int seed = 0; seed < 6; seed++) {
            Random random = new Random(seed);
            int range = 6_000;
            var large = new Modelled(IntervalSet.EMPTY, new BitSet(), 0);
            for (int i = 0; i < 2 * range; i++) {
                // Odd seeds add in order, which unbalances the tree.
                int from = 1 + (seed % 2 == 1 ? 3 * i % (range + 1) : random.nextInt(range));
                int to = from + (i > range && random.nextInt(100) == 0 ? random.nextInt(500) : 0);
                IntervalSet before = large.set();
                large.model().set(from, to + 1);
                large = new Modelled(before.with(from, to), large.model(), 0);
                int probe = 1 + random.nextInt(range);
                assertEquals(large.model().get(probe), large.set().contains(probe), "seed " + seed);
                if (i % 200 == 0) {
                    large.check("seed " + seed);
                    IntervalSet added = IntervalSet.EMPTY.with(from, to);
                    assertEquals(large.model().cardinality(), large.set().size());
                    assertEquals(large.set(), before.union(added));
                    assertEquals(large.set().hashCode(), before.union(added).hashCode());
                    assertEquals(added.minus(before), large.set().minus(before));
                    BytesWriter out = new BytesWriter(16);
                    large.set().writeTo(out);
                    assertEquals(large.set(), IntervalSet.readFrom(new BytesReader(out.toByteArray())));
                }
            }
        }
    }

    @Test
    void unionIsCommutativeAssociativeAndIdempotent() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            Modelled a = Modelled.draw(random);
            Modelled b = Modelled.draw(random);
            IntervalSet c = Modelled.draw(random).set();
            IntervalSet union = a.set().union(b.set());
            assertEquals(union, b.set().union(a.set()), "seed " + seed);
            assertEquals(union.union(c), a.set().union(b.set().union(c)), "seed " + seed);
            assertEquals(a.set(), a.set().union(a.set()), "seed " + seed);
            assertEquals(a.set(), a.set().union(IntervalSet.EMPTY), "seed " + seed);
            assertEquals(union.hashCode(), b.set().union(a.set()).hashCode(), "seed " + seed);
            if (a.base() == b.base()) {
                a.model().or(b.model());
                new Modelled(union, a.model(), a.base()).check("seed " + seed);
            }
        }
    }

    @Test
    void differenceAndPrefixMatchTheModel() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            Modelled a = Modelled.draw(random);
            Modelled b = Modelled.draw(random);
            long last = a.base() + random.nextInt(RANGE + 1);
            BitSet head = (BitSet) a.model().clone();
            head.clear((int) (last - a.base()) + 1, RANGE + 2);
            new Modelled(a.set().upTo(last), head, a.base()).check("head, seed " + seed);
            assertEquals(IntervalSet.EMPTY, a.set().minus(a.set()), "seed " + seed);
            assertEquals(a.set(), a.set().minus(b.set()).union(common(a, b)), "seed " + seed);
            if (a.base() == b.base()) {
                a.model().andNot(b.model());
                new Modelled(a.set().minus(b.set()), a.model(), a.base()).check("difference, seed " + seed);
            }
        }
    }

    private static IntervalSet common(Modelled a, Modelled b) {
        return a.set().minus(a.set().minus(b.set()));
    }

    @Test
    void appendingCountersExtendsTheLastInterval() {
        IntervalSet set = IntervalSet.EMPTY;
        for (int counter = 1; counter <= 1000; counter++) {
            set = set.with(counter, counter);
        }
        assertEquals(1, set.intervalCount());
        assertTrue(set.isContiguous());
        assertEquals(1000, set.contiguousTo());
    }

    @Test
    void isNotContiguousWithAGap() {
        IntervalSet gap = IntervalSet.EMPTY.with(1, 3).with(5, 9);
        assertFalse(gap.isContiguous());
        assertEquals(3, gap.contiguousTo());
        assertTrue(gap.with(4, 4).isContiguous());
        assertTrue(IntervalSet.EMPTY.isContiguous());
        assertFalse(IntervalSet.EMPTY.with(2, 2).isContiguous());
    }

    @Test
    void readsTheBytesItWrote() {
        for (int seed = 0; seed < SEEDS; seed++) {
            IntervalSet set = Modelled.draw(new Random(seed)).set();
            Foreign.assertRoundTrip(set, set::writeTo, IntervalSet::readFrom, "seed " + seed);
        }
    }

    @Test
    void refusesChangedBytesUnlessTheyAreCanonical() {
        for (int seed = 0; seed < 10 * SEEDS; seed++) {
            Random random = new Random(seed);
            IntervalSet set = Modelled.draw(random).set();
            Foreign.assertRefusedOrCanonical(
                    Foreign.bytesOf(set::writeTo),
                    random,
                    IntervalSet::readFrom,
                    read -> Foreign.bytesOf(read::writeTo));
        }
    }

    private static void assertRefused(String hex) {
        byte[] bytes = HexFormat.of().parseHex(hex.replace(" ", ""));
        assertThrows(MalformedBytes.class, () -> Foreign.readAll(bytes, IntervalSet::readFrom));
    }

    @Test
    void refusesIntervalsThatTouchOverlapOrWrapAround() {
        assertRefused("01 00 00");
        assertRefused("02 01 00 01 00");
        assertRefused("02 01 00 00 00");
        assertRefused("01 01 ffffffffffffffff7f");
        assertRefused("01 ffffffffffffffffff01 00");
        assertRefused("ffffffff07");
    }

    @Test
    void keepsItsBinaryFormat() {
        IntervalSet set = IntervalSet.EMPTY.with(1, 3).with(5, 5).with(300, 301);
        byte[] bytes = Foreign.bytesOf(set::writeTo);
        assertEquals("0301020200a70201", HexFormat.of().formatHex(bytes));
        assertArrayEquals(new byte[] {0}, Foreign.bytesOf(IntervalSet.EMPTY::writeTo));
    }

    @Test
    void refusesEmptyIntervalsAndCounterZero() {
        assertThrows(InvariantViolation.class, () -> IntervalSet.EMPTY.with(0, 1));
        assertThrows(InvariantViolation.class, () -> IntervalSet.EMPTY.with(3, 2));
    }
}
