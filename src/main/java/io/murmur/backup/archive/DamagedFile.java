package io.murmur.backup.archive;

import java.io.IOException;

/// A file of a backup is missing, or does not have the content that was written.
public final class DamagedFile extends IOException {

    private static final long serialVersionUID = 1;

    /// @param problem continues a sentence that starts with the file
    DamagedFile(String file, String problem) {
        super("the backup is damaged: " + file + " " + problem);
    }
}
