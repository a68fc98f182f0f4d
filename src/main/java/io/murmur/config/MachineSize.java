package io.murmur.config;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/// The cores and the memory that a process may use. The limits of a container or a service count.
public record MachineSize(int cores, long memoryBytes) {

    /// The machine for which the values in `reference.conf` apply unchanged. Its memory is unlimited.
    public static final MachineSize REFERENCE = new MachineSize(2, Long.MAX_VALUE);

    public static MachineSize ofThisProcess() {
        return new MachineSize(
                Runtime.getRuntime().availableProcessors(),
                ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                        ? system.getTotalMemorySize()
                        : Long.MAX_VALUE);
    }
}
