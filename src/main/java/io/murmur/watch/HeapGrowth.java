package io.murmur.watch;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryNotificationInfo;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import javax.management.NotificationEmitter;

/// Keeps the heap at its initial size (`-Xms`) as long as the live objects fit, although the heap may grow up to
/// `-Xmx`. The node then has capacity for large values, but does not take memory for garbage.
///
/// The serial collector does not do this by itself. It collects old objects only when the heap cannot grow any
/// further. Other collectors have their own sizing policies, so this class does nothing for them.
public final class HeapGrowth {

    private static final String SERIAL_OLD_GENERATION = "Tenured Gen";

    private HeapGrowth() {}

    /// Installs a listener that triggers a collection whenever old objects use more than half of their initial space.
    public static void limit() {
        ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().equals(SERIAL_OLD_GENERATION))
                .filter(pool -> pool.getUsage().getInit() < pool.getUsage().getMax())
                .forEach(HeapGrowth::limit);
    }

    private static void limit(MemoryPoolMXBean pool) {
        pool.setUsageThreshold(defaultThreshold(pool.getUsage()));
        NotificationEmitter memory = (NotificationEmitter) ManagementFactory.getMemoryMXBean();
        memory.addNotificationListener(
                (event, _) -> {
                    if (event.getType().equals(MemoryNotificationInfo.MEMORY_THRESHOLD_EXCEEDED)) {
                        collect(pool);
                    }
                },
                // The listener needs no filter and no handback object.
                null,
                null);
    }

    /// Runs a full collection and sets the next threshold. If many objects are live, the next collection waits until
    /// the usage has grown by half, because each collection takes time in proportion to all live objects.
    private static void collect(MemoryPoolMXBean pool) {
        System.gc();
        MemoryUsage usageAfterGc = pool.getUsage();
        pool.setUsageThreshold(Math.min(
                usageAfterGc.getMax(), Math.max(defaultThreshold(usageAfterGc), usageAfterGc.getUsed() / 2 * 3)));
    }

    /// Returns the normal threshold, which is half of the initial space for old objects. Pages that were never
    /// written use no memory.
    private static long defaultThreshold(MemoryUsage oldGeneration) {
        return oldGeneration.getInit() / 2;
    }
}
