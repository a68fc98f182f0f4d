package io.murmur.cluster.namespace;

/// How much of its changes a namespace keeps in its change feed.
///
/// @param millis the setting `changes`, or 0 if the namespace has no feed
/// @param bytesMax the setting `changes-max`, for all streams together
/// @param isSuspended whether the feed is off for its readers, but is still recorded until `millis` have passed
public record Retention(long millis, long bytesMax, boolean isSuspended) {

    /// Precedes the duration in the setting `changes` of a suspended feed.
    public static final String SUSPENDED_PREFIX = "suspended-";

    public static final Retention OFF = new Retention(0, 1L << 30);

    private static final long SECOND = 1_000;
    private static final long MINUTE = 60 * SECOND;
    private static final long HOUR = 60 * MINUTE;

    public Retention(long millis, long bytesMax) {
        this(millis, bytesMax, false);
    }

    /// Returns whether clients can read the feed.
    public boolean isOn() {
        return isRecorded() && !isSuspended;
    }

    /// Returns whether the feed is on or suspended.
    public boolean isRecorded() {
        return millis > 0;
    }

    public Retention suspended() {
        return new Retention(millis, bytesMax, true);
    }

    /// Tells an operator how to keep the suspended feed of a namespace.
    public String suspensionAdvice(String namespace) {
        return "the change feed of the namespace " + namespace + " is suspended, and is deleted " + durationWord()
                + " after the suspension. To keep it, set changes=" + durationWord() + " again";
    }

    /// Returns the value of the setting `changes` for a feed that is on or suspended.
    public String settingWord() {
        return (isSuspended ? SUSPENDED_PREFIX : "") + durationWord();
    }

    /// Returns the retention time in its largest whole unit, such as `24h`.
    public String durationWord() {
        if (millis % HOUR == 0) {
            return millis / HOUR + "h";
        } else if (millis % MINUTE == 0) {
            return millis / MINUTE + "m";
        }
        return millis % SECOND == 0 ? millis / SECOND + "s" : millis + "ms";
    }
}
