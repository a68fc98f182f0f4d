package io.murmur.server.redis.keyspace;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.replica.message.KeyCounts;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.machine.Key;
import io.murmur.server.redis.cluster.ShownClusterCache;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.leaderless.data.DataDependencies;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Builds the lines of `INFO keyspace`. Each database that has keys gets one line, with the number of keys, the
/// number of keys that expire, and their average time to live.
///
/// Replicas do not count the keys that expire, but Redis tools need that number. So this class reads a sample of up
/// to [#SAMPLE_KEYS_MAX] keys. If the database has more keys, it extrapolates from the sample and caches the result
/// for a while. Keys are sorted by hash, so the first keys are a random sample.
///
/// Sampling stops after about 1 MiB, because values are read whole and clients send `INFO` whenever they connect.
public final class KeyspaceLines {

    private static final int SAMPLE_KEYS_MAX = 64;
    private static final int CONCURRENT_READS_MAX = 8;
    private static final long SAMPLE_BYTES_MAX = 1 << 20;
    private static final long CACHE_MILLIS = 10_000;

    /// The result of one sample.
    ///
    /// @param sampleSize the number of keys in the sample
    /// @param expiring the number of sampled keys that expire
    /// @param averageMillis the average time until those keys expire
    /// @param atMillis the time at which the sample was taken
    private record SampleResult(int sampleSize, int expiring, long averageMillis, long atMillis) {

        String lineOf(int database, long keys) {
            long expires = sampleSize == 0 ? 0 : Math.round((double) keys * expiring / sampleSize);
            return "db" + database + ":keys=" + keys + ",expires=" + expires + ",avg_ttl=" + averageMillis + "\r\n";
        }
    }

    private final DataDependencies dependencies;
    private final ShownClusterCache cluster;
    /// The cached sample of each database, indexed by its number.
    private final AtomicReferenceArray<@Nullable SampleResult> cachedSamples =
            new AtomicReferenceArray<>(Key.DATABASES);

    public KeyspaceLines(DataDependencies dependencies, ShownClusterCache cluster) {
        this.dependencies = dependencies;
        this.cluster = cluster;
    }

    /// Builds the lines on behalf of `call`.
    ///
    /// @param onDone receives the lines, or null if the keys could not be counted. As in Redis, the text is empty
    ///     if there are no keys
    public void build(Call call, Consumer<@Nullable String> onDone) {
        KeyCount.count(call, cluster.current(), true, outcome -> {
            if (outcome instanceof Outcome.Counted(var keys)) {
                addLines(call, keys, 0, "", onDone);
            } else {
                onDone.accept(null);
            }
        });
    }

    /// Appends the lines of database `firstDatabase` and all later databases to `lines`, and passes the result to
    /// `onDone`.
    private void addLines(
            Call call, KeyCounts counts, int firstDatabase, String lines, Consumer<@Nullable String> onDone) {
        int database = firstDatabase;
        StringBuilder text = new StringBuilder(lines);
        // Uses cached samples, and stops at the first database that needs a new sample.
        for (; database < cluster.databases(); database++) {
            long keys = counts.in(database);
            SampleResult sample = cachedSamples.get(database);
            boolean isRecent = sample != null && dependencies.expiryOptions().now() - sample.atMillis() < CACHE_MILLIS;
            if (keys > 0 && sample != null && isRecent) {
                text.append(sample.lineOf(database, keys));
            } else if (keys > 0) {
                break;
            }
        }
        if (database == cluster.databases()) {
            onDone.accept(text.toString());
            return;
        }
        int sampledDatabase = database;
        new Sample(call, database, counts.in(database), line -> {
                    if (line == null) {
                        onDone.accept(null);
                    } else {
                        addLines(call, counts, sampledDatabase + 1, text + line, onDone);
                    }
                })
                .begin();
    }

    /// Reads the first keys of one database, and builds its line from their expiry times.
    private final class Sample implements KeyWalk.Visitor {

        private final Call call;
        private final int database;
        private final long keys;
        private final Consumer<@Nullable String> onDone;
        private final List<Key> sampledKeys = new ArrayList<>();
        private int startedReads;
        private int pendingReads;
        private long bytes;
        private int sampleSize;
        private int expiring;
        private long totalTtlMillis;

        Sample(Call call, int database, long keys, Consumer<@Nullable String> onDone) {
            this.call = call;
            this.database = database;
            this.keys = keys;
            this.onDone = onDone;
        }

        void begin() {
            new KeyWalk(call, cluster.current(), this, ScanCursor.START, database).proceed();
        }

        @Override
        public void onKeys(List<Key> batch) {
            sampledKeys.addAll(batch.subList(0, Math.min(batch.size(), keysWanted())));
        }

        @Override
        public int keysWanted() {
            return SAMPLE_KEYS_MAX - sampledKeys.size();
        }

        @Override
        public void onStopped() {
            if (sampledKeys.isEmpty()) {
                // All keys that were counted have expired or are deleted, so the database has no line.
                onDone.accept("");
            } else {
                readMore();
            }
        }

        private void readMore() {
            List<Key> batch = sampledKeys.subList(
                    startedReads, Math.min(startedReads + CONCURRENT_READS_MAX, sampledKeys.size()));
            startedReads += batch.size();
            pendingReads = batch.size();
            batch.forEach(key -> call.submit(new ClientOperation.Get(key, 0), outcome -> onRead(key, outcome)));
        }

        @Override
        public void onFailure(Outcome outcome) {
            onDone.accept(null);
        }

        private void onRead(Key key, Outcome outcome) {
            // PLAIN stands for a key that does not exist or could not be read. Such a key is left out of the sample.
            long expiryMillis = Lifetime.PLAIN;
            if (outcome instanceof Outcome.Read(var object)) {
                expiryMillis = dependencies.expiryOf(key, object);
                bytes += object.memoryBytes();
            } else if (outcome instanceof Outcome.Described(var type, var expiresAt) && type != null) {
                expiryMillis = expiresAt < 0 ? Expiry.NEVER : expiresAt;
            }
            sampleSize += expiryMillis == Lifetime.PLAIN ? 0 : 1;
            if (expiryMillis != Lifetime.PLAIN && expiryMillis != Expiry.NEVER) {
                expiring++;
                totalTtlMillis +=
                        Math.max(0, expiryMillis - dependencies.expiryOptions().now());
            }
            pendingReads--;
            if (pendingReads > 0) {
                return;
            }
            call.setRetainedBytes(0);
            if (startedReads < sampledKeys.size() && bytes < SAMPLE_BYTES_MAX) {
                readMore();
            } else {
                SampleResult sample = new SampleResult(
                        sampleSize,
                        expiring,
                        totalTtlMillis / Math.max(1, expiring),
                        dependencies.expiryOptions().now());
                // A sample that covers the whole database is cheap to repeat, so it is not cached.
                cachedSamples.set(database, keys > SAMPLE_KEYS_MAX || bytes >= SAMPLE_BYTES_MAX ? sample : null);
                onDone.accept(sample.lineOf(database, keys));
            }
        }
    }
}
