package io.murmur.load.bench;

import io.murmur.load.scene.Commands;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Facts about this machine that matter for the measured figures.
public final class Machine {

    private Machine() {}

    /// Describes the processor, the operating system and the Java version.
    public static String description() throws IOException {
        String model = Files.readAllLines(Path.of("/proc/cpuinfo")).stream()
                .filter(line -> line.startsWith("model name"))
                .map(line -> line.substring(line.indexOf(':') + 2))
                .findFirst()
                .orElse("unknown processor");
        return Runtime.getRuntime().availableProcessors() + " cores (" + model
                + "), shared by servers and generator; Linux " + System.getProperty("os.version") + ", Java "
                + System.getProperty("java.version") + " for the generator";
    }

    /// Returns the memory that no process uses, and that the kernel can therefore use to cache files.
    public static long availableMib() throws IOException {
        return Files.readAllLines(Path.of("/proc/meminfo")).stream()
                .filter(line -> line.startsWith("MemAvailable:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) / 1024)
                .sum();
    }

    /// Returns the first line that a program prints for `--version`.
    ///
    /// @throws IOException if the program is not installed
    public static String version(String program) throws IOException {
        return Commands.run(List.of(program, "--version"))
                .output()
                .lines()
                .findFirst()
                .orElse(program);
    }

    /// Describes the file system of a directory.
    ///
    /// @throws IOException if the file system is in memory, where syncs cost nothing
    public static String disk(Path folder) throws IOException {
        FileStore store = Files.getFileStore(folder);
        if (store.type().equals("tmpfs") || store.type().equals("ramfs")) {
            throw new IOException(
                    folder + " is in memory (" + store.type() + "): choose a directory on a disk with --data");
        }
        return "data on " + store.type() + " of " + store.name();
    }
}
