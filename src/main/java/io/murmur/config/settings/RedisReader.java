package io.murmur.config.settings;

import io.murmur.bytes.MalformedBytes;
import io.murmur.config.ConfigReader;
import io.murmur.leaderless.replica.RepairLimit;
import io.murmur.machine.transfer.TransferLimits;
import io.murmur.messaging.pubsub.BrokerSettings;
import io.murmur.messaging.pubsub.EventClasses;
import io.murmur.server.redis.RedisServerSettings;
import io.murmur.server.redis.RedisServerSettings.ArgumentLimit;
import io.murmur.server.redis.RedisServerSettings.ValueLimit;
import io.murmur.server.redis.sentinel.SentinelSettings;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Reads `murmur.redis`. Constraints between the values are checked by [RedisServerSettings].
final class RedisReader {

    private static final long MIB = 1L << 20;
    private static final long KIB = 1L << 10;
    private static final long GIB = 1L << 30;
    private static final long TIB = 1L << 40;
    private static final long SECOND = 1_000;
    private static final long MINUTE = 60 * SECOND;
    private static final long DAY = 24 * 60 * MINUTE;

    private static final String VALUE_BYTES_KEY = "value-bytes-max";
    private static final String REQUEST_BYTES_KEY = "request-bytes-max";
    private static final String ARGUMENTS_KEY = "arguments-max";
    private static final String TOTAL_BYTES_KEY = "total-bytes-max";
    /// The number of values of the maximum size that the server must be able to hold at the same time.
    private static final int CONCURRENT_VALUES_MIN = 8;
    private static final long DEFAULT_REQUEST_BYTES = 20 * MIB;

    private RedisReader() {}

    /// Reads the settings of the Redis server. Returns null if they have problems.
    ///
    /// @param redis the settings below `murmur.redis`
    /// @param messageBytesMax the maximum size of a message between nodes. A message must have space for a value
    ///     and one sibling.
    /// @param heapBytes the maximum heap of the node
    static @Nullable RedisServerSettings read(
            ConfigReader redis, NodePlace place, long messageBytesMax, long heapBytes) {
        int problemsBefore = redis.problems().count();
        long totalBytesMax = redis.valueOf(TOTAL_BYTES_KEY) == null
                ? RedisServerSettings.defaultTotalBytesForHeap(heapBytes)
                : redis.size(TOTAL_BYTES_KEY, 64 * KIB, 4 * TIB);
        long commandTimeoutMillis = redis.millis("command-timeout", 1, 10 * MINUTE);
        long slowThresholdMillis = redis.millis("slow-threshold", 0, 10 * MINUTE);
        long stallTimeoutMillis = redis.millis("stall-timeout", 100, DAY);
        try {
            int keyBytesMax = (int) redis.size("key-bytes-max", 64, 64 * KIB);
            RedisServerSettings.Pipeline pipeline = pipeline(redis.at("pipeline"));
            long requestBytesMax = redis.valueOf(REQUEST_BYTES_KEY) == null
                    ? Math.min(DEFAULT_REQUEST_BYTES, pipeline.bytesHard())
                    : redis.size(REQUEST_BYTES_KEY, 128, GIB);
            // The largest value that the other limits allow: it must fit into a request with its key, twice into a
            // message between nodes, and several times into the server's total.
            long capacityBytes = Math.min(
                    Math.min(requestBytesMax - keyBytesMax, messageBytesMax / 2),
                    totalBytesMax / CONCURRENT_VALUES_MIN);
            int threads = redis.integer("threads", 1, 256);
            // Each thread for subscribers has its own limit of unread messages, which more cores must not multiply.
            int subscriberThreads = redis.isChosen("threads") ? threads : 1;
            RedisServerSettings settings = new RedisServerSettings(
                    place.bindHost(),
                    place.redisPort(),
                    place.singlePort(),
                    redis.choice("server-name", new TreeMap<>(Map.of("murmur", "murmur", "redis", "redis"))),
                    readSentinel(redis, place),
                    threads,
                    redis.integer("connections-max", 1, 1_000_000),
                    redis.integer("backlog", 1, 65_535),
                    keyBytesMax,
                    readValueLimit(redis, heapBytes, capacityBytes),
                    requestBytesMax,
                    redis.valueOf(ARGUMENTS_KEY) == null
                            ? ArgumentLimit.defaultForHeap(heapBytes)
                            : ArgumentLimit.of(redis.integer(ARGUMENTS_KEY, 16, 1 << 20)),
                    pipeline,
                    totalBytesMax,
                    commandTimeoutMillis,
                    stallTimeoutMillis,
                    slowThresholdMillis,
                    pubsub(redis.at("pubsub"), subscriberThreads),
                    redis.size("tracking-bytes-max", 64 * KIB, TIB));
            return redis.problems().count() == problemsBefore ? settings : null;
        } catch (IllegalArgumentException e) {
            // The values contradict each other. If a value was already rejected, the default that replaced it may be
            // the cause, so report nothing more.
            if (redis.problems().count() == problemsBefore) {
                redis.problems().add(String.valueOf(e.getMessage()));
            }
            return null;
        }
    }

    private static SentinelSettings readSentinel(ConfigReader redis, NodePlace place) {
        return new SentinelSettings(
                place.sentinelPort() == 0 ? null : place.sentinelPort(),
                readSentinelNames(redis),
                redis.choice("masters", new TreeMap<>(Map.of("all", false, "one", true))));
    }

    /// Reads the master names for Sentinel clients. A name must not contain spaces, because clients split Sentinel's
    /// announcements at spaces.
    private static List<String> readSentinelNames(ConfigReader redis) {
        String key = "sentinel-names";
        String allowed = "a list of names, each of 1 to 256 printable ASCII characters without spaces";
        List<String> names = redis.texts(key, allowed);
        if (!names.stream().allMatch(name -> name.matches("[!-~]{1,256}"))) {
            redis.reject(key, allowed);
        }
        return names.stream().distinct().toList();
    }

    /// Returns a warning if the limit of a value is higher than what can be sent to another node.
    static List<String> warningsOf(RedisServerSettings redis, TransferLimits transfer) {
        long repairableBytes =
                RepairLimit.forMessages(transfer.oversizedBytesMax()).bytesMax();
        if (redis.value().bytesMax() < repairableBytes) {
            return List.of();
        }
        return List.of("murmur.redis.value-bytes-max allows values that cannot be replicated, so passive namespaces"
                + " refuse them. Set it below " + repairableBytes / MIB
                + " MiB, or raise murmur.node.memory");
    }

    private static ValueLimit readValueLimit(ConfigReader redis, long heapBytes, long capacityBytes) {
        return redis.valueOf(VALUE_BYTES_KEY) == null
                ? ValueLimit.defaultForHeap(heapBytes, capacityBytes)
                : new ValueLimit((int) redis.size(VALUE_BYTES_KEY, 64, 512 * MIB), true);
    }

    private static RedisServerSettings.Pipeline pipeline(ConfigReader pipeline) {
        return new RedisServerSettings.Pipeline(
                pipeline.integer("unanswered-max", 1, 1 << 20),
                pipeline.integer("operations-in-flight-max", 1, 1 << 16),
                pipeline.size("bytes-soft", 64 * KIB, TIB),
                pipeline.size("bytes-hard", 64 * KIB, TIB),
                (int) pipeline.size("output-low-bytes", KIB, GIB),
                (int) pipeline.size("output-high-bytes", KIB, GIB));
    }

    private static BrokerSettings pubsub(ConfigReader pubsub, int threads) {
        EventClasses events = EventClasses.NONE;
        String key = "notify-keyspace-events";
        String allowed = "any of the letters KEAg$lshzxetdmn";
        try {
            events = EventClasses.parse(pubsub.textOrEmpty(key, allowed));
        } catch (MalformedBytes _) {
            pubsub.reject(key, allowed);
        }
        return new BrokerSettings(
                events,
                threads,
                pubsub.size("unread-bytes-max", 4 * MIB, TIB),
                pubsub.size("subscription-bytes-max", 64 * KIB, TIB));
    }
}
