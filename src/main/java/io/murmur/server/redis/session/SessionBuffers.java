package io.murmur.server.redis.session;

import java.util.concurrent.atomic.AtomicLongArray;

/// The memory usage of one connection, for `CLIENT LIST` and `INFO`. Any thread may read it. The event loop updates
/// it several times per command, and therefore uses opaque writes, which need no memory barrier.
public final class SessionBuffers {

    // The indexes in `counters`. PUSHES counts messages, and the others count bytes.
    private static final int INPUT = 0;
    private static final int COMMANDS = 1;
    private static final int TRANSACTION = 2;
    private static final int OUTPUT = 3;
    private static final int PUSHES = 4;

    private final AtomicLongArray counters = new AtomicLongArray(PUSHES + 1);

    /// Sets the memory that requests use.
    ///
    /// @param input the bytes that were received but not yet started as commands
    /// @param commands the bytes of pending commands, including replies that wait for earlier replies
    /// @param transaction the bytes of the commands queued since `MULTI`
    public void setRequestBytes(long input, long commands, long transaction) {
        counters.setOpaque(INPUT, input);
        counters.setOpaque(COMMANDS, commands);
        counters.setOpaque(TRANSACTION, transaction);
    }

    /// Sets the amount of output that the client has not read yet.
    ///
    /// @param bytes the size of the unsent replies and pushes
    /// @param pushes the number of messages that wait in the subscriber's mailbox
    public void setOutput(long bytes, long pushes) {
        counters.setOpaque(OUTPUT, bytes);
        counters.setOpaque(PUSHES, pushes);
    }

    public long totalBytes() {
        return counters.get(INPUT) + counters.get(COMMANDS) + counters.get(TRANSACTION) + counters.get(OUTPUT);
    }

    /// Returns the memory fields of `CLIENT LIST`. A connection has no preallocated buffers, so their sizes are shown
    /// as 0. Client libraries fail if those fields are missing.
    String describe() {
        long output = counters.get(OUTPUT);
        return "qbuf=" + counters.get(INPUT) + " qbuf-free=0 argv-mem=" + counters.get(COMMANDS) + " multi-mem="
                + counters.get(TRANSACTION) + " rbs=0 rbp=0 obl=0 oll=" + counters.get(PUSHES) + " omem=" + output
                + " tot-mem=" + totalBytes() + " events=" + (output > 0 ? "rw" : "r");
    }
}
