package io.murmur.resp;

import java.util.function.LongConsumer;

/// Limits the total work of matching a [GlobPattern] against one page of names. The limit is needed because the
/// matching blocks the connection's thread. An instance accumulates steps, so use a new one for each page.
public final class MatchLimit implements LongConsumer {

    /// The maximum number of matching steps, which take about two seconds.
    private static final long STEPS_MAX = 500_000_000;

    private long steps;

    @Override
    public void accept(long additionalSteps) {
        steps += additionalSteps;
        if (steps > STEPS_MAX) {
            throw new CommandError("the pattern takes too long to match; use a shorter one");
        }
    }
}
