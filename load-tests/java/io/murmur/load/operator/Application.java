package io.murmur.load.operator;

import io.murmur.load.target.Caller;
import java.io.IOException;
import java.util.List;
import java.util.random.RandomGenerator;

/// A program whose clients run beside the [Writers], and which checks its own invariant. Thread-safe.
interface Application {

    /// How long its clients wait for a reply: longer than `murmur.redis.command-timeout`.
    int TIMEOUT_MILLIS = 8_000;

    String name();

    /// One turn of a client. It does nothing before the first [#check].
    void operate(Caller caller, RandomGenerator random) throws IOException;

    /// Uses the application once. The first call sets it up. The first call after [#acceptLoss] takes what is left as
    /// the new baseline, so no client may be active then.
    void check(Caller caller) throws IOException;

    /// A majority of the disks has lost data. What depends on that data is not judged until the next [#check].
    void acceptLoss();

    List<String> violations();

    /// How much was checked, for the report.
    String summary();
}
