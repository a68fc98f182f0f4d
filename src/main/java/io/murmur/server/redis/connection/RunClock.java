package io.murmur.server.redis.connection;

import java.time.InstantSource;
import java.util.function.LongSupplier;

/// The clock of one connection. Reading the system's clocks costs as much as a whole step of a small command, so a
/// *run* of commands shares one reading. Used only on the connection's event loop.
///
/// A run consists of commands that were received together and are only passed on to their group, or of replies that
/// came back together. Any other work ends the run.
final class RunClock {
    /// The most commands that share a reading. They take some tens of microseconds.
    static final int RUN_LENGTH_MAX = 32;

    private final LongSupplier nanoClock;
    private final InstantSource wallClock;

    /// The number of further commands that may use the last reading.
    private int remainingCommands;

    private long nanos;
    private long wallMillis;
    private boolean hasWallMillis;

    RunClock(LongSupplier nanoClock, InstantSource wallClock) {
        this.nanoClock = nanoClock;
        this.wallClock = wallClock;
    }

    /// Adds a command to the run, or begins a new run. Returns the monotonic time of the run.
    long nextNanos() {
        if (remainingCommands == 0) {
            remainingCommands = RUN_LENGTH_MAX;
            nanos = nanoClock.getAsLong();
            hasWallMillis = false;
        }
        remainingCommands--;
        return nanos;
    }

    /// Returns whether the last call of [#nextNanos] has begun a run.
    boolean isFirstOfRun() {
        return remainingCommands == RUN_LENGTH_MAX - 1;
    }

    /// Reads the monotonic time, and uses it for the rest of the run.
    long refresh() {
        nanos = nanoClock.getAsLong();
        return nanos;
    }

    /// Returns the wall-clock time of the run.
    long wallMillis() {
        if (!hasWallMillis) {
            hasWallMillis = true;
            wallMillis = wallClock.millis();
        }
        return wallMillis;
    }

    void endRun() {
        remainingCommands = 0;
    }
}
