package io.murmur.watch;

import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Halts the process immediately, because continuing could break a guarantee. Nothing is flushed, drained or marked
/// as clean. The next start recovers from the log.
public final class Fatal implements Consumer<String> {

    /// The exit code of the process.
    public static final int EXIT_CODE = 70;

    private static final Logger LOG = LoggerFactory.getLogger(Fatal.class);
    private static final long LOG_TIMEOUT_NANOS = 2_000_000_000;

    /// Installs a handler that halts the process when a thread dies from an uncaught exception, because the node
    /// needs all its threads. Virtual threads run only nonessential tasks, so for them only an [Error] halts the
    /// process.
    public void installUncaughtExceptionHandler() {
        Thread.setDefaultUncaughtExceptionHandler((thread, cause) -> {
            LOG.error("Thread {} failed with an uncaught exception", thread.getName(), cause);
            if (!thread.isVirtual() || cause instanceof Error) {
                accept("its thread " + thread.getName() + " failed: " + cause);
            }
        });
    }

    @Override
    public void accept(String message) {
        // Logging blocks forever if the process that reads the log has stopped. So a second thread halts after a
        // timeout in any case.
        Thread.ofPlatform().name("murmur-end").daemon(true).start(() -> {
            long deadlineNanos = System.nanoTime() + LOG_TIMEOUT_NANOS;
            while (System.nanoTime() < deadlineNanos) {
                LockSupport.parkNanos(deadlineNanos - System.nanoTime());
            }
            Runtime.getRuntime().halt(EXIT_CODE);
        });
        LOG.error("This node stops at once: {}", message);
        Runtime.getRuntime().halt(EXIT_CODE);
    }
}
