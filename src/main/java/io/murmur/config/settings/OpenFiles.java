package io.murmur.config.settings;

import io.murmur.storage.rows.RocksRows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Divides the file descriptors that the process may open (`ulimit -n`) among their uses. This keeps clients from
/// using up the descriptors that the node itself needs. If the database cannot open its next file, the node stops.
///
/// @param redisConnections the limit for Redis clients
/// @param httpConnections the limit for HTTP clients, which read health, status and metrics
/// @param tables the limit for open files of each of the two databases
/// @param channels the limit for Pekko's connections, which are the HTTP connections and those to other nodes
public record OpenFiles(int redisConnections, int httpConnections, int tables, int channels) {

    /// The minimum number of free descriptors that a node needs.
    public static final int FREE_MIN = 200;

    private static final long UNLIMITED = Long.MAX_VALUE;

    private static final Path LIMITS_FILE = Path.of("/proc/self/limits");
    private static final Path DESCRIPTORS_DIRECTORY = Path.of("/proc/self/fd");
    private static final String LIMIT_LINE_PREFIX = "Max open files";

    /// The descriptors reserved for the database's logs with their segments, its manifest and its lock, for the
    /// selectors of links and of Pekko, and for files that the JVM opens later.
    private static final int RESERVED_PERMANENT = 84;
    /// The descriptors of the selector of one thread that serves clients.
    private static final int PER_THREAD = 2;
    /// The descriptors reserved for short use: output files of compactions, connections that are being refused, and
    /// directory listings.
    private static final int RESERVED_TEMPORARY = 32;
    /// The descriptors reserved for the links and Pekko streams to one node, in both directions. This is twice the
    /// number needed, because old connections may still be open while new ones are established.
    private static final int PER_NODE = 12;

    private static final int TABLES_MAX = 512;
    /// The lowest limit for open files that RocksDB supports.
    private static final int TABLES_MIN = 20;

    /// The number of descriptors that a process may open.
    ///
    /// @param limit the limit, including descriptors that are already open. It is the maximum `long` if the system
    ///     does not report a limit. Linux reports one.
    /// @param open the number of descriptors that were open before the node started, mostly for jars
    public record Allowance(long limit, int open) {

        /// Returns the allowance of this process.
        public static Allowance ofThisProcess() {
            try {
                return Files.isReadable(LIMITS_FILE)
                        ? new Allowance(parseLimit(Files.readAllLines(LIMITS_FILE)), countOpen())
                        : new Allowance(UNLIMITED, 0);
            } catch (IOException unreadable) {
                return new Allowance(UNLIMITED, 0);
            }
        }

        private static int countOpen() throws IOException {
            try (Stream<Path> open = Files.list(DESCRIPTORS_DIRECTORY)) {
                return (int) open.count();
            }
        }

        /// Returns how many more descriptors the process may open.
        public long free() {
            return limit - open;
        }
    }

    /// Divides the free descriptors.
    ///
    /// @param nodes the number of nodes in the cluster
    /// @param threads the number of threads that serve Redis clients, including those for subscribers
    /// @param redisMax the configured limit for Redis clients
    /// @param httpMax the configured limit for HTTP clients
    public static OpenFiles of(long free, int nodes, int threads, int redisMax, int httpMax) {
        int nodeConnections = nodes * PER_NODE;
        long available = Math.max(0, free - reserved(nodes, threads));
        // The databases get a quarter, HTTP an eighth, and Redis clients the rest, each within its bounds.
        int tables = Math.clamp(available / 4, 2 * TABLES_MIN, TABLES_MAX);
        int http = Math.clamp(available / 8, 1, httpMax);
        int redis = Math.clamp(available - tables - http, 1, redisMax);
        // The two databases share their part, and whatever the clients cannot use.
        int eachDatabase = Math.clamp((available - http - redis) / 2, TABLES_MIN, RocksRows.OPEN_TABLES_MAX);
        return new OpenFiles(redis, http, eachDatabase, http + nodeConnections + RESERVED_TEMPORARY);
    }

    /// Returns how many free descriptors all configured limits need together.
    public static long descriptorsNeeded(int nodes, int threads, int redisMax, int httpMax) {
        // HTTP gets an eighth of the descriptors, so its full limit needs eight times as many.
        return Math.max(8L * httpMax, (long) TABLES_MAX + httpMax + redisMax) + reserved(nodes, threads);
    }

    private static long reserved(int nodes, int threads) {
        return RESERVED_PERMANENT + RESERVED_TEMPORARY + (long) nodes * PER_NODE + (long) threads * PER_THREAD;
    }

    static long parseLimit(List<String> lines) {
        for (String line : lines) {
            if (line.startsWith(LIMIT_LINE_PREFIX)) {
                // The line has the form "Max open files  1024  4096  files". The first number is the soft limit.
                String softLimit =
                        line.substring(LIMIT_LINE_PREFIX.length()).strip().split("\\s+", 2)[0];
                return softLimit.equals("unlimited") ? UNLIMITED : Long.parseLong(softLimit);
            }
        }
        return UNLIMITED;
    }
}
