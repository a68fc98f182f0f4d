package io.murmur.storage.log;

import java.io.IOException;

/// The disk had no space for another segment, so no part of the record was written. The log accepts records again
/// once there is space.
public final class LogFull extends IOException {

    private static final long serialVersionUID = 1L;

    public LogFull() {
        super("the log has no space for this record; nothing was written");
    }
}
