package io.murmur.backup.archive;

import java.io.IOException;

/// Thrown when a target that should contain an [Archive] is empty or missing, or has only other files.
public final class MissingArchive extends IOException {

    private static final long serialVersionUID = 1;

    /// @param target the path or URL of the target
    MissingArchive(String target) {
        super(target + " holds no online backups: it has no file " + Descriptor.FILE_NAME);
    }
}
