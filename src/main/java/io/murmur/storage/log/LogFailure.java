package io.murmur.storage.log;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;

/// Records that a log has failed or is closed, and why. Thread-safe.
final class LogFailure {

    private final Log.Listener listener;
    private final Safeguards safeguards;
    private final AtomicReference<IOException> cause = new AtomicReference<>();

    LogFailure(Log.Listener listener, Safeguards safeguards) {
        this.listener = listener;
        this.safeguards = safeguards;
    }

    /// Marks the log as failed. Notifies the listener unless the log has already failed or is closed.
    void fail(IOException failure) {
        if (cause.compareAndSet(null, failure)) {
            listener.failed(failure);
        }
    }

    /// Marks the log as closed, without notifying the listener.
    void close() {
        cause.compareAndSet(null, new IOException("the log is closed"));
    }

    /// Throws if the log has failed or is closed.
    void throwIfStopped() throws IOException {
        IOException failure = cause.get();
        // Only tests disable the safeguard.
        if (failure != null && safeguards.has(Safeguard.STOP_AFTER_FAILURE)) {
            throw new IOException("the log accepts no more writes: " + failure.getMessage(), failure);
        }
    }
}
