package io.murmur.server.redis.group;

import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.replica.message.KeyCounts;
import io.murmur.machine.Key;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/// Estimates how many keys each database has in one group, for `INFO`.
///
/// Rows are sorted by hash, so the first page is a random sample. But a large database fills that page, and leaves
/// too few rows of a small one. The databases that are rare in a page are therefore sampled again without the others.
/// Once they all fit into one page, their numbers are exact.
///
/// @param rows the number of rows in a sample
/// @param pages reads a page, and passes on the result
record KeyEstimate(int rows, BiConsumer<GroupOperation.CountKeys, Consumer<CountedPage>> pages) {

    /// A database is rare in a page if another one has more than this multiple of its keys there.
    private static final int RARE_FACTOR = 4;

    /// Estimates the databases in a bit mask.
    ///
    /// @param onDone receives [Outcome.Counted], or the failure of the first page
    void estimate(int databases, Consumer<Outcome> onDone) {
        pages.accept(new GroupOperation.CountKeys(0, rows, databases), page -> {
            switch (page) {
                case CountedPage.Failed(var failure) -> onDone.accept(new Outcome.Failed(failure));
                case CountedPage.Counted counted -> refine(databases, counted, onDone);
            }
        });
    }

    private void refine(int databases, CountedPage.Counted page, Consumer<Outcome> onDone) {
        KeyCounts estimate = page.isLast() ? page.keys() : extrapolate(page);
        if (page.isLast() || Integer.bitCount(databases) == 1) {
            onDone.accept(new Outcome.Counted(estimate));
            return;
        }
        int rare = rareAmong(databases, page.keys());
        // A page can consist of expired keys, and then does not show which database is large.
        int first = rare == databases ? Integer.lowestOneBit(databases) : rare;
        resample(
                first,
                estimate,
                better -> resample(rare & ~first, better, best -> onDone.accept(new Outcome.Counted(best))));
    }

    private KeyCounts extrapolate(CountedPage.Counted page) {
        // Shifting and multiplying by 2^-63 maps the unsigned hash to the range from 0 to 1. The factor
        // rows / (rows - 1) corrects the bias of a small sample.
        double fraction = (page.nextHash() >>> 1) * 0x1p-63 * rows / (rows - 1);
        return countsOf(database -> Math.round(page.keys().in(database) / fraction));
    }

    private static int rareAmong(int databases, KeyCounts keys) {
        long most = IntStream.range(0, Key.DATABASES).mapToLong(keys::in).max().orElseThrow();
        int rare = 0;
        for (int database = 0; database < Key.DATABASES; database++) {
            rare |= keys.in(database) * RARE_FACTOR < Math.max(1, most) ? 1 << database : 0;
        }
        return rare & databases;
    }

    /// Replaces the numbers of some databases with a new estimate. They stay as they are if the group does not
    /// reply.
    private void resample(int databases, KeyCounts earlier, Consumer<KeyCounts> onDone) {
        if (databases == 0) {
            onDone.accept(earlier);
            return;
        }
        estimate(databases, outcome -> {
            KeyCounts later = outcome instanceof Outcome.Counted(var keys) ? keys : earlier;
            onDone.accept(countsOf(database -> ((databases >>> database & 1) == 1 ? later : earlier).in(database)));
        });
    }

    private static KeyCounts countsOf(IntToLongFunction keysIn) {
        return KeyCounts.of(IntStream.range(0, Key.DATABASES).mapToLong(keysIn).toArray());
    }
}
