package io.murmur.storage.rocks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
final class BackgroundJobsTest {

    private static final int NICE_MAX = 19;

    /// The nice value is the 19th field of a thread's `stat`. The second is its name in parentheses.
    private static int niceIn(String stat) {
        return Integer.parseInt(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[16]);
    }

    private static int ownNice() throws IOException {
        return niceIn(Files.readString(Path.of("/proc/thread-self/stat")));
    }

    private static Set<Integer> niceValuesOf(String name) throws IOException {
        Set<Integer> values = new TreeSet<>();
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/self/task"))) {
            for (Path thread : threads) {
                String stat = statOf(thread);
                if (stat.contains("(" + name)) {
                    values.add(niceIn(stat));
                }
            }
        }
        return values;
    }

    private static String statOf(Path thread) {
        try {
            return Files.readString(thread.resolve("stat"));
        } catch (IOException _) {
            // The thread has ended.
            return "";
        }
    }

    @Test
    void lowersThePriorityOfCompactionsOnly(@TempDir Path folder) throws IOException {
        int normal = ownNice();
        NativeLibrary.load(folder);

        assertTrue(BackgroundJobs.reserve(1L << 30) > 2);

        assertEquals(normal, ownNice());
        assertEquals(Set.of(normal), niceValuesOf("rocksdb:high"));
        // Other tests in this process may have started threads by opening RocksDB directly.
        assertTrue(niceValuesOf("rocksdb:low").contains(Math.min(NICE_MAX, normal + LowPriority.NICE_INCREMENT)));
    }
}
