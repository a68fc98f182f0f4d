package io.murmur.server.redis.group;

import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Merges pages of keys from several sources into one page. All pages start at the same hash. Thread-safe.
///
/// A source may stop before the end of its keys. The merged page therefore ends at the lowest hash at which any
/// source stopped. Keys beyond that hash are dropped here, and are listed again in the next page.
public final class MergedPages {

    private final int sourceCount;
    private final Consumer<Outcome> onDone;
    private final List<Outcome.Listed> pages = new ArrayList<>();
    private Outcome.@Nullable Failed lastFailure;
    private int answeredCount;

    public MergedPages(int sourceCount, Consumer<Outcome> onDone) {
        this.sourceCount = sourceCount;
        this.onDone = onDone;
    }

    /// Adds the page or the failure of one source. After the last source, passes on the merged page, or a failure if
    /// any source has failed.
    public void add(Outcome outcome) {
        Outcome result;
        synchronized (this) {
            answeredCount++;
            if (outcome instanceof Outcome.Listed page) {
                pages.add(page);
            } else if (outcome instanceof Outcome.Failed failure) {
                lastFailure = failure;
            }
            result = answeredCount < sourceCount ? null : lastFailure != null ? lastFailure : merge();
        }
        // The callback runs outside the lock.
        if (result != null) {
            onDone.accept(result);
        }
    }

    private Outcome merge() {
        boolean isLast = true;
        long endHash = 0;
        for (Outcome.Listed page : pages) {
            if (!page.last()) {
                // `isLast` is still true at the first unfinished page, when there is no hash to compare with yet.
                endHash = isLast || Long.compareUnsigned(page.nextHash(), endHash) < 0 ? page.nextHash() : endHash;
                isLast = false;
            }
        }
        List<Key> keys = new ArrayList<>();
        for (Outcome.Listed page : pages) {
            for (Key key : page.keys()) {
                if (isLast || Long.compareUnsigned(key.hash(), endHash) < 0) {
                    keys.add(key);
                }
            }
        }
        Collections.sort(keys);
        return new Outcome.Listed(keys, endHash, isLast);
    }
}
