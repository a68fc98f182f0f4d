package io.murmur.storage;

import java.io.IOException;

/// The highest feature level whose data a data directory may hold. Releases with a lower level refuse the directory.
public interface DirectoryLevel {

    int level();

    /// Raises the level durably. Does nothing if the level is already at least as high.
    void raiseLevel(int level) throws IOException;
}
