package io.murmur.load.target;

import java.io.IOException;
import java.util.List;

/// Waits until servers have finished the work that a load has left behind, such as replication and compaction.
public final class Quiet {

    private static final long WINDOW_MILLIS = 250;
    private static final double IDLE_CORES = 0.25;

    /// Reads a CPU time in microseconds.
    public interface Cpu {
        long micros() throws IOException;
    }

    private Quiet() {}

    /// Waits until the processes use at most a quarter of a core, or until the time is up.
    public static void await(List<Long> pids, double secondsMax) throws IOException {
        await(() -> ProcessCpu.ofProcesses(pids), IDLE_CORES, secondsMax);
    }

    /// Waits until the CPU use is at most `cores` for a quarter of a second.
    ///
    /// @return false on timeout
    public static boolean await(Cpu cpu, double cores, double secondsMax) throws IOException {
        long untilNanos = System.nanoTime() + (long) (secondsMax * 1e9);
        while (System.nanoTime() < untilNanos) {
            long before = cpu.micros();
            Pause.millis(WINDOW_MILLIS);
            if (cpu.micros() - before <= cores * WINDOW_MILLIS * 1_000) {
                return true;
            }
        }
        return false;
    }
}
