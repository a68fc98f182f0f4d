package io.murmur.node.watch;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryNotificationInfo;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import javax.management.NotificationEmitter;

/// Keeps the heap at its initial size (`-Xms`) while what is in use fits into it, although it may grow (`-Xmx`). So
/// there is room for large values, but no memory is taken for garbage.
///
/// The serial collector does not do this by itself: it collects old objects only when the heap cannot grow any more.
/// Other collectors have ways of their own, and are left alone.
public final class HeapGrowth {

    private static final String OLD_OBJECTS_OF_SERIAL = "Tenured Gen";

    private HeapGrowth() {}

    /// Collects from now on when old objects take more than half of their initial space.
    public static void limit() {
        ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().equals(OLD_OBJECTS_OF_SERIAL))
                .filter(pool -> pool.getUsage().getInit() < pool.getUsage().getMax())
                .forEach(HeapGrowth::limit);
    }

    private static void limit(MemoryPoolMXBean pool) {
        pool.setUsageThreshold(usualBytes(pool.getUsage()));
        NotificationEmitter memory = (NotificationEmitter) ManagementFactory.getMemoryMXBean();
        memory.addNotificationListener(
                (event, _) -> {
                    if (event.getType().equals(MemoryNotificationInfo.MEMORY_THRESHOLD_EXCEEDED)) {
                        collect(pool);
                    }
                },
                null,
                null);
    }

    /// If much is really in use, the next collection waits until it has grown by half: each takes time for all of
    /// it.
    private static void collect(MemoryPoolMXBean pool) {
        System.gc();
        MemoryUsage left = pool.getUsage();
        pool.setUsageThreshold(Math.min(left.getMax(), Math.max(usualBytes(left), left.getUsed() / 2 * 3)));
    }

    /// Pages that were never written to take no memory.
    private static long usualBytes(MemoryUsage old) {
        return old.getInit() / 2;
    }
}
