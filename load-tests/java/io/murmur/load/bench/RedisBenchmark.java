package io.murmur.load.bench;

import io.murmur.load.codec.KeySpace;
import io.murmur.load.generator.RoundListener;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// Runs `redis-benchmark` with pipelines against one store.
///
/// That program sends a number of requests and has no time limit. Each run is therefore sized from the rate of
/// the previous run of the same test.
///
/// The program's built-in tests write the same value each time, and a store may skip such a write. This class passes
/// its own commands instead. The program replaces each `__rand_int__` in them with its own random number of twelve
/// digits, anew for every request. A value begins and ends with such a number.
final class RedisBenchmark {

    static final String PROGRAM = "redis-benchmark";

    private static final String RANDOM = "__rand_int__";

    /// The size of the two random numbers in a value.
    static final int VALUE_BYTES_MIN = 2 * RANDOM.length();

    private static final int CONNECTIONS = 50;
    private static final int DEPTH = 16;
    private static final long REQUESTS_MIN = CONNECTIONS * DEPTH;
    private static final double FIRST_PER_SECOND = 5_000;
    private static final int TIMEOUT_SECONDS = 120;
    private static final int CSV_COLUMNS = 8;

    /// Finds the node that gets the load.
    interface Server {
        InetSocketAddress address() throws IOException;
    }

    private final Server server;
    private final KeySpace space;
    private final Path output;
    private final Map<Workload, Double> rates = new HashMap<>();
    private final Map<Workload, Long> acknowledged = new HashMap<>();

    /// @param output a file for the output of the last run
    RedisBenchmark(Server server, KeySpace space, Path output) {
        this.server = server;
        this.space = space;
        this.output = output;
    }

    /// Returns the options of `redis-benchmark` that define the load.
    static String options(KeySpace space) {
        return "-c " + CONNECTIONS + " -P " + DEPTH + " -r " + space.keys();
    }

    /// Returns the command of a test.
    static String command(Workload test, int valueBytes) {
        String value = new Random(1)
                .ints(valueBytes - VALUE_BYTES_MIN, 'a', 'z' + 1)
                .mapToObj(Character::toString)
                .collect(Collectors.joining("", RANDOM, RANDOM));
        return switch (test) {
            case SET -> "SET key:" + RANDOM + " " + value;
            case GET -> "GET key:" + RANDOM;
            case INCR -> "INCR counter:" + RANDOM;
            case LPUSH -> "LPUSH mylist " + value;
            case HSET -> "HSET myhash element:" + RANDOM + " " + value;
            case ZADD -> "ZADD myzset " + RANDOM + " element:" + RANDOM;
            case LOAD_HASH,
                    LOAD_ZSET,
                    RAFT_WRITES,
                    RAFT_READS,
                    ACTIVE_WRITES,
                    ACTIVE_SET,
                    ACTIVE_SET_EX,
                    ACTIVE_ONE_CONNECTION,
                    ACTIVE_INCR,
                    ACTIVE_NEW_KEYS,
                    ACTIVE_GET,
                    ACTIVE_PIPELINE,
                    ACTIVE_HOT_KEY,
                    ACTIVE_HGET,
                    ACTIVE_HSET,
                    LARGE_READS -> throw new IllegalArgumentException(test + " does not use " + PROGRAM);
        };
    }

    /// Returns the number of requests for a run of about `seconds`, rounded to whole pipelines on all connections.
    static long requests(double perSecond, double seconds) {
        return Math.max(1, Math.round(perSecond * seconds / REQUESTS_MIN)) * REQUESTS_MIN;
    }

    /// Returns the total number of requests in all successful runs of a test.
    long acknowledged(Workload test) {
        return acknowledged.getOrDefault(test, 0L);
    }

    PipelineRun run(Workload test, double seconds, RoundListener watch) throws IOException, InterruptedException {
        long requests = requests(rates.getOrDefault(test, FIRST_PER_SECOND), seconds);
        InetSocketAddress address = server.address();
        String command = PROGRAM + " -h " + address.getAddress().getHostAddress() + " -p " + address.getPort() + " "
                + options(space) + " -n " + requests + " --csv " + command(test, space.valueBytes());
        watch.started();
        Process process = new ProcessBuilder(command.split(" ", -1))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        boolean ended;
        try {
            ended = process.waitFor(TIMEOUT_SECONDS + (long) seconds, TimeUnit.SECONDS);
        } finally {
            process.destroyForcibly();
        }
        watch.ended();
        PipelineRun run = ended
                ? parse(test, requests, process.exitValue(), Files.readString(output))
                : PipelineRun.failed(PROGRAM + " did not end in time");
        if (run.error().isEmpty()) {
            rates.put(test, run.perSecond());
            acknowledged.merge(test, requests, Long::sum);
        }
        return run;
    }

    /// Reads the output of `--csv`: command, rate, and the mean, lowest, p50, p95, p99 and highest latency.
    static PipelineRun parse(Workload test, long requests, int exit, String output) {
        List<String> lines = output.lines().toList();
        Optional<String> error =
                lines.stream().filter(line -> line.startsWith("Error")).findFirst();
        if (error.isPresent() || exit != 0) {
            return PipelineRun.failed(error.orElse(PROGRAM + " ended with " + exit + ": " + output.strip()));
        }
        return lines.stream()
                .map(line -> line.replace("\"", "").split(",", -1))
                .filter(cells -> cells.length == CSV_COLUMNS && cells[0].startsWith(test.name() + " "))
                .filter(cells -> cells[1].matches("[0-9.]+"))
                .map(cells -> new PipelineRun(
                        requests,
                        Double.parseDouble(cells[1]),
                        Double.parseDouble(cells[4]),
                        Double.parseDouble(cells[6]),
                        Double.parseDouble(cells[7]),
                        ""))
                .findFirst()
                .orElse(PipelineRun.failed(PROGRAM + " printed no result: " + output.strip()));
    }
}
