package io.murmur.storage;

import io.murmur.storage.rows.StoredRows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/// The copies of a shard's rows that are kept before wrong rows are replaced, in case they were the right ones. Each
/// copy is a subdirectory that is named by its time, and consists of hard links. Must be used by one thread at a time.
///
/// A copy takes space as compactions replace the files that it shares. So there are at most three: the oldest, the
/// oldest of the last hour, and the newest. The first two precede the repairs of an incident, and so have the rows that
/// later copies lack.
///
/// @param directory the directory that holds the copies
public record ReplacedRows(Path directory) {

    /// The time after which a copy is deleted.
    public static final long KEEP_MILLIS = Duration.ofDays(7).toMillis();

    private static final long INCIDENT_MILLIS = Duration.ofHours(1).toMillis();

    /// Makes a copy, and returns its path.
    public Path keep(StoredRows rows, long wallMillis) throws IOException {
        Files.createDirectories(directory);
        List<Path> copies = copies();
        long previousMillis = Long.MIN_VALUE;
        for (Path earlier : copies) {
            boolean beginsIncident =
                    previousMillis < wallMillis - INCIDENT_MILLIS && timeOf(earlier) >= wallMillis - INCIDENT_MILLIS;
            if (!earlier.equals(copies.getFirst()) && !beginsIncident) {
                Directories.delete(earlier);
            }
            previousMillis = timeOf(earlier);
        }
        Path copy = directory.resolve(Long.toString(Math.max(wallMillis, previousMillis + 1)));
        rows.linkTo(copy);
        return copy;
    }

    /// Deletes the copies that were made before `wallMillis`.
    public void deleteBefore(long wallMillis) throws IOException {
        for (Path copy : copies()) {
            if (timeOf(copy) < wallMillis) {
                Directories.delete(copy);
            }
        }
    }

    /// Returns the copies, oldest first. Deletes those that a crash has interrupted.
    private List<Path> copies() throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        for (Path entry : Directories.listEntries(directory)) {
            if (entry.getFileName().toString().matches("\\d+\\.tmp")) {
                Directories.delete(entry);
            }
        }
        return Directories.listEntries(directory).stream()
                .filter(entry -> entry.getFileName().toString().matches("\\d{1,18}"))
                .sorted(Comparator.comparingLong(ReplacedRows::timeOf))
                .toList();
    }

    private static long timeOf(Path copy) {
        return Long.parseLong(copy.getFileName().toString());
    }
}
