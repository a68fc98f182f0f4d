package io.murmur.storage.failure;

import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;

/// Turns I/O exceptions into messages for operators. Java's own messages often contain only the path.
public final class FileErrors {

    private FileErrors() {}

    /// Returns a message that names the file and the problem.
    public static String describe(Throwable failure) {
        return switch (failure) {
            case AccessDeniedException denied ->
                denied.getFile() + ": permission denied for user " + System.getProperty("user.name")
                        + "; give this user access (chown), or start as a user that has access";
            case NoSuchFileException missing -> missing.getFile() + " does not exist";
            case FileAlreadyExistsException file -> file.getFile() + " exists, but is not a directory";
            case NotDirectoryException file -> file.getFile() + " is not a directory";
            case FileSystemException other when other.getReason() != null -> other.getFile() + ": " + other.getReason();
            default -> failure.getMessage() == null ? failure.toString() : failure.getMessage();
        };
    }

    /// Returns whether `failure` was caused by a full disk or an exceeded quota. Such a failure ends when space is
    /// freed.
    public static boolean isDiskFull(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        return message.contains("No space left")
                || message.contains("quota exceeded")
                || message.contains("the disk has too little free space");
    }
}
