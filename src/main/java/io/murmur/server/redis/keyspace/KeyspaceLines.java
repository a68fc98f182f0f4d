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
/// to [#SAMPLE] keys. If the database has more keys, it extrapolates from the sample and caches the result for a
/// while. Keys are sorted by hash, so the first keys are a random sample.
///
/// Sampling stops after about 1 MiB, because values are read whole and clients send `INFO` whenever they connect.
public final class KeyspaceLines {

    private static final int SAMPLE = 64;
    private static final int READ_AT_ONCE = 8;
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
    private final AtomicReferenceArray<@Nullable SampleResult> last = new AtomicReferenceArray<>(Key.DATABASES);

    public KeyspaceLines(DataDependencies dependencies, ShownClusterCache cluster) {
        this.dependencies = dependencies;
        this.cluster = cluster;
    }

    /// Builds the lines on behalf of `call`.
    ///
    /// @param then receives the lines, or null if the keys could not be counted. As in Redis, the text is empty if
    ///     there are no keys
    public void find(Call call, Consumer<@Nullable String> then) {
        KeyCount.count(call, cluster.current(), true, outcome -> {
            if (outcome instanceof Outcome.Counted(var keys)) {
                addLines(call, keys, 0, "", then);
            } else {
                then.accept(null);
            }
        });
    }

    /// Appends the lines of database `first` and all later databases to `lines`, and passes the result to `then`.
    private void addLines(Call call, KeyCounts all, int first, String lines, Consumer<@Nullable String> then) {
        int database = first;
        StringBuilder known = new StringBuilder(lines);
        // Uses cached samples, and stops at the first database that needs a new sample.
        for (; database < cluster.databases(); database++) {
            long keys = all.in(database);
            SampleResult found = last.get(database);
            boolean isRecent = found != null && dependencies.expiryOptions().now() - found.atMillis() < CACHE_MILLIS;
            if (keys > 0 && found != null && isRecent) {
                known.append(found.lineOf(database, keys));
            } else if (keys > 0) {
                break;
            }
        }
        if (database == cluster.databases()) {
            then.accept(known.toString());
            return;
        }
        int sampled = database;
        new Sample(call, database, all.in(database), line -> {
                    if (line == null) {
                        then.accept(null);
                    } else {
                        addLines(call, all, sampled + 1, known + line, then);
                    }
                })
                .begin();
    }

    /// Reads the first keys of one database, and builds its line from their expiry times.
    private final class Sample implements KeyWalk.Visitor {

        private final Call call;
        private final int database;
        private final long keys;
        private final Consumer<@Nullable String> then;
        private final List<Key> chosen = new ArrayList<>();
        private int begun;
        private int waiting;
        private long bytes;
        private int sampleSize;
        private int expiring;
        private long millisLeft;

        Sample(Call call, int database, long keys, Consumer<@Nullable String> then) {
            this.call = call;
            this.database = database;
            this.keys = keys;
            this.then = then;
        }

        void begin() {
            new KeyWalk(call, cluster.current(), this, ScanCursor.START, database).proceed();
        }

        @Override
        public void take(List<Key> next) {
            chosen.addAll(next.subList(0, Math.min(next.size(), wanted())));
        }

        @Override
        public int wanted() {
            return SAMPLE - chosen.size();
        }

        @Override
        public void stopped() {
            if (chosen.isEmpty()) {
                then.accept(null);
            } else {
                readMore();
            }
        }

        private void readMore() {
            List<Key> next = chosen.subList(begun, Math.min(begun + READ_AT_ONCE, chosen.size()));
            begun += next.size();
            waiting = next.size();
            next.forEach(key -> call.submit(new ClientOperation.Get(key, 0), outcome -> add(key, outcome)));
        }

        @Override
        public void failed(Outcome outcome) {
            then.accept(null);
        }

        private void add(Key key, Outcome outcome) {
            // PLAIN stands for a key that does not exist or could not be read. Such a key is left out of the sample.
            long end = Lifetime.PLAIN;
            if (outcome instanceof Outcome.Read(var object)) {
                end = dependencies.expiryOf(key, object);
                bytes += object.weight();
            } else if (outcome instanceof Outcome.Described(var type, var expiresAt) && type != null) {
                end = expiresAt < 0 ? Expiry.NEVER : expiresAt;
            }
            sampleSize += end == Lifetime.PLAIN ? 0 : 1;
            if (end != Lifetime.PLAIN && end != Expiry.NEVER) {
                expiring++;
                millisLeft += Math.max(0, end - dependencies.expiryOptions().now());
            }
            waiting--;
            if (waiting > 0) {
                return;
            }
            call.keepOnly(0);
            if (begun < chosen.size() && bytes < SAMPLE_BYTES_MAX) {
                readMore();
            } else {
                SampleResult found = new SampleResult(
                        sampleSize,
                        expiring,
                        millisLeft / Math.max(1, expiring),
                        dependencies.expiryOptions().now());
                // A sample that covers the whole database is cheap to repeat, so it is not cached.
                last.set(database, keys > SAMPLE || bytes >= SAMPLE_BYTES_MAX ? found : null);
                then.accept(found.lineOf(database, keys));
            }
        }
    }
}
