package io.murmur.storage.failure;

import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;

/// Describes I/O errors of files. The messages of Java's exceptions often contain only the path.
public final class FileTrouble {

    private FileTrouble() {}

    /// A message that names the file, the problem, and who can solve it.
    public static String sentence(Throwable failure) {
        return switch (failure) {
            case AccessDeniedException denied ->
                denied.getFile() + ": permission denied for user " + System.getProperty("user.name")
                        + "; let this user have it (chown), or start as the user who has";
            case NoSuchFileException missing -> missing.getFile() + " does not exist";
            case FileAlreadyExistsException file -> file.getFile() + " is there, but is no folder";
            case NotDirectoryException file -> file.getFile() + " is no folder";
            case FileSystemException other when other.getReason() != null -> other.getFile() + ": " + other.getReason();
            default -> failure.getMessage() == null ? failure.toString() : failure.getMessage();
        };
    }

    /// Whether `failure` came from a full disk, or from a user's quota. It ends when somebody makes room.
    public static boolean isLackOfRoom(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        return message.contains("No space left")
                || message.contains("quota exceeded")
                || message.contains("the disk has too little room");
    }
}
