package io.murmur.machine.dialogue;

/// How long a question waits for its answers.
///
/// @param millis before it is asked again; twice as long after each further time
/// @param millisMax the longest of these waits
/// @param asksMax how often it is asked; after the last time it waits once more, and is given up
public record Patience(long millis, long millisMax, int asksMax) {

    /// Of who asks again, and gives up, by a clock of its own.
    public static final Patience ENDLESS = new Patience(0, 0, Integer.MAX_VALUE);

    private static final int DOUBLINGS_MAX = 16;

    /// To ask again and again at the same pace.
    public static Patience steady(long millis, int asksMax) {
        return new Patience(millis, millis, asksMax);
    }

    /// How long to wait after the question was asked for the `asks`th time.
    long millisAfter(int asks) {
        return Math.min(millis << Math.min(asks - 1, DOUBLINGS_MAX), millisMax);
    }
}
