package io.murmur.watch;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/// Returns freed native memory to the system with `malloc_trim`(3). The C library would keep the tens of MiB that the
/// JIT compiler and RocksDB's flushes have used, and a small node has no room for that.
public final class NativeHeap {

    private static final long INTERVAL_SECONDS = 2;

    /// Covers nodes of up to 1 GiB. Larger ones have spare memory, and trimming their caches would block allocations
    /// for longer.
    private static final long CACHE_BYTES_MAX = 320L << 20;

    private NativeHeap() {}

    /// Trims periodically, if the node is small and its C library has the function.
    ///
    /// @param cacheBytes the total size of the caches outside the Java heap
    public static void limit(long cacheBytes) {
        if (cacheBytes <= CACHE_BYTES_MAX) {
            Linker.nativeLinker().defaultLookup().find("malloc_trim").ifPresent(NativeHeap::schedule);
        }
    }

    @SuppressWarnings("restricted") // bin/murmur permits native calls (--enable-native-access).
    private static void schedule(MemorySegment function) {
        MethodHandle trim =
                Linker.nativeLinker().downcallHandle(function, FunctionDescriptor.ofVoid(ValueLayout.JAVA_LONG));
        var _ = Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().name("murmur-trim").daemon().factory())
                .scheduleWithFixedDelay(
                        MethodHandleProxies.asInterfaceInstance(
                                Runnable.class, MethodHandles.insertArguments(trim, 0, 0L)),
                        INTERVAL_SECONDS,
                        INTERVAL_SECONDS,
                        TimeUnit.SECONDS);
    }
}
