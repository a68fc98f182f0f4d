package io.murmur.server.http.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.murmur.cluster.linked.LinkFault;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One link to another region, as one node sees it.
///
/// @param cluster the id under which the other region is linked: its cluster id, or the id of its last rebuild
/// @param state `up`, `down`, or `copying` while this cluster fetches its first data over a link that is up
/// @param problem why the link is down
/// @param downSeconds how long it has been down
/// @param behindSeconds the age of the oldest write in this node's partitions that the other region may lack
/// @param clockOffsetSeconds how far the other region's clock is ahead
/// @param sentBytes the bytes that this process has sent, after compression
/// @param uncompressedBytes the same bytes before compression
/// @param diskFullSeconds while the link is down, the estimated time until this node refuses writes; null if its disk
///     does not fill
/// @param condition unless the link is down: `degraded` if it has faults, else `catching-up` after a start or a cut,
///     else `ok`. A node of 0.7 does not report it
/// @param faults why the link is down, or what degrades it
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
        @Nullable Double diskFullSeconds,
        @Nullable String condition,
        List<Fault> faults) {

    public static final String UP = "up";
    public static final String DOWN = "down";
    public static final String COPYING = "copying";

    public static final String OK = "ok";
    public static final String CATCHING_UP = "catching-up";
    public static final String DEGRADED = "degraded";

    private static final double LAG_WARNING_SECONDS = 5;
    private static final double CLOCK_WARNING_SECONDS = 1;

    /// A [LinkFault] in words.
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Fault(
            String direction, String cause, @Nullable String node, String text) {
        public static Fault of(LinkFault fault) {
            return new Fault(
                    LinkFault.wordOf(fault.direction()), LinkFault.wordOf(fault.cause()), fault.node(), fault.text());
        }

        /// Returns whether the fault names a third region with which this one has no link.
        public boolean namesUnlinkedRegion() {
            return isMissingLink() && text.endsWith(LinkFault.MISSING_HERE);
        }

        private boolean isMissingLink() {
            return cause.equals(LinkFault.wordOf(LinkFault.Cause.MISSING_LINK));
        }
    }

    public LinkStatus {
        faults = List.copyOf(Objects.requireNonNullElse(faults, List.of()));
    }

    public static String conditionOf(boolean hasFaults, boolean isCatchingUp) {
        return hasFaults ? DEGRADED : isCatchingUp ? CATCHING_UP : OK;
    }

    /// Combines the views of several nodes into one entry for each link.
    public static List<LinkStatus> combine(List<NodeStatus> nodes) {
        Map<String, Map<String, LinkStatus>> byName = new TreeMap<>();
        for (NodeStatus node : nodes) {
            Objects.requireNonNullElse(node.links(), List.<LinkStatus>of())
                    .forEach(link -> byName.computeIfAbsent(link.name, _ -> new TreeMap<>())
                            .put(node.node().name(), link));
        }
        return byName.values().stream().map(LinkStatus::combine).toList();
    }

    /// Combines the views of one link, by the names of their nodes. It is down if it is down on all nodes. If it works
    /// on some, the others degrade it.
    static LinkStatus combine(Map<String, LinkStatus> views) {
        Collection<LinkStatus> all = views.values();
        List<LinkStatus> working =
                all.stream().filter(link -> link.problem == null).toList();
        LinkStatus worst = Collections.max(
                working.isEmpty() ? all : working,
                Comparator.comparingDouble(LinkStatus::downSeconds).thenComparing(link -> link.state.equals(COPYING)));
        List<Fault> faults = working.isEmpty() ? worst.faults : faultsOf(views);
        return new LinkStatus(
                worst.name,
                worst.address,
                worst.cluster,
                worst.state,
                worst.problem,
                worst.downSeconds,
                all.stream().mapToDouble(LinkStatus::behindSeconds).max().orElse(0),
                all.stream().mapToDouble(LinkStatus::roundTripSeconds).max().orElse(0),
                Collections.max(all, Comparator.comparingDouble(link -> Math.abs(link.clockOffsetSeconds)))
                        .clockOffsetSeconds,
                all.stream().mapToLong(LinkStatus::sentBytes).sum(),
                all.stream().mapToLong(LinkStatus::uncompressedBytes).sum(),
                all.stream()
                        .flatMap(link -> Stream.ofNullable(link.diskFullSeconds))
                        .min(Comparator.naturalOrder())
                        .orElse(null),
                working.isEmpty()
                        ? null
                        : conditionOf(
                                !faults.isEmpty(), all.stream().anyMatch(link -> CATCHING_UP.equals(link.condition))),
                faults);
    }

    /// Returns each fault of a working link once. A node whose own link is down knows the cause best.
    private static List<Fault> faultsOf(Map<String, LinkStatus> views) {
        Map<String, Fault> bySubject = new TreeMap<>();
        views.forEach((node, link) -> {
            if (link.problem == null) {
                link.faults.forEach(
                        fault -> bySubject.putIfAbsent(Objects.requireNonNullElse(fault.node, fault.text), fault));
            } else {
                Fault known =
                        link.faults.isEmpty() ? new Fault("outgoing", "network", null, "") : link.faults.getFirst();
                bySubject.put(node, new Fault(known.direction, known.cause, node, "on " + node + ", " + link.problem));
            }
        });
        return List.copyOf(bySubject.values());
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
            warnings.add(name + (CATCHING_UP.equals(condition) ? " is catching up, and may lack" : " lacks")
                    + " writes of the last " + Texts.duration(behindSeconds));
        }
        for (Fault fault : problem == null ? faults : List.<Fault>of()) {
            warnings.add(
                    fault.isMissingLink()
                            ? "a link is missing: " + fault.text
                                    + ". Writes take up to a minute, and deleted keys are not"
                                    + " purged, until each region is linked with all others"
                            : "the link " + name + " is degraded: " + fault.text + ". Other replicas of that node's"
                                    + " partitions take over, but their deleted keys are not purged");
        }
        if (Math.abs(clockOffsetSeconds) > CLOCK_WARNING_SECONDS) {
            warnings.add("the clocks of " + name + " differ from this region's by "
                    + Texts.seconds(Math.abs(clockOffsetSeconds))
                    + ", so keys expire at different times, and the wrong write may count as the last");
        }
        return warnings;
    }
}
