package io.murmur.server.redis.session;

import java.util.concurrent.atomic.AtomicLongArray;

/// The memory that a connection holds, for `CLIENT LIST` and `INFO`. Its event loop writes it several times for each
/// command, so the writes are opaque, which costs no memory fence. Any thread reads it.
public final class SessionBuffers {

    private static final int INPUT = 0;
    private static final int COMMANDS = 1;
    private static final int TRANSACTION = 2;
    private static final int OUTPUT = 3;
    private static final int PUSHES = 4;

    private final AtomicLongArray figures = new AtomicLongArray(PUSHES + 1);

    /// Sets the bytes of requests.
    ///
    /// @param input received, and not started yet
    /// @param commands of commands under way, with replies that wait for their turn
    /// @param transaction queued since `MULTI`
    public void noteRequests(long input, long commands, long transaction) {
        figures.setOpaque(INPUT, input);
        figures.setOpaque(COMMANDS, commands);
        figures.setOpaque(TRANSACTION, transaction);
    }

    /// Sets what the client has not read yet.
    ///
    /// @param bytes of replies and pushes
    /// @param pushes the number of messages that wait for a subscriber
    public void noteOutput(long bytes, long pushes) {
        figures.setOpaque(OUTPUT, bytes);
        figures.setOpaque(PUSHES, pushes);
    }

    public long totalBytes() {
        return figures.get(INPUT) + figures.get(COMMANDS) + figures.get(TRANSACTION) + figures.get(OUTPUT);
    }

    /// The fields of `CLIENT LIST`. A connection has no preallocated buffers, so their sizes are 0. Client libraries
    /// fail if those fields are missing.
    String describe() {
        long output = figures.get(OUTPUT);
        return "qbuf=" + figures.get(INPUT) + " qbuf-free=0 argv-mem=" + figures.get(COMMANDS) + " multi-mem="
                + figures.get(TRANSACTION) + " rbs=0 rbp=0 obl=0 oll=" + figures.get(PUSHES) + " omem=" + output
                + " tot-mem=" + totalBytes() + " events=" + (output > 0 ? "rw" : "r");
    }
}
