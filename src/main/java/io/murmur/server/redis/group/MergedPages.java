package io.murmur.server.redis.group;

import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Makes one page of keys of those that several sources have for the same range of hashes. Thread-safe.
///
/// A source may have stopped early. So the page ends where the first one did; what others have behind that comes
/// with the next page.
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
        if (whole != null) {
            then.accept(whole);
        }
    }

    private Outcome merged() {
        boolean isLast = true;
        long end = 0;
        for (Outcome.Listed page : pages) {
            if (!page.last()) {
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
