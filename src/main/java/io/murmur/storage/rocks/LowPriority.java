package io.murmur.storage.rocks;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandleProxies;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntUnaryOperator;

/// Starts native threads with a lower priority. Java's own priorities have no effect on Linux.
final class LowPriority {

    /// On a busy core, such a thread gets a third of the time of a normal one. RocksDB itself offers only the lowest
    /// priority, at which readers that fill the cores would starve the compactions until all writes stop.
    static final int NICE_INCREMENT = 5;

    private LowPriority() {}

    /// Runs `startThreads` on a thread whose lower priority the new threads inherit, and waits for it. Only Linux has a
    /// nice value for each thread, so the priority stays the same on other systems.
    static void run(Runnable startThreads) {
        Runnable task = () -> {
            if (System.getProperty("os.name").equals("Linux")) {
                Linker.nativeLinker().defaultLookup().find("nice").ifPresent(LowPriority::lowerWith);
            }
            startThreads.run();
        };
        CompletableFuture.runAsync(task, Thread.ofPlatform()::start).join();
    }

    // bin/murmur permits native calls (--enable-native-access).
    @SuppressWarnings("restricted")
    private static void lowerWith(MemorySegment nice) {
        var signature = FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT);
        // If the call fails, the threads only keep the normal priority.
        int _ = MethodHandleProxies.asInterfaceInstance(
                        IntUnaryOperator.class, Linker.nativeLinker().downcallHandle(nice, signature))
                .applyAsInt(NICE_INCREMENT);
    }
}
