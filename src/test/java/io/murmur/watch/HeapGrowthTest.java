package io.murmur.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/// Tests the growth of the heap in a separate process, because the growth depends on the collector and its options.
class HeapGrowthTest {

    private static final int ARRAYS_MAX = 200;
    private static final long PAUSE_NANOS = 5_000_000;

    /// Creates garbage that is too large for the young generation, until the old generation is collected for the
    /// first time. Then prints the size of the heap in MiB.
    static final class Program {

        private Program() {}

        public static void main(String[] args) {
            HeapGrowth.limit();
            MemoryPoolMXBean old = ManagementFactory.getMemoryPoolMXBeans().stream()
                    .filter(pool -> pool.getName().equals("Tenured Gen"))
                    .findFirst()
                    .orElseThrow();
            long grown = 0;
            for (int i = 0; i < ARRAYS_MAX && collections() == 0; i++) {
                grown = Math.max(
                        grown, new byte[8 << 20].length + old.getUsage().getCommitted());
                // The collection begins on another thread.
                LockSupport.parkNanos(PAUSE_NANOS);
            }
            System.out.println(grown >> 20);
        }

        private static long collections() {
            return ManagementFactory.getGarbageCollectorMXBeans().stream()
                    .filter(collector -> collector.getName().equals("MarkSweepCompact"))
                    .mapToLong(collector -> collector.getCollectionCount())
                    .sum();
        }
    }

    @Test
    void collectsGarbageBeforeGrowingHeap() throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-Xms24m",
                        "-Xmx1g",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Program.class.getName())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        assertTrue(Integer.parseInt(output.strip()) < 400, output);
    }
}
