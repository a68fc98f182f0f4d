package io.murmur.storage;

import java.io.IOException;

/// The highest feature level whose data a data directory may hold. Releases with a lower level refuse the directory.
public interface DirectoryLevel {

    int level();

    /// Raises the level, unless it is as high already. That is durable when this method returns.
    void raiseLevel(int level) throws IOException;
}
