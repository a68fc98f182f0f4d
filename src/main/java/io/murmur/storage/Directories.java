package io.murmur.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Operations on whole directories.
public final class Directories {

    private static final Path LOST_AND_FOUND = Path.of("lost+found");

    private Directories() {}

    /// Returns the direct children of `directory`. Leaves out `lost+found`, which exists at mount points and which only
    /// root may read.
    public static List<Path> listEntries(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(entry -> !entry.endsWith(LOST_AND_FOUND)).toList();
        }
    }

    /// Returns all regular files below `directory`, sorted by name.
    static List<Path> listFilesRecursively(Path directory) throws IOException {
        List<Path> regularFiles = new ArrayList<>();
        for (Path entry : listEntries(directory)) {
            try (Stream<Path> files = Files.walk(entry)) {
                files.filter(Files::isRegularFile).forEach(regularFiles::add);
            }
        }
        return regularFiles.stream().sorted().toList();
    }

    /// Deletes `directory` with its content, if it exists.
    public static void delete(Path directory) throws IOException {
        if (Files.exists(directory)) {
            deleteContents(directory);
            Files.delete(directory);
        }
    }

    /// Deletes the content of `directory`.
    static void deleteContents(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            // The walk lists `directory` itself first, and parents before their children. Skip it, and delete the
            // children first.
            for (Path file : files.skip(1).toList().reversed()) {
                Files.delete(file);
            }
        }
    }
}
