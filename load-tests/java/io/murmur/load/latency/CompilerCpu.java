package io.murmur.load.latency;

import io.murmur.load.target.ProcessCpu;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/// Reads the CPU time of the JIT compilers of JVMs, which shows whether they are still warming up.
final class CompilerCpu {

    /// Linux shortens the names of threads, such as `C2 CompilerThread0`, to 15 characters.
    private static final String THREAD_NAME_END = " CompilerThre";

    private CompilerCpu() {}

    static long micros(List<Long> pids) throws IOException {
        long micros = 0;
        for (long pid : pids) {
            micros += ProcessCpu.ofThreads(pid).entrySet().stream()
                    .filter(thread -> thread.getKey().endsWith(THREAD_NAME_END))
                    .mapToLong(Map.Entry::getValue)
                    .sum();
        }
        return micros;
    }
}
