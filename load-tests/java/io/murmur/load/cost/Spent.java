package io.murmur.load.cost;

import io.murmur.load.storage.Usage;
import io.murmur.load.target.ProcessCpu;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/// Elapsed time, and the CPU time and disk writes of all nodes.
record Spent(double seconds, double cpuSeconds, double diskBytes) {

    /// Reads the totals so far. They exclude the JIT compiler, whose work would inflate the step that runs first.
    static Spent read(List<Long> pids) throws IOException {
        long micros = ProcessCpu.ofProcesses(pids);
        for (long pid : pids) {
            micros -= ProcessCpu.ofThreads(pid).entrySet().stream()
                    .filter(thread -> thread.getKey().matches("C[12] Compiler.*"))
                    .mapToLong(Map.Entry::getValue)
                    .sum();
        }
        return new Spent(System.nanoTime() / 1e9, micros / 1e6, (double) Usage.diskBytes(pids, "write_bytes"));
    }

    Spent since(Spent earlier) {
        return new Spent(seconds - earlier.seconds, cpuSeconds - earlier.cpuSeconds, diskBytes - earlier.diskBytes);
    }

    /// Subtracts what the nodes would have spent in the same time at the rates of `idle`.
    Spent above(Spent idle) {
        double share = seconds / idle.seconds;
        return new Spent(
                seconds,
                Math.max(0, cpuSeconds - share * idle.cpuSeconds),
                Math.max(0, diskBytes - share * idle.diskBytes));
    }
}
