package io.murmur.node;

import com.sun.management.OperatingSystemMXBean;
import io.murmur.leaderless.audit.AuditReport.Verdict;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.load.drill.Folders;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToDoubleFunction;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Compares the cost of a `SCAN` page that is read from two replicas with the cost of a page from one replica.
///
/// Each round lists all pages of all partitions, in one cluster after the other. A cluster is three nodes in this
/// process, with real actors and data directories. All replicas hold the same keys, and frames go from actor to actor
/// without a network.
@Command(
        name = "load-tests/run scan-cost",
        mixinStandardHelpOptions = true,
        description = "Prints what a page of SCAN costs from two replicas and from one, side by side.")
public final class ScanCost implements Callable<Integer> {

    private static final int ROUNDS = 7;
    /// The number of warm-up rounds. They are ignored, because the JIT compiler is still working.
    private static final int COLD_ROUNDS = 2;
    private static final int WRITES_AT_ONCE = 200;
    private static final int MAJORITY = 2;
    private static final double NANOS_PER_MICRO = 1_000;
    private static final Path FOLDER = Path.of("target/scan-cost");

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(arity = "0..1", paramLabel = "KEYS", description = "How many keys (default: ${DEFAULT-VALUE}).")
    private int keys = 100_000;

    /// The measurements of one pass over all keys.
    ///
    /// @param bytes the size of the frames that the queried node has received
    private record Walk(int pages, int keys, long nanos, long cpuNanos, long bytes) {

        double micros() {
            return nanos / NANOS_PER_MICRO / pages;
        }

        double cpuMicros() {
            return cpuNanos / NANOS_PER_MICRO / pages;
        }

        double bytesPerPage() {
            return (double) bytes / pages;
        }
    }

    /// Runs the measurement and prints the results. Exits the process even after a failure, because the nodes'
    /// thread pools would keep it alive.
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new ScanCost()).execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        if (keys < 1) {
            throw new CommandLine.ParameterException(spec.commandLine(), "needs at least one key, not " + keys);
        }
        run();
        return 0;
    }

    private void run() throws Exception {
        Folders.renew(FOLDER);
        ThreeNodes two = new ThreeNodes(FOLDER.resolve("two"));
        ThreeNodes one = new ThreeNodes(FOLDER.resolve("one"), new ThreeNodes.Rules(3, MAJORITY, 1, false));
        for (ThreeNodes trio : List.of(two, one)) {
            fill(trio);
            while (!trio.verify(0, false).verdict().equals(Verdict.AGREED)) {
                System.err.println("waiting until replicas hold the same ...");
            }
        }
        System.out.printf(
                Locale.ROOT,
                "%,d keys of 12 bytes, %d partitions; medians of %d walks each, by turns, after %d that do not"
                        + " count%n%n",
                keys,
                ThreeNodes.PARTITIONS,
                ROUNDS - COLD_ROUNDS,
                COLD_ROUNDS);
        System.out.println("| keys per page | from 2 replicas, us per page (CPU) | from one replica (CPU) | times"
                + " (CPU) | bytes of frames to who asks, per page | with one replica |");
        System.out.println("|--:|--:|--:|--:|--:|--:|");
        for (int limit : List.of(10, 100, 1_000)) {
            compare(two, one, limit);
        }
        two.close();
        one.close();
    }

    private void fill(ThreeNodes trio) {
        for (int number = 0; number < keys; number += WRITES_AT_ONCE) {
            List<CompletableFuture<Outcome>> answers = new ArrayList<>();
            for (int each = number; each < Math.min(keys, number + WRITES_AT_ONCE); each++) {
                answers.add(trio.submit(each % 3, put(each)));
            }
            for (CompletableFuture<Outcome> answer : answers) {
                if (!(answer.join() instanceof Outcome.Written)) {
                    throw new IllegalStateException("a write failed: " + answer.join());
                }
            }
        }
    }

    private static ClientOperation put(int number) {
        return new ClientOperation.Put(
                Key.of(String.format(Locale.ROOT, "key:%08d", number)),
                Mutation.of(Value.of("v"), Lifetime.PLAIN),
                null,
                new OperationId(1, number + 1L),
                AttemptCount.ONLY,
                0);
    }

    private void compare(ThreeNodes two, ThreeNodes one, int limit) {
        List<Walk> ofTwo = new ArrayList<>();
        List<Walk> ofOne = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            Walk wide = walk(two, limit);
            Walk narrow = walk(one, limit);
            if (round >= COLD_ROUNDS) {
                ofTwo.add(wide);
                ofOne.add(narrow);
            }
        }
        System.out.printf(
                Locale.ROOT,
                "| %,d | %,.0f (%,.0f) | %,.0f (%,.0f) | %.1f (%.1f) | %,.0f | %,.0f |%n",
                limit,
                median(ofTwo, Walk::micros),
                median(ofTwo, Walk::cpuMicros),
                median(ofOne, Walk::micros),
                median(ofOne, Walk::cpuMicros),
                median(ofTwo, Walk::micros) / median(ofOne, Walk::micros),
                median(ofTwo, Walk::cpuMicros) / median(ofOne, Walk::cpuMicros),
                median(ofTwo, Walk::bytesPerPage),
                median(ofOne, Walk::bytesPerPage));
    }

    private Walk walk(ThreeNodes trio, int limit) {
        long bytes = trio.bytesIn(0);
        long cpuNanos = cpuNanos();
        long beganNanos = System.nanoTime();
        int pages = 0;
        int seen = 0;
        for (int partition = 0; partition < ThreeNodes.PARTITIONS; partition++) {
            long from = 0;
            Outcome.Listed page;
            do {
                page = (Outcome.Listed) trio.ask(0, new ClientOperation.List(partition, from, limit, 0));
                seen += page.keys().size();
                from = page.nextHash();
                pages++;
            } while (!page.last());
        }
        if (seen != keys) {
            throw new IllegalStateException(seen + " keys were listed, not " + keys);
        }
        return new Walk(pages, seen, System.nanoTime() - beganNanos, cpuNanos() - cpuNanos, trio.bytesIn(0) - bytes);
    }

    private static long cpuNanos() {
        return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime();
    }

    private static double median(List<Walk> walks, ToDoubleFunction<Walk> figure) {
        return walks.stream().mapToDouble(figure).sorted().toArray()[walks.size() / 2];
    }
}
