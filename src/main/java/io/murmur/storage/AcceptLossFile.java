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
    public static boolean isIn(Path folder) {
        return Files.exists(folder.resolve(NAME));
    }

    /// Deletes the file durably. Must be called only after the loss has been persisted.
    public static void delete(Path folder) throws IOException {
        if (Files.deleteIfExists(folder.resolve(NAME))) {
            DurableFile.syncFolder(folder);
        }
    }

    /// Appends a hint about this file to a message that recommends the flag. Returns other messages unchanged.
    public static String addTo(String sentence, Path folder) {
        return sentence.contains(FLAG)
                ? sentence + (sentence.endsWith(".") ? "" : ".") + " If a service manager starts the node, create the file "
                        + folder.resolve(NAME) + " instead of giving " + FLAG + ": it applies to one start."
                : sentence;
    }
}
