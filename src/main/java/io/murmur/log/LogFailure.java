package io.murmur.log;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;

/// Why a log takes nothing more. Thread-safe.
final class LogFailure {

    private final Log.Listener listener;
    private final Safeguards safeguards;
    private final AtomicReference<IOException> cause = new AtomicReference<>();

    LogFailure(Log.Listener listener, Safeguards safeguards) {
        this.listener = listener;
        this.safeguards = safeguards;
    }

    /// Ends the log, and tells the listener if this is the first failure.
    void fail(IOException failure) {
        if (cause.compareAndSet(null, failure)) {
            listener.failed(failure);
        }
    }

    /// Ends the log without a failure.
    void close() {
        cause.compareAndSet(null, new IOException("the log is closed"));
    }

    /// Throws if the log has ended.
    void check() throws IOException {
        IOException failure = cause.get();
        if (failure != null && safeguards.has(Safeguard.STOP_AFTER_FAILURE)) {
            throw new IOException("the log takes nothing more: " + failure.getMessage(), failure);
        }
    }
}
