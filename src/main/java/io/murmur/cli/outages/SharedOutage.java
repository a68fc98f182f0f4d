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
/// @param sights the observations, ordered by node
record SharedOutage(List<Sight> sights) {

    /// The tolerance for clock differences, and for nodes that detect an outage later than others.
    private static final Duration SLACK = Duration.ofSeconds(3);

    /// One node's observation of an outage.
    record Sight(String node, OutageDocument.Seen cut) {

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
        sights = List.copyOf(sights);
    }

    /// Groups the observations of all nodes into outages, newest first.
    static List<SharedOutage> of(List<OutageDocument> histories) {
        List<Sight> all = new ArrayList<>();
        histories.forEach(history -> history.cuts().forEach(cut -> all.add(new Sight(history.node(), cut))));
        all.sort(Comparator.comparing(Sight::from));
        List<SharedOutage> episodes = new ArrayList<>();
        List<Sight> open = new ArrayList<>();
        Instant end = Instant.MIN;
        for (Sight sight : all) {
            if (!open.isEmpty() && sight.from().minus(SLACK).isAfter(end)) {
                episodes.addFirst(sorted(open));
                open.clear();
                end = Instant.MIN;
            }
            open.add(sight);
            end = sight.until().isAfter(end) ? sight.until() : end;
        }
        if (!open.isEmpty()) {
            episodes.addFirst(sorted(open));
        }
        return episodes;
    }

    private static SharedOutage sorted(List<Sight> sights) {
        List<Sight> sorted = new ArrayList<>(sights);
        sorted.sort(Comparator.comparing(Sight::node)
                .thenComparing(sight -> sight.cut().peer()));
        return new SharedOutage(sorted);
    }

    Instant from() {
        return sights.stream().map(Sight::from).min(Comparator.naturalOrder()).orElseThrow();
    }

    /// Returns the outcome for each listed key that was written on both sides.
    Map<String, String> conflicts() {
        Map<String, String> fates = new TreeMap<>();
        sights.forEach(sight -> sight.cut().keys().forEach(key -> fates.put(key.key(), key.fate())));
        return fates;
    }

    /// Returns whether more keys were written on both sides than are listed.
    boolean hasMoreConflicts() {
        return sights.stream()
                .anyMatch(sight -> sight.cut().conflicts() > sight.cut().keys().size());
    }
}
