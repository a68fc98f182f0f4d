package io.murmur.server.redis.trace;

import io.murmur.cluster.load.Samples;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.machine.Key;
import io.murmur.machine.trace.Activity;
import io.murmur.machine.trace.LatencyBreakdown;
import io.murmur.resp.CommandError;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.Request;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/// Samples finished commands, so that the dashboard can show load, latencies and hot keys. Thread-safe.
///
/// Sampling runs only while [#readActivity] or [#readSamples] is being called regularly. The sampled fraction shrinks
/// as the rate of commands grows, so the CPU time and memory for sampling do not grow with the load.
public final class CommandSampler {

    private static final long PERIOD_NANOS_MIN = 1_500_000_000L;
    /// The time after the last read at which sampling stops.
    private static final long IDLE_TIMEOUT_NANOS = 10_000_000_000L;

    /// The target number of samples per period. Whenever a period has collected twice this number of further samples,
    /// the sampled fraction is halved.
    private static final int TARGET_SAMPLES = 1_000;

    private static final int INTERVAL_MAX = 1 << 20;
    private static final int SLOW_COMMANDS_MAX = 50;
    private static final double NANOS_PER_SECOND = 1e9;

    private final NamespaceSource namespaces;
    private final SlowLog slowLog;
    private final RecentLatencies latencies = new RecentLatencies();

    private volatile long sampleUntilNanos;
    /// The sampling interval: on average, one in `interval` commands is sampled.
    private volatile int interval = 1;

    private SamplePeriod current = new SamplePeriod();
    private long currentSinceNanos;
    /// The last complete period. No samples are added to it.
    private FinishedPeriod finished = new FinishedPeriod(new SamplePeriod(), 0);

    private record FinishedPeriod(SamplePeriod period, double seconds) {}

    public CommandSampler(NamespaceSource namespaces, SlowLog slowLog, long nowNanos) {
        this.namespaces = namespaces;
        this.slowLog = slowLog;
        this.sampleUntilNanos = nowNanos;
    }

    public boolean isSampling(long nowNanos) {
        return nowNanos - sampleUntilNanos < 0;
    }

    /// Decides whether to sample a command that has just finished.
    ///
    /// @return the number of commands that the sample represents, or 0 if the command is not sampled
    public int drawSampleWeight(long nowNanos) {
        if (!isSampling(nowNanos)) {
            return 0;
        }
        int weight = interval;
        return ThreadLocalRandom.current().nextInt(weight) == 0 ? weight : 0;
    }

    /// Records a sampled command.
    ///
    /// @param weight the value that [#drawSampleWeight] returned
    public void add(
            CommandFacts facts,
            Request request,
            int database,
            boolean hasFailed,
            LatencyBreakdown latency,
            int weight) {
        boolean isWrite = !facts.flags().contains("readonly") && !facts.name().equals("WATCH");
        add(new SamplePeriod.Sample(
                firstKeyOf(facts, request, database), isWrite, hasFailed, Activity.Delay.of(latency), weight));
    }

    private synchronized void add(SamplePeriod.Sample sample) {
        current.add(sample);
        Key key = sample.key();
        if (key != null && !sample.hasFailed()) {
            // The time of the last read is exact enough for the age of a sample.
            long lastReadNanos = sampleUntilNanos - IDLE_TIMEOUT_NANOS;
            String namespace = namespaces.current().of(key).name();
            latencies.add(namespace, sample.isWrite(), sample.delay().total(), lastReadNanos);
        }
        if (current.size() % (2 * TARGET_SAMPLES) == 0) {
            interval = Math.min(2 * interval, INTERVAL_MAX);
        }
    }

    private static @Nullable Key firstKeyOf(CommandFacts facts, Request request, int database) {
        int keyIndex = facts.keys().first();
        try {
            // Commands such as EVAL have no fixed key position, so their keys must be parsed.
            keyIndex = keyIndex > 0
                    ? keyIndex
                    : facts.keys().positionsIn(request).stream().findFirst().orElse(0);
        } catch (CommandError _) {
            // The keys cannot be parsed. The client has already received an error for this.
            return null;
        }
        if (keyIndex == 0 || keyIndex >= request.size()) {
            return null;
        }
        byte[] name = request.bytesAt(keyIndex);
        // One byte more than the limit is kept, so that a truncated key can be recognized as too long.
        return Key.inDatabase(database, Arrays.copyOf(name, Math.min(name.length, SamplePeriod.HOT_KEY_BYTES_MAX + 1)));
    }

    /// Returns the activity of the last complete period. Also starts sampling, or keeps it running.
    public Activity readActivity(long nowNanos) {
        FinishedPeriod lastPeriod = advance(nowNanos);
        Namespaces currentNamespaces = namespaces.current();
        return new Activity(
                lastPeriod.seconds(),
                lastPeriod.period().loads(currentNamespaces, lastPeriod.seconds()),
                lastPeriod.period().hotKeys(currentNamespaces, lastPeriod.seconds()),
                slowLog.newest(SLOW_COMMANDS_MAX).stream()
                        .map(CommandSampler::toSlowCommand)
                        .toList(),
                medians(nowNanos));
    }

    /// Returns the loads of the last complete period as histograms. Also starts sampling, or keeps it running.
    public Samples readSamples(long nowNanos) {
        FinishedPeriod lastPeriod = advance(nowNanos);
        return new Samples(
                (int) Math.round(lastPeriod.seconds() * 1e3),
                lastPeriod.period().tallies(namespaces.current()));
    }

    private synchronized List<Activity.Median> medians(long nowNanos) {
        return latencies.medians(nowNanos);
    }

    /// Starts a new period if sampling had stopped or the current period is long enough. Returns the last complete
    /// period.
    private synchronized FinishedPeriod advance(long nowNanos) {
        boolean hasStopped = nowNanos - sampleUntilNanos >= 0;
        sampleUntilNanos = nowNanos + IDLE_TIMEOUT_NANOS;
        if (hasStopped || nowNanos - currentSinceNanos >= PERIOD_NANOS_MIN) {
            finished = hasStopped
                    ? new FinishedPeriod(new SamplePeriod(), 0)
                    : new FinishedPeriod(current, (nowNanos - currentSinceNanos) / NANOS_PER_SECOND);
            // Chooses the interval that would have given the target number of samples in the last period.
            interval = Math.clamp(finished.period().commands() / TARGET_SAMPLES, 1, INTERVAL_MAX);
            current = new SamplePeriod();
            currentSinceNanos = nowNanos;
        }
        return finished;
    }

    private static Activity.SlowCommand toSlowCommand(SlowLog.Entry entry) {
        return new Activity.SlowCommand(
                entry.wallMillis(),
                entry.arguments(),
                entry.clientName().isEmpty() ? entry.client() : entry.clientName() + " at " + entry.client(),
                Activity.Delay.of(entry.latency()),
                entry.latency().longest().orElse(null));
    }
}
