package io.murmur.config;

import com.typesafe.config.ConfigException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/// Rewrites the parse errors of the Typesafe Config library for operators. The library reports the token that its
/// parser did not expect. This class reports the mistake that usually causes such an error.
final class HoconErrors {

    private static final List<Mistake> MISTAKES = List.of(
            Mistake.of(
                    "(: \\d+: ).*JSON does not allow unescaped newline in quoted strings.*",
                    "$1the closing quotation mark of a string is missing"),
            Mistake.of(
                    "expecting a close parentheses '\\)' here, not: end of file",
                    "the file ends within a block: a closing } is missing"),
            Mistake.of("unbalanced close brace '}' with no open brace.*", "this } closes no block"),
            Mistake.of(
                    "Could not resolve substitution to a value: (\\$\\{.*})",
                    "$1 has no value; set this variable in the environment of the node, or correct its name"),
            Mistake.of(", or you may be able to rename the file \\.properties rather than \\.conf", ""));

    private HoconErrors() {}

    /// A pattern in an error message of the library, and the text that replaces it. The text may refer to groups of
    /// the pattern, such as `$1`.
    private record Mistake(Pattern pattern, String message) {

        static Mistake of(String pattern, String message) {
            return new Mistake(Pattern.compile(pattern), message);
        }
    }

    /// Returns the cause of the error with its file and line, worded as the end of a message.
    static String message(ConfigException cause) {
        String text =
                Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getSimpleName());
        for (Mistake mistake : MISTAKES) {
            text = mistake.pattern.matcher(text).replaceAll(mistake.message);
        }
        return Secrets.redactParseError(text, cause.origin());
    }
}
