package io.murmur.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/// Appends the CPU seconds, the elapsed seconds and the name of each test class and method to the file that the
/// property `murmur.cpu-times` names. It needs Linux.
///
/// The CPU time is that of the whole JVM and of its child processes that have ended, so tests must run one at a time.
/// The Maven profile `cpu-times` arranges that.
public final class CpuTimes implements TestExecutionListener {

    private static final double TICKS_PER_SECOND = 100;

    private record Start(long ticks, long nanos) {}

    private final @Nullable String file = System.getProperty("murmur.cpu-times");
    private final Map<UniqueId, Start> starts = new ConcurrentHashMap<>();

    @Override
    public void executionStarted(TestIdentifier test) {
        // The segments are the engine, the class, the method, and the invocation of a parameterized method.
        int depth = test.getUniqueIdObject().getSegments().size();
        if (file != null && (depth == 2 || depth == 3)) {
            starts.put(test.getUniqueIdObject(), new Start(ticks(), System.nanoTime()));
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        Start start = starts.remove(test.getUniqueIdObject());
        if (start == null) {
            return;
        }
        String line = String.format(
                Locale.ROOT,
                "%.1f\t%.1f\t%s%n",
                (ticks() - start.ticks()) / TICKS_PER_SECOND,
                (System.nanoTime() - start.nanos()) / 1e9,
                TestNames.of(test));
        try {
            Files.writeString(Path.of(file), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the sum of `utime`, `stime`, `cutime` and `cstime`; see proc(5).
    private static long ticks() {
        try {
            String stat = Files.readString(Path.of("/proc/self/stat"));
            String[] afterName = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return Arrays.stream(afterName, 11, 15).mapToLong(Long::parseLong).sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
