package io.murmur.storage;

import java.io.IOException;

/// A file or database was written by another version of Murmur.
public final class UnknownFormatException extends IOException {

    private static final long serialVersionUID = 1L;

    UnknownFormatException(String message) {
        super(message);
    }

    UnknownFormatException(String subject, long foundFormat, long supportedFormat) {
        super("the " + subject + " has format " + foundFormat + ", this version knows format " + supportedFormat
                + ": start the version of Murmur that wrote it");
    }
}
