package io.murmur.cli.outages;

import io.murmur.server.http.status.OutageDocument;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// One outage as seen by several nodes. It consists of their observations that overlap in time. Immutable.
///
/// @param observations the observations, ordered by node
record SharedOutage(List<Observation> observations) {

    /// The tolerance for clock differences, and for nodes that detect an outage later than others.
    private static final Duration TOLERANCE = Duration.ofSeconds(3);

    /// One node's observation of an outage.
    record Observation(String node, OutageDocument.PeerOutage cut) {

        Instant from() {
            return Instant.parse(cut.from());
        }

        /// Returns the end of the outage, or [Instant#MAX] if it has not ended.
        Instant until() {
            String until = cut.until();
            return until == null ? Instant.MAX : Instant.parse(until);
        }

        boolean isHealed() {
            return cut.agreedSeconds() != null;
        }
    }

    SharedOutage {
        observations = List.copyOf(observations);
    }

    /// Groups the observations of all nodes into outages, newest first.
    static List<SharedOutage> of(List<OutageDocument> histories) {
        List<Observation> all = new ArrayList<>();
        histories.forEach(history -> history.cuts().forEach(cut -> all.add(new Observation(history.node(), cut))));
        all.sort(Comparator.comparing(Observation::from));
        List<SharedOutage> outages = new ArrayList<>();
        List<Observation> open = new ArrayList<>();
        Instant end = Instant.MIN;
        for (Observation observation : all) {
            // The observation starts after the current group has ended, so it belongs to a new outage.
            if (!open.isEmpty() && observation.from().minus(TOLERANCE).isAfter(end)) {
                outages.addFirst(sorted(open));
                open.clear();
                end = Instant.MIN;
            }
            open.add(observation);
            end = observation.until().isAfter(end) ? observation.until() : end;
        }
        if (!open.isEmpty()) {
            outages.addFirst(sorted(open));
        }
        return outages;
    }

    private static SharedOutage sorted(List<Observation> observations) {
        List<Observation> sorted = new ArrayList<>(observations);
        sorted.sort(Comparator.comparing(Observation::node)
                .thenComparing(observation -> observation.cut().peer()));
        return new SharedOutage(sorted);
    }

    Instant from() {
        return observations.stream()
                .map(Observation::from)
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    /// Returns the outcome for each listed key that was written on both sides.
    Map<String, String> conflicts() {
        Map<String, String> outcomes = new TreeMap<>();
        observations.forEach(
                observation -> observation.cut().keys().forEach(key -> outcomes.put(key.key(), key.fate())));
        return outcomes;
    }

    /// Returns whether more keys were written on both sides than are listed.
    boolean hasMoreConflicts() {
        return observations.stream()
                .anyMatch(observation ->
                        observation.cut().conflicts() > observation.cut().keys().size());
    }
}
