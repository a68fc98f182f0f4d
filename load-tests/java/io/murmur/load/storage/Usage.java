package io.murmur.load.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Reads the memory that a process uses, and the disk space that a directory uses.
public final class Usage {

    private static final long MIB = 1L << 20;

    private Usage() {}

    /// Returns a value from `/proc/PID/status` in MiB. `VmRSS` is the current resident memory, and `VmHWM` is its
    /// peak.
    public static long memoryMib(long pid, String line) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream()
                .filter(found -> found.startsWith(line + ":"))
                .mapToLong(found -> Long.parseLong(found.replaceAll("[^0-9]", "")) / 1024)
                .findFirst()
                .orElse(-1);
    }

    /// Returns the sum of a value from `/proc/PID/io` over these processes: `read_bytes` for reads from disk, or
    /// `write_bytes` for writes to disk.
    public static long diskBytes(List<Long> pids, String line) throws IOException {
        long bytes = 0;
        for (long pid : pids) {
            bytes += Files.readAllLines(Path.of("/proc/" + pid + "/io")).stream()
                    .filter(found -> found.startsWith(line + ":"))
                    .mapToLong(found -> Long.parseLong(found.replaceAll("[^0-9]", "")))
                    .sum();
        }
        return bytes;
    }

    /// Returns the disk space of a directory's files, including preallocated blocks.
    public static long diskMib(Path folder) throws IOException {
        Process du = new ProcessBuilder("du", "-s", "--block-size=1", folder.toString())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String line = new String(du.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return Long.parseLong(line.substring(0, line.indexOf('\t'))) / MIB;
    }

    /// Returns the total size of the write-ahead logs in a data directory.
    static long logMib(Path dataDirectory) throws IOException {
        try (Stream<Path> files = Files.walk(dataDirectory.resolve("db"))) {
            List<Path> logs =
                    files.filter(file -> file.toString().endsWith(".log")).toList();
            long bytes = 0;
            for (Path log : logs) {
                bytes += Files.size(log);
            }
            return bytes / MIB;
        }
    }
}
