package io.murmur.server.redis.trace;

import io.murmur.cluster.load.DelayScale;
import io.murmur.cluster.load.Samples;
import io.murmur.cluster.load.Tally;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.machine.Key;
import io.murmur.machine.trace.Activity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The commands that [CommandSampler] sampled in one period. Not thread-safe.
final class SamplePeriod {

    /// The maximum length of a key that can be reported as hot. A longer key is truncated, and its prefix is used
    /// only to find its namespace.
    static final int HOT_KEY_BYTES_MAX = 512;

    private static final int HOT_KEYS_MAX = 10;
    /// The minimum number of samples for a hot key. A key with fewer samples may have been sampled by chance.
    private static final int HOT_SAMPLES_MIN = 4;

    private static final double P99 = 0.99;

    /// One sampled command.
    ///
    /// @param key the first key of the command; null if it has no key
    /// @param weight the number of commands that this sample represents
    record Sample(@Nullable Key key, boolean isWrite, boolean hasFailed, Activity.Delay delay, int weight) {}

    private record LoadKey(@Nullable String namespace, boolean isWrite) {}

    private final List<Sample> samples = new ArrayList<>();

    void add(Sample sample) {
        samples.add(sample);
    }

    int size() {
        return samples.size();
    }

    /// Returns the estimated number of commands in this period, including those that were not sampled.
    long commands() {
        return totalWeight(samples, _ -> true);
    }

    private static long totalWeight(List<Sample> group, Predicate<Sample> filter) {
        return group.stream().filter(filter).mapToLong(Sample::weight).sum();
    }

    /// Returns the rate and latency of the reads and of the writes in each namespace.
    List<Activity.Load> loads(Namespaces namespaces, double seconds) {
        return byNamespace(namespaces).entrySet().stream()
                .map(row -> loadOf(row.getKey(), row.getValue(), seconds))
                .toList();
    }

    /// Returns the same as [#loads] in the form of histograms, which can be added to those of other nodes.
    List<Samples.Row> tallies(Namespaces namespaces) {
        return byNamespace(namespaces).entrySet().stream()
                .map(row ->
                        new Samples.Row(row.getKey().namespace(), row.getKey().isWrite(), tallyOf(row.getValue())))
                .toList();
    }

    private static Tally tallyOf(List<Sample> group) {
        TreeMap<Integer, Long> buckets = new TreeMap<>();
        Activity.Delay spent = Activity.Delay.ZERO;
        for (Sample sample : group) {
            int bucket = DelayScale.FINE.bucketOf(Math.round(sample.delay().total() * 1e9));
            buckets.merge(bucket, (long) sample.weight(), Long::sum);
            spent = spent.plus(sample.delay(), sample.weight());
        }
        Tally.Parts parts = new Tally.Parts(
                totalWeight(group, _ -> true),
                microsOf(spent.networkSeconds()),
                microsOf(spent.processingSeconds()),
                microsOf(spent.waitingSeconds()));
        return new Tally(buckets, totalWeight(group, Sample::hasFailed), parts);
    }

    private static long microsOf(double seconds) {
        return Math.max(0, Math.round(seconds * 1e6));
    }

    private Map<LoadKey, List<Sample>> byNamespace(Namespaces namespaces) {
        Map<LoadKey, List<Sample>> rows = new LinkedHashMap<>();
        for (Sample sample : samples) {
            Key key = sample.key();
            LoadKey row = new LoadKey(key == null ? null : namespaces.of(key).name(), sample.isWrite());
            rows.computeIfAbsent(row, _ -> new ArrayList<>()).add(sample);
        }
        return rows;
    }

    private static Activity.Load loadOf(LoadKey row, List<Sample> group, double seconds) {
        double count = (double) totalWeight(group, _ -> true);
        group.sort(Comparator.comparingDouble(sample -> sample.delay().total()));
        Activity.Delay mean = Activity.Delay.ZERO;
        double p99 = 0;
        long weightSoFar = 0;
        for (Sample sample : group) {
            mean = mean.plus(sample.delay(), sample.weight() / count);
            // The samples are sorted by latency, so p99 ends as the last one that starts within the fastest 99
            // percent.
            p99 = weightSoFar < P99 * count ? sample.delay().total() : p99;
            weightSoFar += sample.weight();
        }
        return new Activity.Load(
                row.namespace(),
                row.isWrite(),
                count / seconds,
                totalWeight(group, Sample::hasFailed) / seconds,
                mean,
                p99);
    }

    /// Returns the most frequently used keys, in descending order.
    List<Activity.HotKey> hotKeys(Namespaces namespaces, double seconds) {
        Map<Key, List<Sample>> byKey = new LinkedHashMap<>();
        for (Sample sample : samples) {
            if (sample.key() != null && sample.key().name().length <= HOT_KEY_BYTES_MAX) {
                byKey.computeIfAbsent(sample.key(), _ -> new ArrayList<>()).add(sample);
            }
        }
        boolean sampledEveryCommand = commands() == size();
        return byKey.entrySet().stream()
                .filter(entry -> sampledEveryCommand || entry.getValue().size() >= HOT_SAMPLES_MIN)
                .map(entry -> new Activity.HotKey(
                        entry.getKey(),
                        namespaces.of(entry.getKey()).name(),
                        totalWeight(entry.getValue(), sample -> !sample.isWrite()) / seconds,
                        totalWeight(entry.getValue(), Sample::isWrite) / seconds))
                .sorted(Comparator.comparingDouble(hotKey -> -hotKey.readsPerSecond() - hotKey.writesPerSecond()))
                .limit(HOT_KEYS_MAX)
                .toList();
    }
}
