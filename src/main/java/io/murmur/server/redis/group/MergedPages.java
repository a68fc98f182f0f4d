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

    private final int sources;
    private final Consumer<Outcome> then;
    private final List<Outcome.Listed> pages = new ArrayList<>();
    private Outcome.@Nullable Failed failed;
    private int answered;

    public MergedPages(int sources, Consumer<Outcome> then) {
        this.sources = sources;
        this.then = then;
    }

    /// Adds the page or the failure of one source. After the last source, passes on the merged page, or a failure if
    /// any source has failed.
    public void add(Outcome outcome) {
        Outcome whole;
        synchronized (this) {
            answered++;
            if (outcome instanceof Outcome.Listed page) {
                pages.add(page);
            } else if (outcome instanceof Outcome.Failed failure) {
                failed = failure;
            }
            whole = answered < sources ? null : failed != null ? failed : merged();
        }
        // The callback runs outside the lock.
        if (whole != null) {
            then.accept(whole);
        }
    }

    private Outcome merged() {
        boolean isLast = true;
        long end = 0;
        for (Outcome.Listed page : pages) {
            if (!page.last()) {
                // `isLast` is still true at the first unfinished page, when there is no hash to compare with yet.
                end = isLast || Long.compareUnsigned(page.nextHash(), end) < 0 ? page.nextHash() : end;
                isLast = false;
            }
        }
        List<Key> keys = new ArrayList<>();
        for (Outcome.Listed page : pages) {
            for (Key key : page.keys()) {
                if (isLast || Long.compareUnsigned(key.hash(), end) < 0) {
                    keys.add(key);
                }
            }
        }
        Collections.sort(keys);
        return new Outcome.Listed(keys, end, isLast);
    }
}
