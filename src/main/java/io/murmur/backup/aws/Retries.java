package io.murmur.backup.aws;

import io.murmur.tool.Pause;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.function.Predicate;

/// The retry policy for requests.
///
/// @param firstPause the delay before the second attempt. The delay doubles for each further attempt.
public record Retries(int attempts, Duration firstPause) {

    public static final Retries DEFAULT = new Retries(7, Duration.ofMillis(250));

    /// An idempotent action.
    public interface Attempt<T> {
        T run() throws IOException;
    }

    /// Runs `action`, and retries it after each failure that `isRetried` accepts. Throws the last failure.
    public <T> T run(Attempt<T> action, Predicate<IOException> isRetried) throws IOException {
        for (int attempt = 1; attempt < attempts; attempt++) {
            try {
                return action.run();
            } catch (IOException failure) {
                if (!isRetried.test(failure)) {
                    throw failure;
                }
            }
            pause(firstPause.toMillis() << (attempt - 1));
        }
        return action.run();
    }

    private static void pause(long millis) throws InterruptedIOException {
        try {
            Pause.millis(millis);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting to retry a request");
        }
    }
}
