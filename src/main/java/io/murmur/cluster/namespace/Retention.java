package io.murmur.cluster.namespace;

/// How much of its changes a namespace keeps in its change feed.
///
/// @param millis the setting `changes`, or 0 if the namespace has no feed
/// @param bytesMax the setting `changes-max`, for all streams together
public record Retention(long millis, long bytesMax) {

    public static final Retention OFF = new Retention(0, 1L << 30);

    private static final long SECOND = 1_000;
    private static final long MINUTE = 60 * SECOND;
    private static final long HOUR = 60 * MINUTE;

    public boolean isOn() {
        return millis > 0;
    }

    /// Returns whether this retention can drop entries that `other` keeps.
    public boolean keepsLessThan(Retention other) {
        return millis < other.millis || bytesMax < other.bytesMax;
    }

    /// Returns the value of the setting `changes` in its largest whole unit, such as `24h`.
    public String durationWord() {
        if (millis % HOUR == 0) {
            return millis / HOUR + "h";
        } else if (millis % MINUTE == 0) {
            return millis / MINUTE + "m";
        }
        return millis % SECOND == 0 ? millis / SECOND + "s" : millis + "ms";
    }
}
