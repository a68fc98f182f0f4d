package io.murmur.backup.archive;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/// A request to the backup target that runs in the background on its own virtual thread. The constructor starts it.
final class Transfer<T extends @Nullable Object> {

    private final FutureTask<T> task;

    Transfer(Callable<T> work) {
        this.task = new FutureTask<>(work);
        Thread.ofVirtual().name("backup-transfer").start(task);
    }

    /// Waits for the transfer and returns its result. Rethrows the exception if the transfer failed.
    T await() throws IOException {
        try {
            return task.get();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the backup target");
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw new IllegalStateException("a transfer has failed", failed);
        }
    }
}
