package io.murmur.load.machine;

import io.murmur.load.bench.Builds;
import io.murmur.load.bench.BulkLoad;
import io.murmur.load.bench.CheckedKeys;
import io.murmur.load.bench.PipelineRun;
import io.murmur.load.drill.DrillOptions;
import io.murmur.load.generator.Generator;
import io.murmur.load.generator.RoundListener;
import io.murmur.load.generator.Tally;
import io.murmur.load.storage.Usage;
import io.murmur.load.target.RaftTarget;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `load-tests/run resources memory`, which checks that nodes use `murmur.node.memory` and stay within it.
@Command(
        name = "load-tests/run resources memory",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Gives three raft nodes more data than fits into the caches of murmur.node.memory, and reads and"
                + " writes it. Exits with 1 if a request fails, if the resident memory of a node exceeds the setting,"
                + " or if the leader uses no more than half of it, or no more than a node without the setting may.")
public final class MemorySetting implements Callable<Integer> {

    /// A node without the setting stays below this size.
    private static final int DEFAULT_MIB_LIMIT = 512;

    private static final int KEYS_PER_MIB = 4_000;
    private static final int KEYS_PER_MEMBER = 20;
    private static final int CONNECTIONS = 200;

    @Option(names = "--mebibytes", description = "The memory of each node (default: ${DEFAULT-VALUE}).")
    private int mebibytes = 1_024;

    @Option(names = "--keys", description = "Number of keys (default: " + KEYS_PER_MIB + " for each MiB).")
    private @Nullable Long keys;

    @Option(names = "--seconds", description = "Seconds of reads, and of writes (default: ${DEFAULT-VALUE}).")
    private double seconds = 15;

    @Mixin
    private DrillOptions options = new DrillOptions("target/load-data", "load-tests/results/memory-setting.txt");

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new MemorySetting()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        return new Builds().run(options, "Memory setting", options.checked(this::conditions), this::measure);
    }

    private long keyCount() {
        return Objects.requireNonNullElse(keys, (long) KEYS_PER_MIB * mebibytes);
    }

    private List<String> conditions() {
        if (mebibytes <= DEFAULT_MIB_LIMIT || keyCount() < KEYS_PER_MEMBER || seconds <= 0) {
            throw new IllegalArgumentException("--mebibytes must exceed " + DEFAULT_MIB_LIMIT + ", --keys must be at"
                    + " least " + KEYS_PER_MEMBER + ", and --seconds must be positive");
        }
        return List.of(setting() + ", and " + keyCount() + " keys with incompressible values of 100 bytes");
    }

    private String setting() {
        return "murmur.node.memory = " + mebibytes + " MiB";
    }

    private boolean measure(Path program, Path folder, List<String> report) throws IOException, InterruptedException {
        List<String> faults = new ArrayList<>();
        try (RaftTarget target = new RaftTarget("raft", program, folder, Map.of(), setting() + "\n")) {
            CheckedKeys data = new CheckedKeys(keyCount(), CONNECTIONS);
            report.add("- " + data.load(target, 0, System.err::println));
            for (int readPercent : List.of(100, 0)) {
                Generator.Outcome outcome =
                        data.run(target, LongUnaryOperator.identity(), readPercent, seconds, RoundListener.NONE);
                Tally tally = outcome.tally();
                String name = readPercent == 0 ? "writes" : "reads";
                report.add(String.format(Locale.ROOT, "- %,.0f uniform %s a second", outcome.perSecond(), name));
                if (tally.done() == 0 || tally.refused() + tally.missing() + tally.unanswered() > 0) {
                    faults.add(name + " failed " + tally.refusal());
                }
            }
            PipelineRun bulk = new BulkLoad(BulkLoad.Type.SORTED_SET, keyCount() / KEYS_PER_MEMBER)
                    .run(target.primary(), seconds, RoundListener.NONE);
            report.add("- a sorted set of " + bulk.operations() + " members loaded and deleted");
            if (!bulk.error().isEmpty()) {
                faults.add("the bulk load failed: " + bulk.error());
            }
            judgeMemory(target, report, faults);
        }
        faults.forEach(fault -> report.add("\nFAILED: " + fault));
        return faults.isEmpty();
    }

    private void judgeMemory(RaftTarget target, List<String> report, List<String> faults) throws IOException {
        int leader = target.leader();
        for (int node = 0; node < target.fleet().size(); node++) {
            long peak = Usage.memoryMib(target.fleet().pid(node), "VmHWM");
            String line = (node == leader ? "the leader" : "a follower") + " peaked at " + peak + " MiB";
            report.add("- " + line);
            if (peak > mebibytes) {
                faults.add(line + ", which exceeds the setting");
            }
            if (node == leader && peak <= Math.max(DEFAULT_MIB_LIMIT, mebibytes / 2)) {
                faults.add(line + ", so it did not use the setting");
            }
        }
    }
}
