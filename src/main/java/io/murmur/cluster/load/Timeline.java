package io.murmur.cluster.load;

import io.murmur.machine.Now;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The intervals of all nodes on one time axis. Immutable.
///
/// @param newestAgeMillis the time since the end of the newest point
/// @param points the periods of ten seconds of the last hour, oldest first, each with the intervals that nodes have
///     measured in it, by the name of the node
public record Timeline(long newestAgeMillis, List<SortedMap<String, Interval>> points) {

    public static final int POINTS = 360;

    /// A period is shown only after this time, in which the intervals of the other nodes arrive.
    private static final int SETTLE_MILLIS = LoadExchange.REQUEST_OFFSET_MILLIS + 2_000;

    /// Puts each interval into the period that contains its middle.
    static Timeline of(SortedMap<String, List<Interval>> history, Now now) {
        long oldest = Math.floorDiv(now.wallMillis() - SETTLE_MILLIS, Interval.MILLIS) - POINTS;
        long wallOffset = now.wallMillis() - LoadExchange.millisOf(now);
        List<SortedMap<String, Interval>> points = Stream.<SortedMap<String, Interval>>generate(TreeMap::new)
                .limit(POINTS)
                .toList();
        history.forEach((node, intervals) -> {
            for (Interval interval : intervals) {
                long index = Math.floorDiv(interval.middleMillis() + wallOffset, Interval.MILLIS) - oldest;
                if (index >= 0 && index < POINTS) {
                    points.get((int) index).put(node, interval);
                }
            }
        });
        return new Timeline(now.wallMillis() - (oldest + POINTS) * Interval.MILLIS, points);
    }
}
