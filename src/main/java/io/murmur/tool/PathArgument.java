package io.murmur.tool;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/// Parses a path that the user gave on the command line.
public final class PathArgument {

    private PathArgument() {}

    /// Parses a path, and rejects a leading `~`. The shell expands `~` only at the start of a word, so `--data=~/x`
    /// would create a directory named `~`.
    ///
    /// @throws IllegalArgumentException if the text starts with `~` or is not a valid path
    public static Path parse(String text) {
        if (text.startsWith("~")) {
            throw new IllegalArgumentException("\"" + text + "\" begins with ~, which the shell has not replaced; write"
                    + " $HOME, or a space in place of = before it (./~ for a file of that name)");
        }
        try {
            return Path.of(text);
        } catch (InvalidPathException unusable) {
            throw new IllegalArgumentException("\"" + text + "\" is not a valid path in the current locale;"
                    + " run the command with LC_ALL=C.UTF-8");
        }
    }
}
