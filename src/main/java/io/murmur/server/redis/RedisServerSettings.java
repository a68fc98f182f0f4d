package io.murmur.server.redis;

import io.murmur.messaging.pubsub.BrokerSettings;
import io.murmur.resp.RequestLimits;
import io.murmur.server.redis.connection.ConnectionLimits;
import io.murmur.server.redis.sentinel.SentinelSettings;

/// The settings of the Redis server, from `murmur.redis` in the configuration.
///
/// @param bindHost the address to listen on
/// @param port the cluster port, or 0 for any free port
/// @param single the plain port, on which the node presents itself as a single Redis server
/// @param serverName the name of the server in the reply to `HELLO`
/// @param sentinel the settings for clients that look for a master
/// @param threads the number of event loops that serve connections
/// @param connectionsMax the maximum number of connections
/// @param backlog the number of connections that the kernel queues until they are accepted
/// @param keyBytesMax the maximum length of a key
/// @param value the maximum length of a value or any other argument
/// @param requestBytesMax the maximum total length of the arguments of a command
/// @param arguments the maximum number of arguments of a command
/// @param pipeline the limits of one connection
/// @param totalBytesMax the maximum memory for the requests and replies of all connections
/// @param commandTimeoutMillis the timeout of an operation
/// @param stallMillis how long a client may leave replies unread before it is disconnected
/// @param slowMillis commands that take longer than this are recorded in the slow log; 0 records all commands
/// @param pubsub the settings of publish and subscribe
/// @param trackingBytesMax the maximum memory for remembering the keys that tracking clients have read
public record RedisServerSettings(
        String bindHost,
        int port,
        SinglePort single,
        String serverName,
        SentinelSettings sentinel,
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

    /// The plain port, for clients that do not support Redis Cluster.
    ///
    /// @param number the port number, or 0 for any free port
    /// @param isRequired whether startup fails if the port cannot be bound
    public record SinglePort(int number, boolean isRequired) {

        /// Any free port.
        public static final SinglePort ANY = new SinglePort(0, true);

        public SinglePort {
            requireInRange(number, 0, 65_535, "single port");
        }
    }

    /// The maximum length of a value.
    ///
    /// @param isConfigured whether the operator has configured the limit. If not, the smaller limit of the first
    ///     release applies until all members accept larger values
    public record ValueLimit(int bytesMax, boolean isConfigured) {

        private static final int DEFAULT_BYTES_MAX = 16 << 20;
        /// The default limit is the heap size divided by this number. It is 45 instead of 48, because the JVM
        /// reports slightly less than the configured heap size. A heap of 192 MiB thus still allows values of 4
        /// MiB.
        private static final int HEAP_BYTES_PER_VALUE_BYTE = 45;

        /// Returns the default limit for a heap size, rounded down to whole MiB.
        ///
        /// @param upperBoundBytes a further upper bound that other limits impose
        public static ValueLimit defaultForHeap(long heapBytes, long upperBoundBytes) {
            long bytes = Math.min(Math.min(heapBytes / HEAP_BYTES_PER_VALUE_BYTE, upperBoundBytes), DEFAULT_BYTES_MAX);
            return new ValueLimit((int) Math.max(bytes >> 20, 1) << 20, false);
        }
    }

    public int valueBytesMax() {
        return value.bytesMax();
    }

    /// The maximum number of arguments of a command, including its name.
    ///
    /// @param consensusMax the limit for commands on keys of `raft` and `paxos` namespaces
    /// @param othersMax the limit for all other commands; at most `consensusMax`
    public record ArgumentLimit(int consensusMax, int othersMax) {
        private static final int UPPER_BOUND = 1 << 20;

        /// The default for `othersMax`. A leaderless command needs one operation for each key, and many more
        /// operations could not finish within the command's timeout.
        private static final int DEFAULT_OTHERS_MAX = 1 << 16;

        /// The bytes of heap that the default limit allows for each argument. The leader needs a few hundred bytes
        /// for each key or element that a command changes.
        private static final int HEAP_BYTES_PER_ARGUMENT = 720;

        public ArgumentLimit {
            requireInRange(consensusMax, 16, UPPER_BOUND, "arguments-max");
            requireInRange(othersMax, 16, consensusMax, "arguments-max");
        }

        /// Returns a limit that is the same for all commands.
        public static ArgumentLimit of(int arguments) {
            return new ArgumentLimit(arguments, arguments);
        }

        /// Returns the default limit for a maximum heap size.
        public static ArgumentLimit defaultForHeap(long heapBytes) {
            // Rounds down to a multiple of 65,536.
            long arguments = heapBytes / HEAP_BYTES_PER_ARGUMENT / DEFAULT_OTHERS_MAX * DEFAULT_OTHERS_MAX;
            return new ArgumentLimit(Math.clamp(arguments, DEFAULT_OTHERS_MAX, UPPER_BOUND), DEFAULT_OTHERS_MAX);
        }
    }

    /// The heap from which defaults follow. It is read once, because a collector can change it.
    public static final long OWN_HEAP_BYTES = Runtime.getRuntime().maxMemory();

    /// Returns the default for `totalBytesMax`: a third of the heap, but at least 64 MiB.
    public static long defaultTotalBytesForHeap(long heapBytes) {
        return Math.max(64L << 20, heapBytes / 3);
    }

    /// The limits of one connection.
    ///
    /// @param unansweredMax the number of commands without a reply at which the connection stops reading
    /// @param operationsInFlightMax the maximum number of operations in flight
    /// @param bytesSoft the memory of requests and replies at which the connection stops reading
    /// @param bytesHard the maximum memory for the results of one command. It also limits all requests and replies
    ///     of the connection, unless `totalBytesMax` has capacity for more. Reads beyond the limit fail
    /// @param outputLowBytes the size of unsent replies at which a paused connection resumes
    /// @param outputHighBytes the size of unsent replies at which the connection pauses
    public record Pipeline(
            int unansweredMax,
            int operationsInFlightMax,
            long bytesSoft,
            long bytesHard,
            int outputLowBytes,
            int outputHighBytes) {

        public static final Pipeline DEFAULT = new Pipeline(1024, 256, 8L << 20, 64L << 20, 256 * 1024, 1024 * 1024);

        public Pipeline {
            requireInRange(unansweredMax, 1, 1 << 20, "pipeline.unanswered-max");
            requireInRange(operationsInFlightMax, 1, 1 << 16, "pipeline.operations-in-flight-max");
            requireInRange(bytesSoft, 64 * 1024, 1L << 40, "pipeline.bytes-soft");
            requireInRange(bytesHard, bytesSoft, 1L << 40, "pipeline.bytes-hard");
            requireInRange(outputLowBytes, 1024, 1 << 30, "pipeline.output-low-bytes");
            requireInRange(outputHighBytes, outputLowBytes, 1 << 30, "pipeline.output-high-bytes");
        }
    }

    private static final int INLINE_BYTES_MAX = 64 * 1024;

    public RedisServerSettings {
        requireInRange(port, 0, 65_535, "port");
        requireInRange(threads, 1, 256, "threads");
        requireInRange(connectionsMax, 1, 1_000_000, "connections-max");
        requireInRange(backlog, 1, 65_535, "backlog");
        requireInRange(keyBytesMax, 64, 64 * 1024, "key-bytes-max");
        requireInRange(value.bytesMax(), keyBytesMax, 512 << 20, "value-bytes-max");
        requireInRange(requestBytesMax, value.bytesMax() + (long) keyBytesMax, 1 << 30, "request-bytes-max");
        requireInRange(pipeline.bytesHard(), requestBytesMax, 1L << 40, "pipeline.bytes-hard");
        requireInRange(totalBytesMax, pipeline.bytesHard(), 1L << 42, "total-bytes-max");
        requireInRange(commandTimeoutMillis, 1, 600_000, "command-timeout");
        requireInRange(stallMillis, 100, 86_400_000, "stall-timeout");
        requireInRange(slowMillis, 0, 600_000, "slow-threshold");
    }

    /// Returns the defaults of `reference.conf`, with free ports on the loopback address.
    public static RedisServerSettings loopback() {
        return new RedisServerSettings(
                "127.0.0.1",
                0,
                SinglePort.ANY,
                "murmur",
                SentinelSettings.DEFAULT,
                1,
                10_000,
                1024,
                4096,
                ValueLimit.defaultForHeap(OWN_HEAP_BYTES, 16L << 20),
                20L << 20,
                ArgumentLimit.defaultForHeap(OWN_HEAP_BYTES),
                Pipeline.DEFAULT,
                defaultTotalBytesForHeap(OWN_HEAP_BYTES),
                5_000,
                30_000,
                100,
                BrokerSettings.DEFAULT,
                32L << 20);
    }

    /// Returns a copy with another maximum number of connections.
    public RedisServerSettings withConnectionsMax(int connections) {
        return with(sentinel, connections);
    }

    /// Returns a copy with other settings for clients that look for a master.
    public RedisServerSettings withSentinel(SentinelSettings other) {
        return with(other, connectionsMax);
    }

    private RedisServerSettings with(SentinelSettings otherSentinel, int connections) {
        return new RedisServerSettings(
                bindHost,
                port,
                single,
                serverName,
                otherSentinel,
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
                new RequestLimits(requestBytesMax, value.bytesMax(), arguments.consensusMax(), INLINE_BYTES_MAX),
                pipeline.unansweredMax(),
                pipeline.operationsInFlightMax(),
                pipeline.bytesSoft(),
                pipeline.bytesHard(),
                stallMillis,
                commandTimeoutMillis);
    }

    private static void requireInRange(long value, long min, long max, String name) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(
                    "murmur.redis." + name + " is " + value + "; it must be from " + min + " to " + max);
        }
    }
}
