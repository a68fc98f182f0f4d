package io.murmur.config;

import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.murmur.storage.failure.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// Checks the encoding of a configuration file. HOCON is UTF-8, and the Typesafe Config library decodes every file as
/// UTF-8. A file in another encoding would produce wrong keys, names and paths.
final class PlainText {

    private static final String SAVE_AS = "; save it as UTF-8";
    /// The replacement character that the library inserts for invalid UTF-8.
    private static final String REPLACEMENT_CHARACTER = "\uFFFD";
    private static final String CURLY_QUOTES = "\u201C\u201D\u201E\u201F\u2018\u2019\u201A\u00AB\u00BB";

    private PlainText() {}

    /// Returns why the file cannot be used as a configuration, or null if it can.
    static @Nullable String findProblem(Path file) {
        if (Files.isDirectory(file)) {
            return file + " is a directory; name a file in it";
        } else if (Files.exists(file) && !Files.isRegularFile(file)) {
            // A pipe can be read only once, so its content is not checked here.
            return null;
        }
        try {
            return isUtf16(Files.readAllBytes(file))
                    ? file + " is saved as UTF-16, which some editors call Unicode" + SAVE_AS
                    : null;
        } catch (IOException failure) {
            return FileErrors.describe(failure);
        }
    }

    /// Returns whether the bytes look like UTF-16. UTF-16 usually begins with a byte order mark. Without that mark,
    /// exactly one of the first two bytes of ASCII text is 0.
    private static boolean isUtf16(byte[] bytes) {
        if (bytes.length < 2) {
            return false;
        }
        boolean hasByteOrderMark = (bytes[0] == (byte) 0xFF && bytes[1] == (byte) 0xFE)
                || (bytes[0] == (byte) 0xFE && bytes[1] == (byte) 0xFF);
        return hasByteOrderMark || (bytes[0] == 0) != (bytes[1] == 0);
    }

    /// Reports each string that was decoded incorrectly or begins with a typographic quote. Comments are ignored. A
    /// message never quotes a value, because even a variable outside `murmur` may hold a password.
    ///
    /// @param path the keys that lead to `value`, separated by dots
    static void check(String path, ConfigValue value, Problems problems) {
        switch (value) {
            case ConfigObject block ->
                block.forEach((key, inner) -> {
                    // Only a key that will be reported is looked up in the file.
                    boolean isHidden =
                            (isUnusable(key) || (inner.unwrapped() instanceof String text && isUnusable(text)))
                                    && Secrets.mayBePartOfSecret(path, key, inner);
                    String innerPath = (path.isEmpty() ? "" : path + ".") + (isHidden ? "(hidden)" : key);
                    checkText(key, "the key " + innerPath, inner, problems);
                    check(innerPath, inner, problems);
                });
            case ConfigList list -> list.forEach(element -> check(path, element, problems));
            default -> {
                if (value.unwrapped() instanceof String text) {
                    checkText(text, "the value of " + path, value, problems);
                }
            }
        }
    }

    private static boolean isUnusable(String text) {
        return text.contains(REPLACEMENT_CHARACTER) || (!text.isEmpty() && CURLY_QUOTES.indexOf(text.charAt(0)) >= 0);
    }

    private static void checkText(String text, String name, ConfigValue value, Problems problems) {
        String where = name + " (" + value.origin().description() + ") ";
        if (text.contains(REPLACEMENT_CHARACTER)) {
            problems.add(where + "contains bytes that are not valid UTF-8" + SAVE_AS
                    + ". For a variable, also check that the locale is UTF-8");
        } else if (isUnusable(text)) {
            problems.add(where + "begins with a typographic quote; write plain ones: \"");
        }
    }
}
