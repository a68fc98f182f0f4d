package io.murmur.load.bench;

import io.murmur.load.codec.KeySpace;
import io.murmur.load.generator.RoundListener;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/// Lets `redis-benchmark` write as fast as it can, in short runs that follow each other.
public final class WriteFlood {
    private static final double RUN_SECONDS = 3;
    private static final int VALUE_BYTES = 100;

    private final RedisBenchmark benchmark;
    private final Workload test;

    /// @param isOneHash whether `names` counts the fields of one hash, instead of keys
    /// @param output a file for the output of the last run
    public WriteFlood(InetSocketAddress server, boolean isOneHash, int names, Path output) {
        this.benchmark = new RedisBenchmark(() -> server, new KeySpace(names, VALUE_BYTES), output);
        this.test = isOneHash ? Workload.HSET : Workload.SET;
    }

    /// Returns the number of writes in all successful runs.
    public long acknowledged() {
        return benchmark.acknowledged(test);
    }

    /// Writes until `isDone` is true after a run, and returns all runs.
    public List<PipelineRun> runUntil(BooleanSupplier isDone) throws IOException, InterruptedException {
        List<PipelineRun> runs = new ArrayList<>();
        do {
            runs.add(benchmark.run(test, RUN_SECONDS, RoundListener.NONE));
        } while (!isDone.getAsBoolean());
        return runs;
    }
}
