package io.murmur.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The file that an operator creates to accept a data loss for one start. It replaces the flag `--accept-loss` when a
/// service manager starts the node.
///
/// A flag in a service unit would apply to every restart and hide the next loss. This file is deleted by the start
/// that uses it.
public final class AcceptLossFile {

    /// The name of the file in the data directory. The file may be empty.
    public static final String NAME = "accept-loss";

    private static final String FLAG = "--accept-loss";

    private AcceptLossFile() {}

    /// Returns whether the data directory contains the file.
    public static boolean existsIn(Path directory) {
        return Files.exists(directory.resolve(NAME));
    }

    /// Deletes the file durably. Must be called only after the loss has been persisted.
    public static void delete(Path directory) throws IOException {
        if (Files.deleteIfExists(directory.resolve(NAME))) {
            DurableFile.syncDirectory(directory);
        }
    }

    /// Appends a hint about this file to a message that recommends the flag. Returns other messages unchanged.
    public static String appendHint(String message, Path directory) {
        return message.contains(FLAG)
                ? message + (message.endsWith(".") ? "" : ".")
                        + " If a service manager starts the node, create the file " + directory.resolve(NAME)
                        + " instead of giving " + FLAG + ": it applies to one start."
                : message;
    }
}
