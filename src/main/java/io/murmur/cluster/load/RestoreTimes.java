package io.murmur.cluster.load;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;

/// What the backup commands have reported about restoring the cluster. All times are wall milliseconds, and 0 means
/// none. Immutable.
///
/// @param reportedMillis when a node was told the period, or told to forget it. The latest report wins.
/// @param fromMillis the start of the period in which a continuous backup can restore every moment
/// @param untilMillis the end of that period
/// @param rehearsalMillis when the last successful rehearsal ended
public record RestoreTimes(long reportedMillis, long fromMillis, long untilMillis, long rehearsalMillis) {

    public static final RestoreTimes NONE = new RestoreTimes(0, 0, 0, 0);

    public boolean hasPeriod() {
        return untilMillis != 0;
    }

    public RestoreTimes withPeriod(long reported, long from, long until) {
        return new RestoreTimes(reported, from, until, rehearsalMillis);
    }

    public RestoreTimes withRehearsal(long millis) {
        return new RestoreTimes(reportedMillis, fromMillis, untilMillis, millis);
    }

    public void writeTo(BytesWriter out) {
        out.i64(reportedMillis).i64(fromMillis).i64(untilMillis).i64(rehearsalMillis);
    }

    public static RestoreTimes readFrom(BytesReader in) {
        return new RestoreTimes(in.i64(), in.i64(), in.i64(), in.i64());
    }
}
