package io.murmur.server.redis.trace;

import io.murmur.cluster.namespace.Namespaces;
import io.murmur.machine.Key;
import io.murmur.machine.trace.Activity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The commands that were sampled in one period. Not thread-safe.
final class SamplePeriod {

    /// Of a longer key only the beginning is kept, which names its namespace.
    static final int HOT_KEY_BYTES_MAX = 512;

    private static final int HOT_KEYS_MAX = 10;
    /// With fewer samples a key may have been drawn by chance.
    private static final int HOT_SAMPLES_MIN = 4;

    private static final double P99 = 0.99;

    /// One command.
    ///
    /// @param key its first key; null if it has none
    /// @param weight how many commands it stands for
    record Sample(@Nullable Key key, boolean writes, boolean hasFailed, Activity.Delay delay, int weight) {}

    private record Row(@Nullable String namespace, boolean writes) {}

    private final List<Sample> samples = new ArrayList<>();

    void add(Sample sample) {
        samples.add(sample);
    }

    int size() {
        return samples.size();
    }

    /// About how many commands there were.
    long commands() {
        return weightOf(samples, _ -> true);
    }

    private static long weightOf(List<Sample> some, Predicate<Sample> counts) {
        return some.stream().filter(counts).mapToLong(Sample::weight).sum();
    }

    List<Activity.Load> loads(Namespaces namespaces, double seconds) {
        Map<Row, List<Sample>> rows = new LinkedHashMap<>();
        for (Sample sample : samples) {
            Key key = sample.key();
            Row row = new Row(key == null ? null : namespaces.of(key).name(), sample.writes());
            rows.computeIfAbsent(row, _ -> new ArrayList<>()).add(sample);
        }
        return rows.entrySet().stream()
                .map(row -> loadOf(row.getKey(), row.getValue(), seconds))
                .toList();
    }

    private static Activity.Load loadOf(Row row, List<Sample> some, double seconds) {
        double count = (double) weightOf(some, _ -> true);
        some.sort(Comparator.comparingDouble(sample -> sample.delay().total()));
        Activity.Delay mean = Activity.Delay.ZERO;
        double p99 = 0;
        long faster = 0;
        for (Sample sample : some) {
            mean = mean.plus(sample.delay(), sample.weight() / count);
            p99 = faster < P99 * count ? sample.delay().total() : p99;
            faster += sample.weight();
        }
        return new Activity.Load(
                row.namespace(), row.writes(), count / seconds, weightOf(some, Sample::hasFailed) / seconds, mean, p99);
    }

    List<Activity.HotKey> hotKeys(Namespaces namespaces, double seconds) {
        Map<Key, List<Sample>> byKey = new LinkedHashMap<>();
        for (Sample sample : samples) {
            if (sample.key() != null && sample.key().name().length <= HOT_KEY_BYTES_MAX) {
                byKey.computeIfAbsent(sample.key(), _ -> new ArrayList<>()).add(sample);
            }
        }
        boolean isComplete = commands() == size();
        return byKey.entrySet().stream()
                .filter(one -> isComplete || one.getValue().size() >= HOT_SAMPLES_MIN)
                .map(one -> new Activity.HotKey(
                        one.getKey(),
                        namespaces.of(one.getKey()).name(),
                        weightOf(one.getValue(), sample -> !sample.writes()) / seconds,
                        weightOf(one.getValue(), Sample::writes) / seconds))
                .sorted(Comparator.comparingDouble(hot -> -hot.readsPerSecond() - hot.writesPerSecond()))
                .limit(HOT_KEYS_MAX)
                .toList();
    }
}
