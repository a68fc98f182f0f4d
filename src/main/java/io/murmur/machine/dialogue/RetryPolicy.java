package io.murmur.machine.dialogue;

/// The timeouts and the number of attempts for a request, with exponential backoff.
///
/// @param initialMillis the timeout of the first attempt; it doubles with each further attempt
/// @param millisMax the upper limit of the timeout
/// @param attemptsMax the maximum number of attempts; the request fails when the last one times out
public record RetryPolicy(long initialMillis, long millisMax, int attemptsMax) {

    /// The policy for a caller that retries and times out by its own timer.
    public static final RetryPolicy ENDLESS = new RetryPolicy(0, 0, Integer.MAX_VALUE);

    private static final int DOUBLINGS_MAX = 16;

    /// Returns a policy that retries at a fixed interval.
    public static RetryPolicy fixedInterval(long initialMillis, int attemptsMax) {
        return new RetryPolicy(initialMillis, initialMillis, attemptsMax);
    }

    /// Returns the timeout of the attempt with the number `attempt`, counted from 1.
    long timeoutMillisOf(int attempt) {
        // The number of doublings is limited, so that the shift cannot overflow.
        return Math.min(initialMillis << Math.min(attempt - 1, DOUBLINGS_MAX), millisMax);
    }
}
