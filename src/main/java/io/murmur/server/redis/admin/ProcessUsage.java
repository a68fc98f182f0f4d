package io.murmur.server.redis.admin;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the memory use and CPU time of this process from the kernel, for `INFO`. The memory includes the JVM heap,
/// the memory of the database and everything else. On a system without `/proc`, the methods return empty strings.
final class ProcessUsage {

    private static final Path PROC = Path.of("/proc");
    /// The unit of CPU times in `/proc`. It does not depend on the kernel's timer frequency.
    private static final double TICKS_PER_SECOND = 100;
    /// The index of the user CPU time among the fields of `/proc/self/stat`. Counting starts after the program name,
    /// because that name may contain spaces.
    private static final int USER_TICKS_INDEX = 12;

    private ProcessUsage() {}

    /// Returns the resident memory as the two `INFO` lines of `field`.
    static String residentLines(String field) {
        return sizeLines(field, readProcFile("self/status"), "VmRSS");
    }

    /// Returns the lines of `INFO memory` that always describe the process or the machine.
    static String memoryLines() {
        String status = readProcFile("self/status");
        return sizeLines("used_memory_rss", status, "VmRSS")
                + sizeLines("used_memory_peak", status, "VmHWM")
                + sizeLines("total_system_memory", readProcFile("meminfo"), "MemTotal");
    }

    /// Finds a line such as `VmRSS: 1024 kB`, and returns its size as two `INFO` lines.
    private static String sizeLines(String field, String fileContent, String label) {
        Matcher size = Pattern.compile(label + ":\\s+(\\d+) kB").matcher(fileContent);
        return size.find() ? sizeLines(field, 1024 * Long.parseLong(size.group(1))) : "";
    }

    /// Returns a size as two `INFO` lines: in bytes and human-readable.
    static String sizeLines(String field, long bytes) {
        return field + ":" + bytes + "\r\n" + field + "_human:" + humanReadable(bytes) + "\r\n";
    }

    /// Returns the lines for `INFO cpu`.
    static String cpuLines() {
        String line = readProcFile("self/stat");
        String[] fields = line.substring(line.lastIndexOf(')') + 1).split(" ", -1);
        // The system CPU time follows the user CPU time.
        return fields.length <= USER_TICKS_INDEX + 1
                ? ""
                : "used_cpu_sys:" + ticksToSeconds(fields[USER_TICKS_INDEX + 1]) + "\r\nused_cpu_user:"
                        + ticksToSeconds(fields[USER_TICKS_INDEX]) + "\r\n";
    }

    private static String ticksToSeconds(String ticks) {
        return String.format(Locale.ROOT, "%.6f", Long.parseLong(ticks) / TICKS_PER_SECOND);
    }

    /// Formats a size as Redis does, for example `1.50M`.
    private static String humanReadable(long bytes) {
        double number = bytes;
        int unit = 0;
        while (number >= 1024 && unit < 4) {
            number /= 1024;
            unit++;
        }
        return unit == 0 ? bytes + "B" : String.format(Locale.ROOT, "%.2f%c", number, "BKMGT".charAt(unit));
    }

    private static String readProcFile(String name) {
        try {
            return Files.readString(PROC.resolve(name), StandardCharsets.ISO_8859_1);
        } catch (IOException _) {
            return "";
        }
    }
}
