package io.murmur.machine.dialogue;

/// The timeouts and the number of attempts for a request, with exponential backoff.
///
/// @param millis the timeout of the first attempt; it doubles with each further attempt
/// @param millisMax the upper limit of the timeout
/// @param asksMax the maximum number of attempts; the request fails when the last one times out
public record Patience(long millis, long millisMax, int asksMax) {

    /// The policy for a caller that retries and times out by its own timer.
    public static final Patience ENDLESS = new Patience(0, 0, Integer.MAX_VALUE);

    private static final int DOUBLINGS_MAX = 16;

    /// Returns a policy that retries at a fixed interval.
    public static Patience steady(long millis, int asksMax) {
        return new Patience(millis, millis, asksMax);
    }

    /// Returns the timeout of the attempt with the number `asks`, counted from 1.
    long millisAfter(int asks) {
        return Math.min(millis << Math.min(asks - 1, DOUBLINGS_MAX), millisMax);
    }
}
