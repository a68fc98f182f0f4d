package io.murmur.server.http;

import io.murmur.cluster.load.DelayScale;
import io.murmur.cluster.load.Interval;
import io.murmur.cluster.load.Rates;
import io.murmur.cluster.load.RequestCounts;
import io.murmur.cluster.load.Timeline;
import io.murmur.machine.trace.Activity;
import io.murmur.server.http.status.ClusterDocument;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/// Builds the series of the dashboard's charts from a [Timeline].
final class HistoryReport {

    /// The sums over the nodes that have measured one point of the timeline.
    private static final class Point {
        private final Rates reads = new Rates(DelayScale.COARSE);
        private final Rates writes = new Rates(DelayScale.COARSE);
        private final Rates all = new Rates(DelayScale.COARSE);
        private final Map<String, Double> perSecondByNode = new TreeMap<>();
        private int members;

        void add(String node, Interval interval) {
            RequestCounts counts = interval.counts();
            int millis = interval.lengthMillis();
            reads.add(counts.reads(), millis);
            writes.add(counts.writes(), millis);
            all.add(counts.reads(), millis);
            all.add(counts.writes(), millis);
            perSecondByNode.put(
                    node, (counts.reads().requests() + counts.writes().requests()) * 1e3 / millis);
            members = Math.max(members, interval.members());
        }

        boolean isMeasured() {
            return !perSecondByNode.isEmpty();
        }
    }

    private final List<Point> points = new ArrayList<>();

    private HistoryReport(Timeline timeline) {
        for (Map<String, Interval> intervals : timeline.points()) {
            Point point = new Point();
            intervals.forEach(point::add);
            points.add(point);
        }
    }

    /// @param members the names of the current members, which get a series even if they have reported nothing
    static ClusterDocument.History of(Timeline timeline, Collection<String> members) {
        return new HistoryReport(timeline).build(timeline.newestAgeMillis(), members);
    }

    private ClusterDocument.History build(long newestAgeMillis, Collection<String> members) {
        TreeSet<String> nodes = new TreeSet<>(members);
        List<@Nullable Integer> memberCounts = new ArrayList<>();
        for (Point point : points) {
            nodes.addAll(point.perSecondByNode.keySet());
            memberCounts.add(point.isMeasured() ? point.members : null);
        }
        Map<String, List<@Nullable Float>> byNode = new TreeMap<>();
        nodes.forEach(node -> byNode.put(node, series(point -> point.perSecondByNode.get(node))));
        return new ClusterDocument.History(
                Interval.MILLIS / 1e3,
                newestAgeMillis / 1e3,
                memberCounts,
                byNode,
                requests(point -> point.reads),
                requests(point -> point.writes),
                series(point -> point.all.errorsPerSecond()),
                means(Activity.Delay::networkSeconds),
                means(Activity.Delay::processingSeconds),
                means(Activity.Delay::waitingSeconds));
    }

    private ClusterDocument.Requests requests(Function<Point, Rates> kind) {
        return new ClusterDocument.Requests(
                series(point -> kind.apply(point).perSecond()),
                series(point -> kind.apply(point).percentileSeconds(0.5)),
                series(point -> kind.apply(point).percentileSeconds(0.99)));
    }

    private List<@Nullable Float> means(ToDoubleFunction<Activity.Delay> part) {
        return series(point -> {
            Activity.Delay mean = point.all.mean();
            return mean == null ? null : part.applyAsDouble(mean);
        });
    }

    /// Returns a figure of each point, and null where no node has measured. Floats halve the length of the JSON.
    private List<@Nullable Float> series(Function<Point, @Nullable Double> figure) {
        List<@Nullable Float> values = new ArrayList<>();
        for (Point point : points) {
            Double value = point.isMeasured() ? figure.apply(point) : null;
            values.add(value == null ? null : value.floatValue());
        }
        return values;
    }
}
