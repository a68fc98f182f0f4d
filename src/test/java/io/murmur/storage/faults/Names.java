package io.murmur.storage.faults;

import io.murmur.storage.faults.DiskRecord.Loss;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The names of files, as a list of changes. A power cut keeps a prefix of the list.
final class Names {

    /// A change of one name.
    ///
    /// @param at index of the change in the record
    /// @param from the old name; null for a new file
    /// @param to the new name; null for a deletion
    /// @param file number of the file; unlike an inode it is never used again
    record Change(int at, @Nullable String from, @Nullable String to, int file) {}

    private final List<Change> changes = new ArrayList<>();
    private int durable;

    void add(Change change) {
        changes.add(change);
    }

    /// Records the end of a sync of the file or directory `path` that began at `begun`.
    void synced(int file, int begun, String path) {
        for (int number = durable; number < changes.size(); number++) {
            Change change = changes.get(number);
            boolean ofFile = change.from() == null && change.file() == file;
            boolean covers = ofFile || isIn(path, change.from()) || isIn(path, change.to());
            if (covers && change.at() <= begun) {
                durable = Math.max(durable, number + 1);
            }
        }
    }

    private static boolean isIn(String folder, @Nullable String name) {
        return name != null && Path.of(folder).equals(Path.of(name).getParent());
    }

    /// Returns the names that a power cut leaves, each with its file.
    Map<String, Integer> left(Loss loss, Random random) {
        int kept = loss == Loss.ALL ? durable : durable + random.nextInt(changes.size() - durable + 1);
        Map<String, Integer> names = new TreeMap<>();
        for (Change change : changes.subList(0, kept)) {
            if (change.from() != null) {
                names.remove(change.from());
            }
            if (change.to() != null) {
                names.put(change.to(), change.file());
            }
        }
        return names;
    }
}
