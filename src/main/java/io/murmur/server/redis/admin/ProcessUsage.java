package io.murmur.server.redis.admin;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Memory and CPU time of this process according to the kernel: JVM heap, database memory and everything else. Without
/// `/proc` the result is empty.
final class ProcessUsage {

    private static final Path KERNEL = Path.of("/proc");
    private static final Map<String, List<String>> NAMES = Map.of(
            "VmRSS:",
            List.of("used_memory", "used_memory_rss"),
            "VmHWM:",
            List.of("used_memory_peak"),
            "MemTotal:",
            List.of("total_system_memory"));
    /// Unit of CPU times in `/proc`, independent of the kernel's timer frequency.
    private static final double TICKS_PER_SECOND = 100;
    /// Position after the program name, which may contain blanks.
    private static final int USER_TICKS_AT = 12;

    private ProcessUsage() {}

    /// Lines for `INFO memory`.
    static String memoryLines() {
        StringBuilder lines = new StringBuilder();
        for (String line : (read("self/status") + read("meminfo")).split("\n", -1)) {
            String[] words = line.split("\\s+", -1);
            for (String name : NAMES.getOrDefault(words[0], List.of())) {
                long bytes = 1024 * Long.parseLong(words[1]);
                lines.append(name).append(':').append(bytes).append("\r\n");
                lines.append(name).append("_human:").append(human(bytes)).append("\r\n");
            }
        }
        return lines.toString();
    }

    /// Lines for `INFO cpu`.
    static String processorLines() {
        String line = read("self/stat");
        String[] words = line.substring(line.lastIndexOf(')') + 1).split(" ", -1);
        return words.length <= USER_TICKS_AT + 1
                ? ""
                : "used_cpu_sys:" + seconds(words[USER_TICKS_AT + 1]) + "\r\nused_cpu_user:"
                        + seconds(words[USER_TICKS_AT]) + "\r\n";
    }

    private static String seconds(String ticks) {
        return String.format(Locale.ROOT, "%.6f", Long.parseLong(ticks) / TICKS_PER_SECOND);
    }

    /// The notation of Redis, such as `1.50M`.
    private static String human(long bytes) {
        double number = bytes;
        int unit = 0;
        while (number >= 1024 && unit < 4) {
            number /= 1024;
            unit++;
        }
        return unit == 0 ? bytes + "B" : String.format(Locale.ROOT, "%.2f%c", number, "BKMGT".charAt(unit));
    }

    private static String read(String name) {
        try {
            return Files.readString(KERNEL.resolve(name), StandardCharsets.ISO_8859_1);
        } catch (IOException _) {
            return "";
        }
    }
}
