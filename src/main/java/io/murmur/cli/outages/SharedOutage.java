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
    record Observation(String node, OutageDocument.PeerOutage peerOutage) {

        Instant from() {
            return Instant.parse(peerOutage.from());
        }

        /// Returns the end of the outage, or [Instant#MAX] if it has not ended.
        Instant until() {
            String until = peerOutage.until();
            return until == null ? Instant.MAX : Instant.parse(until);
        }

        boolean isHealed() {
            return peerOutage.agreedSeconds() != null;
        }
    }

    SharedOutage {
        observations = List.copyOf(observations);
    }

    /// Groups the observations of all nodes into outages, newest first.
    static List<SharedOutage> groupByTime(List<OutageDocument> histories) {
        List<Observation> allObservations = new ArrayList<>();
        histories.forEach(history ->
                history.cuts().forEach(peerOutage -> allObservations.add(new Observation(history.node(), peerOutage))));
        allObservations.sort(Comparator.comparing(Observation::from));
        List<SharedOutage> outages = new ArrayList<>();
        List<Observation> currentGroup = new ArrayList<>();
        Instant groupEnd = Instant.MIN;
        for (Observation observation : allObservations) {
            // The observation starts after the current group has ended, so it belongs to a new outage.
            if (!currentGroup.isEmpty() && observation.from().minus(TOLERANCE).isAfter(groupEnd)) {
                outages.addFirst(sorted(currentGroup));
                currentGroup.clear();
                groupEnd = Instant.MIN;
            }
            currentGroup.add(observation);
            groupEnd = observation.until().isAfter(groupEnd) ? observation.until() : groupEnd;
        }
        if (!currentGroup.isEmpty()) {
            outages.addFirst(sorted(currentGroup));
        }
        return outages;
    }

    private static SharedOutage sorted(List<Observation> observations) {
        List<Observation> sorted = new ArrayList<>(observations);
        sorted.sort(Comparator.comparing(Observation::node)
                .thenComparing(observation -> observation.peerOutage().peer()));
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
                observation -> observation.peerOutage().keys().forEach(key -> outcomes.put(key.key(), key.fate())));
        return outcomes;
    }

    /// Returns the listed keys on which both sides decided, in ascending order.
    List<String> decidedKeys() {
        return observations.stream()
                .flatMap(observation -> observation.peerOutage().decidedKeys().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /// Returns whether both sides decided on more keys than are listed.
    boolean hasMoreDecidedKeys() {
        return observations.stream()
                .map(Observation::peerOutage)
                .anyMatch(
                        seen -> seen.conflictingDecisions() > seen.decidedKeys().size());
    }

    /// Returns whether more keys were written on both sides than are listed.
    boolean hasMoreConflicts() {
        return observations.stream()
                .anyMatch(observation -> observation.peerOutage().conflicts()
                        > observation.peerOutage().keys().size());
    }
}
