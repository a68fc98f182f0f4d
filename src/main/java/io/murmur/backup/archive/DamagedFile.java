package io.murmur.backup.archive;

import java.io.IOException;

/// Thrown when a file of a backup is missing, or its content differs from what was written.
public final class DamagedFile extends IOException {

    private static final long serialVersionUID = 1;

    /// @param problem the rest of a sentence whose subject is the file, such as "is truncated"
    DamagedFile(String file, String problem) {
        super("the backup is damaged: " + file + " " + problem);
    }
}
