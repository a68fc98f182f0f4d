package io.murmur.load.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Folders for the data of a run.
public final class Folders {

    /// Marks a folder as created by a load test. No other folder is ever deleted.
    private static final String MARK = ".load-data";

    private Folders() {}

    /// Creates `folder`, or empties it.
    ///
    /// @throws IOException if it holds files that no earlier run has created
    public static void renew(Path folder) throws IOException {
        if (Files.exists(folder)) {
            delete(folder);
        }
        Files.createDirectories(folder);
        Files.createFile(folder.resolve(MARK));
    }

    /// Copies a folder with all that it holds to a place where there is none.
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
                throw new IOException(folder + " is not empty and not from an earlier run: name another one");
            }
        }
        remove(folder);
    }

    /// Deletes a folder that this run has created, with all that it holds.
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
