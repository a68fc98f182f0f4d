package io.murmur.resp;

import io.murmur.bytes.MalformedBytes;
import java.util.function.LongConsumer;

/// Limits the work of a [GlobPattern] on one page of names, which the thread of a connection does without a pause.
/// Mutable.
public final class MatchLimit implements LongConsumer {

    /// About two seconds.
    private static final long STEPS_MAX = 500_000_000;

    private long steps;

    @Override
    public void accept(long more) {
        steps += more;
        if (steps > STEPS_MAX) {
            throw new MalformedBytes("the pattern takes too long to match; use a shorter one");
        }
    }
}
