package io.murmur.backup.archive;

import io.murmur.backup.archive.store.Store;
import java.io.IOException;

/// Thrown when a file of a backup is missing, or its content differs from what was written.
public final class DamagedFile extends IOException {

    private static final long serialVersionUID = 1;

    private final String name;

    /// @param problem the rest of a sentence whose subject is the file, such as "is truncated"
    DamagedFile(Store store, String name, String problem) {
        super("the backup is damaged: " + store.locate(name) + " " + problem);
        this.name = name;
    }

    /// Returns the name of the file within its target.
    public String name() {
        return name;
    }
}
