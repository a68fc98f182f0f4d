package io.murmur.actor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class ThreadPriorityTest {

    /// Returns the nice value of the calling thread, which is the 19th field of `stat` in `/proc`. The first two
    /// fields are a number and a name in parentheses.
    private static int nice() throws IOException {
        String stat = Files.readString(Path.of("/proc/thread-self/stat"));
        return Integer.parseInt(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[16]);
    }

    @Test
    void lowersThePriorityOfTheCallingThreadOnly() throws IOException, InterruptedException, ExecutionException {
        int before = nice();
        try (ExecutorService other = Executors.newSingleThreadExecutor()) {
            int lowered = other.submit(() -> {
                        ThreadPriority.lowerForCurrentThread();
                        return nice();
                    })
                    .get();
            assertEquals(Math.max(before, 10), lowered);
        }
        assertEquals(before, nice());
    }
}
