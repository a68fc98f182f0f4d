package io.murmur.storage.failure;

import java.io.IOException;
import java.util.List;

/// An operation of the database failed.
///
/// After a failed write the node must stop, because only recovery of the log can find out what the disk holds. A
/// retried sync may report success although the kernel has dropped the data.
public final class StorageFailure extends IOException {

    private static final long serialVersionUID = 1L;

    /// The error messages of the operating system that do not indicate damaged data. The first one omits its
    /// initial letter, so that it matches both "Permission" and "permission".
    private static final List<String> SYSTEM_ERRORS =
            List.of("ermission denied", "No space left on device", "Read-only file system", "Too many open files");

    public StorageFailure(String what, Throwable cause) {
        super(what + ": " + FileErrors.describe(cause), cause);
    }

    public StorageFailure(String what) {
        super(what);
    }

    /// Returns whether the operating system rejected the operation. The data may then be intact.
    public boolean isSystemError() {
        String message = String.valueOf(getMessage());
        return SYSTEM_ERRORS.stream().anyMatch(message::contains);
    }
}
