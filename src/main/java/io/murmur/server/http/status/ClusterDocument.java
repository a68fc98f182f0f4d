package io.murmur.server.http.status;

import io.murmur.machine.trace.Activity;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The part of the [Overview] that covers all nodes. A figure that is unknown is null. Immutable.
///
/// @param lastBackupAgeSeconds the time since the last complete backup; null if none is known
/// @param nodes every member, by name
/// @param namespaces null unless the request asked for them
/// @param history null unless the request asked for it
public record ClusterDocument(
        @Nullable Double lastBackupAgeSeconds,
        @Nullable Restorable restorable,
        List<Node> nodes,
        @Nullable Namespaces namespaces,
        @Nullable History history) {

    /// The period in which a continuous backup can restore every moment.
    public record Restorable(double oldestAgeSeconds, double newestAgeSeconds) {}

    /// The release and the current load of a member. The release of an unreachable member is the last known one.
    ///
    /// @param commit the commit of the build, followed by `+` if files had been changed
    /// @param featureLevel the highest feature level of the release; older releases report only this
    /// @param perSecond the requests of the member's clients in its last interval
    /// @param p99Seconds the 99th percentile of their delays; null if there were none
    public record Node(
            String name,
            @Nullable String version,
            @Nullable String commit,
            @Nullable Integer featureLevel,
            @Nullable Integer connections,
            @Nullable Double perSecond,
            @Nullable Double p99Seconds) {}

    /// The commands of the last seconds, by namespace.
    ///
    /// @param nodes the nodes whose clients are included
    public record Namespaces(List<String> nodes, List<Activity.Load> loads) {}

    /// The requests of the last hour. Each list has one element per interval, oldest first.
    ///
    /// @param newestAgeSeconds the time since the end of the newest interval
    /// @param members the number of members. The totals are incomplete if fewer nodes have a rate.
    /// @param perSecondByNode the rate of each node, including former members
    /// @param networkSeconds the mean time in this part of the latency breakdown, like the next two
    public record History(
            double intervalSeconds,
            double newestAgeSeconds,
            List<@Nullable Integer> members,
            Map<String, List<@Nullable Float>> perSecondByNode,
            Requests reads,
            Requests writes,
            List<@Nullable Float> errorsPerSecond,
            List<@Nullable Float> networkSeconds,
            List<@Nullable Float> processingSeconds,
            List<@Nullable Float> waitingSeconds) {}

    /// The reads or the writes of all nodes in a [History].
    public record Requests(
            List<@Nullable Float> perSecond, List<@Nullable Float> p50Seconds, List<@Nullable Float> p99Seconds) {}
}
