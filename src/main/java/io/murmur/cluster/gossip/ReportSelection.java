package io.murmur.cluster.gossip;

import io.murmur.cluster.gossip.message.AgedReport;
import io.murmur.machine.Now;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;

/// Selects the reports for a message if not all of them fit. Half of the message is for the newest reports, so that
/// changes spread fast even while a new node fetches everything. The other half is chosen at random, so that no
/// report starves.
final class ReportSelection {

    private final int bytesMax;
    private final RandomGenerator random;

    ReportSelection(int bytesMax, RandomGenerator random) {
        this.bytesMax = bytesMax;
        this.random = random;
    }

    /// Returns the reports to send. The result has at least one report unless `candidates` is empty.
    List<AgedReport> select(List<DatedReport> candidates, Now now) {
        List<DatedReport> ordered = new ArrayList<>(candidates);
        ordered.sort(Comparator.comparingLong((DatedReport candidate) -> candidate.ageMillis(now.nanos()))
                .thenComparing(DatedReport::origin));
        List<AgedReport> selected = new ArrayList<>();
        int bytes = 0;
        boolean isShuffled = false;
        for (int index = 0; index < ordered.size(); index++) {
            // Half of the message is full, so the remaining candidates are taken in random order.
            if (!isShuffled && bytes > bytesMax / 2) {
                isShuffled = true;
                shuffle(ordered.subList(index, ordered.size()));
            }
            AgedReport report = ordered.get(index).withAge(now);
            bytes += report.bytesMax();
            if (bytes > bytesMax && !selected.isEmpty()) {
                break;
            }
            selected.add(report);
        }
        return selected;
    }

    /// Returns at most `max` randomly chosen elements.
    <T> List<T> sample(List<T> elements, int max) {
        return elements.size() <= max ? elements : shuffled(elements).subList(0, max);
    }

    <T> List<T> shuffled(List<T> elements) {
        List<T> shuffled = new ArrayList<>(elements);
        shuffle(shuffled);
        return shuffled;
    }

    /// Shuffles the list in place, with the Fisher-Yates algorithm.
    private <T> void shuffle(List<T> elements) {
        for (int last = elements.size() - 1; last > 0; last--) {
            Collections.swap(elements, last, random.nextInt(last + 1));
        }
    }
}
