package io.murmur.server.redis;

import io.murmur.pubsub.BrokerSettings;
import io.murmur.resp.RequestLimits;
import io.murmur.server.redis.connection.ConnectionLimits;
import java.util.List;

/// Settings of the Redis server, `murmur.redis` in the configuration.
///
/// @param bindHost address to listen on
/// @param port 0 for any free one
/// @param single the port on which the node presents itself as a single server
/// @param sentinelNames the names that `SENTINEL MASTERS` lists
/// @param threads number of event loops, among which connections are distributed
/// @param connectionsMax maximum number of connections
/// @param backlog connections that the kernel queues until they are accepted
/// @param keyBytesMax maximum length of a key
/// @param value maximum length of a value or any other argument
/// @param requestBytesMax maximum length of all arguments of a command
/// @param arguments maximum number of arguments of a command
/// @param pipeline limits of one connection
/// @param totalBytesMax maximum memory of requests and replies of all connections
/// @param commandTimeoutMillis timeout of an operation
/// @param stallMillis how long a client may leave replies unread
/// @param slowMillis commands that take longer are recorded in the slow log; 0 for all
/// @param pubsub publish and subscribe
/// @param trackingBytesMax memory of the keys that tracking clients have read
public record RedisServerSettings(
        String bindHost,
        int port,
        SinglePort single,
        List<String> sentinelNames,
        int threads,
        int connectionsMax,
        int backlog,
        int keyBytesMax,
        ValueLimit value,
        long requestBytesMax,
        ArgumentLimit arguments,
        Pipeline pipeline,
        long totalBytesMax,
        long commandTimeoutMillis,
        long stallMillis,
        long slowMillis,
        BrokerSettings pubsub,
        long trackingBytesMax) {

    /// The port for clients that do not support Redis Cluster.
    ///
    /// @param number 0 for any free one
    /// @param isRequired whether the server must not start without it
    public record SinglePort(int number, boolean isRequired) {

        /// Any free one.
        public static final SinglePort ANY = new SinglePort(0, true);

        public SinglePort {
            require(number, 0, 65_535, "single port");
        }
    }

    /// How long a value may be.
    ///
    /// @param isChosen whether somebody has set it; if not, the limit of the first release holds until all members
    ///     take larger ones
    public record ValueLimit(int bytesMax, boolean isChosen) {

        private static final int BYTES_USUALLY = 16 << 20;
        /// What the JVM tells of a heap of 192 MiB is less, since a part of it is never in use.
        private static final int HEAP_PER_BYTE = 45;

        /// For whom nobody has set one: what a heap has room for, in whole MiB.
        ///
        /// @param roomBytes what else it must fit
        public static ValueLimit inHeapOf(long heapBytes, long roomBytes) {
            long bytes = Math.min(Math.min(heapBytes / HEAP_PER_BYTE, roomBytes), BYTES_USUALLY);
            return new ValueLimit((int) Math.max(bytes >> 20, 1) << 20, false);
        }
    }

    public int valueBytesMax() {
        return value.bytesMax();
    }

    /// How many arguments a command may have, including its name.
    ///
    /// @param ofRaft for commands on keys of `raft` namespaces
    /// @param ofOthers for all other commands; at most `ofRaft`
    public record ArgumentLimit(int ofRaft, int ofOthers) {
        private static final int MOST = 1 << 20;

        /// A leaderless command makes one operation for each key. Many more could not finish within its timeout.
        private static final int OF_OTHERS = 1 << 16;

        /// The leader needs a few hundred bytes for each key or element that a command changes.
        private static final int HEAP_PER_ARGUMENT = 720;

        public ArgumentLimit {
            require(ofRaft, 16, MOST, "arguments-max");
            require(ofOthers, 16, ofRaft, "arguments-max");
        }

        /// One limit for all commands.
        public static ArgumentLimit of(int arguments) {
            return new ArgumentLimit(arguments, arguments);
        }

        /// The default for a heap that may grow to this size.
        public static ArgumentLimit inHeapOf(long heapBytes) {
            long arguments = heapBytes / HEAP_PER_ARGUMENT / OF_OTHERS * OF_OTHERS;
            return new ArgumentLimit(Math.clamp(arguments, OF_OTHERS, MOST), OF_OTHERS);
        }
    }

    /// What requests and replies may take of a heap if nobody has said it: a third, and 64 MiB at least.
    public static long totalBytesInHeapOf(long heapBytes) {
        return Math.max(64L << 20, heapBytes / 3);
    }

    /// Limits of one connection.
    ///
    /// @param unansweredMax number of unanswered commands at which reading pauses
    /// @param operationsInFlightMax maximum number of running operations
    /// @param bytesSoft memory of requests and replies at which reading pauses
    /// @param bytesHard maximum memory of the outcomes of one command, and of all requests and replies unless
    ///     `totalBytesMax` leaves room for more; beyond it, reads fail
    /// @param outputLowBytes size of unsent replies at which a paused connection continues
    /// @param outputHighBytes size of unsent replies at which it pauses
    public record Pipeline(
            int unansweredMax,
            int operationsInFlightMax,
            long bytesSoft,
            long bytesHard,
            int outputLowBytes,
            int outputHighBytes) {

        public static final Pipeline DEFAULT = new Pipeline(1024, 256, 8L << 20, 64L << 20, 256 * 1024, 1024 * 1024);

        public Pipeline {
            require(unansweredMax, 1, 1 << 20, "pipeline.unanswered-max");
            require(operationsInFlightMax, 1, 1 << 16, "pipeline.operations-in-flight-max");
            require(bytesSoft, 64 * 1024, 1L << 40, "pipeline.bytes-soft");
            require(bytesHard, bytesSoft, 1L << 40, "pipeline.bytes-hard");
            require(outputLowBytes, 1024, 1 << 30, "pipeline.output-low-bytes");
            require(outputHighBytes, outputLowBytes, 1 << 30, "pipeline.output-high-bytes");
        }
    }

    private static final int INLINE_BYTES_MAX = 64 * 1024;

    public RedisServerSettings {
        sentinelNames = List.copyOf(sentinelNames);
        require(port, 0, 65_535, "port");
        require(threads, 1, 256, "threads");
        require(connectionsMax, 1, 1_000_000, "connections-max");
        require(backlog, 1, 65_535, "backlog");
        require(keyBytesMax, 64, 64 * 1024, "key-bytes-max");
        require(value.bytesMax(), keyBytesMax, 512 << 20, "value-bytes-max");
        require(requestBytesMax, value.bytesMax() + (long) keyBytesMax, 1 << 30, "request-bytes-max");
        require(pipeline.bytesHard(), requestBytesMax, 1L << 40, "pipeline.bytes-hard");
        require(totalBytesMax, pipeline.bytesHard(), 1L << 42, "total-bytes-max");
        require(commandTimeoutMillis, 1, 600_000, "command-timeout");
        require(stallMillis, 100, 86_400_000, "stall-timeout");
        require(slowMillis, 0, 600_000, "slow-threshold");
    }

    /// The defaults of the reference configuration, on any free port of the loopback address.
    public static RedisServerSettings loopback() {
        return new RedisServerSettings(
                "127.0.0.1",
                0,
                SinglePort.ANY,
                List.of("mymaster"),
                1,
                10_000,
                1024,
                4096,
                ValueLimit.inHeapOf(Runtime.getRuntime().maxMemory(), 16L << 20),
                20L << 20,
                ArgumentLimit.inHeapOf(Runtime.getRuntime().maxMemory()),
                Pipeline.DEFAULT,
                totalBytesInHeapOf(Runtime.getRuntime().maxMemory()),
                5_000,
                30_000,
                100,
                BrokerSettings.DEFAULT,
                32L << 20);
    }

    /// The same settings with another maximum number of connections.
    public RedisServerSettings withConnectionsMax(int connections) {
        return new RedisServerSettings(
                bindHost,
                port,
                single,
                sentinelNames,
                threads,
                connections,
                backlog,
                keyBytesMax,
                value,
                requestBytesMax,
                arguments,
                pipeline,
                totalBytesMax,
                commandTimeoutMillis,
                stallMillis,
                slowMillis,
                pubsub,
                trackingBytesMax);
    }

    ConnectionLimits connectionLimits() {
        return new ConnectionLimits(
                new RequestLimits(requestBytesMax, value.bytesMax(), arguments.ofRaft(), INLINE_BYTES_MAX),
                pipeline.unansweredMax(),
                pipeline.operationsInFlightMax(),
                pipeline.bytesSoft(),
                pipeline.bytesHard(),
                stallMillis,
                commandTimeoutMillis);
    }

    private static void require(long value, long min, long max, String name) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(
                    "murmur.redis." + name + " is " + value + "; it must be from " + min + " to " + max);
        }
    }
}
