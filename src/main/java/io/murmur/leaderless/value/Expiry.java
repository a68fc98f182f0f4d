package io.murmur.leaderless.value;

import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A time at which values expire. It is either part of a value, as after `SET EX`, or a separate *expiry event*, as
/// after `EXPIRE`. [Deadlines] says to which values it applies.
///
/// @param atMillis the time from which readers do not see the values, in wall-clock milliseconds since 1970, or
///     [#NEVER]
/// @param issuedMillis the time at which an expiry event was issued. An event that replaces a pending one continues its
///     *series*, and inherits this time. It is 0 for an expiry that is part of a value
/// @param appliesTo the causal context of the writer of an expiry event. Null for an expiry that is part of a value
/// @param view null for an expiry that is part of a value, and for an event from before feature level 19
public record Expiry(
        long atMillis,
        long issuedMillis,
        @Nullable VersionVector appliesTo,
        @Nullable View view) {

    /// The expiry time of a value that does not expire.
    public static final long NEVER = Long.MAX_VALUE;

    /// What the writer of an expiry event knew about earlier expiry times. It is stored with the event, because the
    /// earlier events may have been removed since.
    ///
    /// @param floorMillis of the values that the writer had seen, those made before this time had expired
    /// @param longestMillis the latest expiry time of the series, including this event
    /// @param alsoExpired the first event of each value that had expired although it was made at or after
    ///     `floorMillis`. That happens if an older value was still alive
    public record View(long floorMillis, long longestMillis, List<Dot> alsoExpired) {
        /// The most events in [#alsoExpired].
        public static final int EXCEPTIONS_MAX = 64;

        public View {
            alsoExpired = List.copyOf(alsoExpired);
        }

        /// Returns whether a value that the writer had seen was alive for it.
        boolean showed(long madeMillis, @Nullable Dot firstEvent) {
            return madeMillis >= floorMillis && (firstEvent == null || !alsoExpired.contains(firstEvent));
        }
    }

    /// Creates an expiry without a [View].
    public Expiry(long atMillis, long issuedMillis, @Nullable VersionVector appliesTo) {
        this(atMillis, issuedMillis, appliesTo, null);
    }

    /// Returns whether the value has expired at the given time.
    public boolean hasPassed(long wallMillis) {
        return atMillis <= wallMillis;
    }

    /// Returns the time from which additions are not part of the key that this expiry ends. In earlier releases, an
    /// event with a time in the past ended the key when it was issued.
    public long endMillis() {
        return view == null ? Math.max(atMillis, issuedMillis) : atMillis;
    }

    /// Returns the latest expiry time of this event's series, as far as it is known.
    public long longestMillis() {
        return view == null ? atMillis : view.longestMillis;
    }

    /// Returns an expiry that is part of a value.
    public static Expiry at(long millis) {
        return new Expiry(millis, 0, null);
    }
}
