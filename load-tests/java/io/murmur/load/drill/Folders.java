package io.murmur.load.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Creates, copies and deletes the data directories of a run.
public final class Folders {

    /// The name of the file that marks a directory as created by a load test. [#renew] never empties a directory
    /// without it.
    private static final String MARK = ".load-data";

    private Folders() {}

    /// Creates the directory, or empties it.
    ///
    /// @throws IOException if it contains files that were not created by an earlier run
    public static void renew(Path folder) throws IOException {
        if (Files.exists(folder)) {
            delete(folder);
        }
        Files.createDirectories(folder);
        Files.createFile(folder.resolve(MARK));
    }

    /// Copies a directory recursively. The destination must not exist.
    public static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> found = Files.list(folder)) {
            if (!Files.exists(folder.resolve(MARK)) && found.findAny().isPresent()) {
                throw new IOException(
                        folder + " is not empty and was not created by an earlier run. Choose another directory.");
            }
        }
        remove(folder);
    }

    /// Recursively deletes a directory that this run has created.
    public static void remove(Path folder) throws IOException {
        List<Path> all;
        try (Stream<Path> found = Files.walk(folder)) {
            all = found.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path path : all) {
            Files.delete(path);
        }
    }
}
