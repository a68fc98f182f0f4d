package io.murmur.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Operations on whole directories.
public final class Directories {

    private static final Path OF_FILE_SYSTEM = Path.of("lost+found");

    private Directories() {}

    /// Returns the direct children of `folder`. Leaves out `lost+found`, which exists at mount points and which only
    /// root may read.
    public static List<Path> entriesOf(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(entry -> !entry.endsWith(OF_FILE_SYSTEM)).toList();
        }
    }

    /// Returns all regular files below `folder`, sorted by name.
    static List<Path> filesIn(Path folder) throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path entry : entriesOf(folder)) {
            try (Stream<Path> files = Files.walk(entry)) {
                files.filter(Files::isRegularFile).forEach(found::add);
            }
        }
        return found.stream().sorted().toList();
    }

    /// Deletes `folder` with its content, if it exists.
    public static void delete(Path folder) throws IOException {
        if (Files.exists(folder)) {
            empty(folder);
            Files.delete(folder);
        }
    }

    /// Deletes the content of `folder`.
    static void empty(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.skip(1).toList().reversed()) {
                Files.delete(file);
            }
        }
    }
}
