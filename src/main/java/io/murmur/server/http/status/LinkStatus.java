package io.murmur.server.http.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One link to another region, as one node sees it.
///
/// @param state `up`, `down`, or `copying` while this cluster fetches its first data over a link that is up
/// @param problem why the link is down
/// @param downSeconds how long it has been down
/// @param behindSeconds the age of the oldest write in this node's partitions that the other region may lack
/// @param clockOffsetSeconds how far the other region's clock is ahead
/// @param sentBytes the bytes that this process has sent, after compression
/// @param uncompressedBytes the same bytes before compression
/// @param diskFullSeconds while the link is down, the estimated time until this node refuses writes; null if its disk
///     does not fill
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LinkStatus(
        String name,
        String address,
        String cluster,
        String state,
        @Nullable String problem,
        double downSeconds,
        double behindSeconds,
        double roundTripSeconds,
        double clockOffsetSeconds,
        long sentBytes,
        long uncompressedBytes,
        @Nullable Double diskFullSeconds) {

    public static final String UP = "up";
    public static final String DOWN = "down";
    public static final String COPYING = "copying";

    private static final double LAG_WARNING_SECONDS = 5;
    private static final double CLOCK_WARNING_SECONDS = 1;

    /// Combines the views of several nodes: one entry for each link, with the worst state and the sum of the bytes.
    public static List<LinkStatus> combine(List<NodeStatus> nodes) {
        Map<String, LinkStatus> byName = new TreeMap<>();
        nodes.stream()
                .flatMap(node -> Stream.ofNullable(node.links()))
                .flatMap(List::stream)
                .forEach(link -> byName.merge(link.name, link, LinkStatus::plus));
        return List.copyOf(byName.values());
    }

    private LinkStatus plus(LinkStatus other) {
        LinkStatus worse =
                other.downSeconds > downSeconds || (problem == null && !other.state.equals(UP)) ? other : this;
        return new LinkStatus(
                name,
                address,
                cluster,
                worse.state,
                worse.problem,
                worse.downSeconds,
                Math.max(behindSeconds, other.behindSeconds),
                Math.max(roundTripSeconds, other.roundTripSeconds),
                Math.abs(clockOffsetSeconds) > Math.abs(other.clockOffsetSeconds)
                        ? clockOffsetSeconds
                        : other.clockOffsetSeconds,
                sentBytes + other.sentBytes,
                uncompressedBytes + other.uncompressedBytes,
                Stream.of(diskFullSeconds, other.diskFullSeconds)
                        .filter(Objects::nonNull)
                        .min(Comparator.naturalOrder())
                        .orElse(null));
    }

    /// Returns what an operator should know about this link.
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (problem != null) {
            warnings.add("the link " + name + " has been down for " + Texts.duration(downSeconds) + ": " + problem
                    + ". Deleted and expired keys are not purged meanwhile"
                    + (diskFullSeconds == null
                            ? ""
                            : ", and a disk will be full in about " + Texts.duration(diskFullSeconds)));
        } else if (state.equals(COPYING)) {
            warnings.add("this region still copies the data of " + name + ", and answers TRYAGAIN for leaderless keys");
        } else if (behindSeconds > LAG_WARNING_SECONDS) {
            warnings.add(name + " lacks writes of the last " + Texts.duration(behindSeconds));
        }
        if (Math.abs(clockOffsetSeconds) > CLOCK_WARNING_SECONDS) {
            warnings.add("the clocks of " + name + " differ from this region's by "
                    + Texts.seconds(Math.abs(clockOffsetSeconds))
                    + ", so keys expire at different times, and the wrong write may count as the last");
        }
        return warnings;
    }
}
