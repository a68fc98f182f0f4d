package io.murmur.server.redis.comparison;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// One request, which may be valid or not.
///
/// @param words the name of the command and its arguments, with one character for each byte
record Variant(Syntax command, List<String> words, Kind kind) {

    enum Kind {
        /// The command with usual values, and at most one option.
        SIMPLE,
        /// The command with usual values, and several options.
        COMBINED,
        /// A request with an argument that is wrong, missing, surplus or at a limit.
        ALTERED,
        /// An example from the list of differences.
        EXAMPLE
    }

    private static final Pattern WORD = Pattern.compile("`([^`]*)`|\\S+");
    private static final Pattern PLAIN_WORD = Pattern.compile("[!-~]+");

    /// Returns whether this is an example, or a usual request with at most one option.
    boolean isBasic() {
        return kind == Kind.SIMPLE || kind == Kind.EXAMPLE;
    }

    /// Splits a line at its spaces. A word that is empty or contains spaces must be in backticks.
    static List<String> split(String line) {
        return WORD.matcher(line)
                .results()
                .map(word -> word.group(1) == null ? word.group() : word.group(1))
                .toList();
    }

    /// Returns words as one printable line, in the format of [#split].
    static String lineOf(List<String> words) {
        return words.stream()
                .map(word -> PLAIN_WORD.matcher(word).matches() ? word : "`" + word.replaceAll("[^ -~]", "?") + "`")
                .collect(Collectors.joining(" "));
    }
}
