package io.murmur.load.profile;

import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Computes the CPU time of each [Stage]. It combines the kernel's CPU time for each thread with stack samples of the
/// Java threads, which it divides into Java and native code.
final class StageTimes {

    /// The prefixes of the classes that check and compare the rows of Raft replicas.
    private static final List<String> ROW_CHECKS = List.of(
            "io.murmur.consensus.group.check.",
            "io.murmur.consensus.audit.",
            "io.murmur.shard.hosting.RegularComparisons",
            "io.murmur.shard.hosting.AuditedReplica");

    private final Map<Stage, Long> javaSamples = new EnumMap<>(Stage.class);
    private final Map<Stage, Long> nativeSamples = new EnumMap<>(Stage.class);
    private final Map<Stage, Long> threadMicros = new EnumMap<>(Stage.class);
    private long sampledMicros;
    private long samples;

    /// The samples with a class of [#ROW_CHECKS] anywhere in their stack, so that the reads of rows count too.
    private long rowCheckSamples;

    /// Adds one sample.
    ///
    /// @param inNative whether the thread was in a native method, such as a system call, RocksDB or a transport
    void sample(List<String> classesFromTop, boolean inNative) {
        Stage stage = Stage.ofStack(classesFromTop);
        (inNative ? nativeSamples : javaSamples).merge(stage, 1L, Long::sum);
        samples++;
        if (classesFromTop.stream().anyMatch(name -> ROW_CHECKS.stream().anyMatch(name::startsWith))) {
            rowCheckSamples++;
        }
    }

    /// Adds the CPU time of one thread, or of several with the same name.
    void thread(String name, long micros) {
        Stage stage = Stage.ofThread(name);
        if (stage == null) {
            sampledMicros += micros;
        } else {
            threadMicros.merge(stage, micros, Long::sum);
        }
    }

    /// Formats a table with the microseconds per operation.
    String table(long operations) {
        double perSample = samples == 0 ? 0 : (double) sampledMicros / samples / operations;
        StringBuilder text = new StringBuilder("""
            | stage | Java us/op | native us/op | own threads us/op | us/op |
            |---|--:|--:|--:|--:|
            """);
        double total = 0;
        for (Stage stage : Stage.values()) {
            double java = javaSamples.getOrDefault(stage, 0L) * perSample;
            double inNative = nativeSamples.getOrDefault(stage, 0L) * perSample;
            double threads = (double) threadMicros.getOrDefault(stage, 0L) / operations;
            double sum = java + inNative + threads;
            total += sum;
            if (sum > 0) {
                text.append(row(stage.title(), java, inNative, threads));
            }
        }
        if (samples == 0) {
            text.append(row("not sampled", 0, 0, (double) sampledMicros / operations));
            total += (double) sampledMicros / operations;
        }
        text.append(String.format(Locale.ROOT, "| all, from %,d samples | | | | %.1f |%n", samples, total));
        if (javaSamples.containsKey(Stage.CONSENSUS)) {
            text.append(String.format(
                    Locale.ROOT,
                    "%nChecks and comparisons of Raft rows, with all that they call: %.2f%% of the samples.%n",
                    100.0 * rowCheckSamples / samples));
        }
        return text.toString();
    }

    private static String row(String title, double java, double inNative, double threads) {
        return String.format(
                Locale.ROOT,
                "| %s | %.1f | %.1f | %.1f | %.1f |%n",
                title,
                java,
                inNative,
                threads,
                java + inNative + threads);
    }
}
