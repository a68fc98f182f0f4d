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
    List<AgedReport> of(List<DatedReport> candidates, Now now) {
        List<DatedReport> rest = new ArrayList<>(candidates);
        rest.sort(Comparator.comparingLong((DatedReport known) -> known.ageMillis(now.nanos()))
                .thenComparing(DatedReport::origin));
        List<AgedReport> page = new ArrayList<>();
        int bytes = 0;
        boolean drawn = false;
        for (int next = 0; next < rest.size(); next++) {
            // Half of the message is full, so the remaining candidates are taken in random order.
            if (!drawn && bytes > bytesMax / 2) {
                drawn = true;
                shuffle(rest.subList(next, rest.size()));
            }
            AgedReport report = rest.get(next).withAge(now);
            bytes += report.bytesMax();
            if (bytes > bytesMax && !page.isEmpty()) {
                break;
            }
            page.add(report);
        }
        return page;
    }

    /// Returns at most `max` randomly chosen elements.
    <T> List<T> draw(List<T> all, int max) {
        return all.size() <= max ? all : shuffled(all).subList(0, max);
    }

    <T> List<T> shuffled(List<T> all) {
        List<T> shuffled = new ArrayList<>(all);
        shuffle(shuffled);
        return shuffled;
    }

    /// Shuffles the list in place, with the Fisher-Yates algorithm.
    private <T> void shuffle(List<T> all) {
        for (int last = all.size() - 1; last > 0; last--) {
            Collections.swap(all, last, random.nextInt(last + 1));
        }
    }
}
