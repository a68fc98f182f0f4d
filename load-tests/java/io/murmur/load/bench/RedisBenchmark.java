package io.murmur.load.bench;

import io.murmur.load.codec.KeySpace;
import io.murmur.load.generator.RoundListener;
import io.murmur.load.target.Target;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Runs `redis-benchmark` with pipelines against one store.
///
/// That program sends a number of requests and has no time limit. Each run is therefore sized from the rate of
/// the previous run of the same test.
final class RedisBenchmark {

    static final String PROGRAM = "redis-benchmark";

    private static final int CONNECTIONS = 50;
    private static final int DEPTH = 16;
    private static final long REQUESTS_MIN = CONNECTIONS * DEPTH;
    private static final double FIRST_PER_SECOND = 5_000;
    private static final int TIMEOUT_SECONDS = 120;
    private static final int CSV_COLUMNS = 8;

    /// The result of one run.
    ///
    /// @param error why the run has no result; empty if it has one
    record Run(long requests, double perSecond, double p50Millis, double p99Millis, double maxMillis, String error) {

        static Run failed(String error) {
            return new Run(0, 0, 0, 0, 0, error);
        }

        /// Converts this run to a measurement. A failed run counts as one rejected request, because the program
        /// stops at the first error reply.
        Measurement measured(Meter meter) {
            long failures = error.isEmpty() ? 0 : 1;
            return new Measurement(
                    perSecond,
                    p50Millis,
                    p99Millis,
                    Double.NaN,
                    maxMillis,
                    requests,
                    failures,
                    (long) (requests * 1e9 / Math.max(1, perSecond)),
                    meter.serverMicros(),
                    meter.ownMicros(),
                    meter.machineMicros(),
                    requests,
                    failures,
                    meter.memoryMib(),
                    meter.effort());
        }
    }

    private final Target target;
    private final KeySpace space;
    private final Path output;
    private final Map<Workload, Double> rates = new HashMap<>();
    private final Map<Workload, Long> acknowledged = new HashMap<>();

    /// @param output a file for the output of the last run
    RedisBenchmark(Target target, KeySpace space, Path output) {
        this.target = target;
        this.space = space;
        this.output = output;
    }

    /// Returns the options of `redis-benchmark` that define the load.
    static String options(KeySpace space) {
        return "-c " + CONNECTIONS + " -P " + DEPTH + " -r " + space.keys() + " -d " + space.valueBytes();
    }

    /// Returns the number of requests for a run of about `seconds`, rounded to whole pipelines on all connections.
    static long requests(double perSecond, double seconds) {
        return Math.max(1, Math.round(perSecond * seconds / REQUESTS_MIN)) * REQUESTS_MIN;
    }

    /// Returns the total number of requests in all successful runs of a test.
    long acknowledged(Workload test) {
        return acknowledged.getOrDefault(test, 0L);
    }

    Run run(Workload test, double seconds, RoundListener watch) throws IOException, InterruptedException {
        long requests = requests(rates.getOrDefault(test, FIRST_PER_SECOND), seconds);
        InetSocketAddress address = target.primary();
        String command = PROGRAM + " -h " + address.getAddress().getHostAddress() + " -p " + address.getPort() + " "
                + options(space) + " -n " + requests + " -t " + test.shownName() + " --csv";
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
        Run run = ended
                ? parse(test, requests, process.exitValue(), Files.readString(output))
                : Run.failed(PROGRAM + " did not end in time");
        if (run.error().isEmpty()) {
            rates.put(test, run.perSecond());
            acknowledged.merge(test, requests, Long::sum);
        }
        return run;
    }

    /// Reads the output of `--csv`: test, rate, and the mean, lowest, p50, p95, p99 and highest latency.
    static Run parse(Workload test, long requests, int exit, String output) {
        List<String> lines = output.lines().toList();
        Optional<String> error =
                lines.stream().filter(line -> line.startsWith("Error")).findFirst();
        if (error.isPresent() || exit != 0) {
            return Run.failed(error.orElse(PROGRAM + " ended with " + exit + ": " + output.strip()));
        }
        return lines.stream()
                .map(line -> line.replace("\"", "").split(",", -1))
                .filter(cells -> cells.length == CSV_COLUMNS && cells[0].equals(test.name()))
                .filter(cells -> cells[1].matches("[0-9.]+"))
                .map(cells -> new Run(
                        requests,
                        Double.parseDouble(cells[1]),
                        Double.parseDouble(cells[4]),
                        Double.parseDouble(cells[6]),
                        Double.parseDouble(cells[7]),
                        ""))
                .findFirst()
                .orElse(Run.failed(PROGRAM + " printed no result: " + output.strip()));
    }
}
