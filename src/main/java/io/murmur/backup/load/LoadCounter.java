package io.murmur.backup.load;

import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/// Counts the outcomes of the keys that a [KeyLoader] processes, and produces the [LoadResult]. Thread-safe.
final class LoadCounter {

    private static final int REFUSALS_KEPT_MAX = 100;

    private final List<LoadResult.Refusal> refusals = new ArrayList<>();
    private final BiConsumer<Key, ExistingKeys.State> onSkipped;
    private long loaded;
    private long existed;
    private long expired;
    private long refused;
    private long lostSiblings;
    private long loadedBytes;

    LoadCounter(BiConsumer<Key, ExistingKeys.State> onSkipped) {
        this.onSkipped = onSkipped;
    }

    /// Counts a key that was written.
    ///
    /// @param keepsSiblings whether the key's siblings (concurrent values), if it has any, were written too
    synchronized void loaded(DumpedKey key, boolean keepsSiblings) {
        loaded++;
        loadedBytes += key.payload().length();
        lostSiblings += keepsSiblings || key.siblings().isEmpty() ? 0 : 1;
    }

    /// Counts a key that was skipped because the cluster already has it.
    synchronized void existed(DumpedKey key, ExistingKeys.State state) {
        onSkipped.accept(key.key(), state);
        existed++;
    }

    synchronized void expired() {
        expired++;
    }

    /// Counts a key that the cluster rejected. Only the first few reasons are kept.
    synchronized void refused(DumpedKey key, String reason) {
        if (refused++ < REFUSALS_KEPT_MAX) {
            refusals.add(new LoadResult.Refusal(key.key().toString(), reason));
        }
    }

    synchronized LoadResult result() {
        return new LoadResult(loaded, existed, expired, refused, lostSiblings, loadedBytes, refusals);
    }
}
