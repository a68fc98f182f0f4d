package io.murmur.node.configuration;

import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Hides passwords in configuration values that are printed or logged.
final class Secrets {

    private static final String USERS_PREFIX = ConfigurationFile.USERS + ".";
    private static final String RULES_SUFFIX = ".rules";
    private static final String HIDDEN = "\"(hidden)\"";
    private static final String KEY_PASSWORD = "murmur.tls.key-password";

    private static final String JOIN_TOKEN = "murmur.cluster.join-token";

    /// Matches a key that may hold a secret, in a line that cannot be parsed.
    private static final Pattern SECRET_KEY = Pattern.compile("(?i)(?:password|token|secret|rules)\\S*?\\s*[=:]");

    private Secrets() {}

    /// Returns the message of a parse error without the parts of a secret. The parser quotes the tokens into which it
    /// has split a password that lacks its quotation marks, and may notice that only in the next line.
    static String redactParseError(String message, @Nullable ConfigOrigin origin) {
        String file = origin == null ? null : origin.filename();
        if (origin == null
                || file == null
                || !message.contains("'")
                || !mayHoldSecret(Path.of(file), origin.lineNumber())) {
            return message;
        }
        return origin.description()
                + ": this line or the previous one is not valid. The details could show a secret."
                + " Put the value in double quotes, and a backslash before each \\ and \" in it";
    }

    private static boolean mayHoldSecret(Path file, int lineNumber) {
        // A pipe cannot be read again.
        if (!Files.isRegularFile(file)) {
            return true;
        }
        try {
            List<String> lines = Files.readAllLines(file, StandardCharsets.ISO_8859_1);
            return lines.subList(0, Math.clamp(lineNumber, 0, lines.size())).reversed().stream()
                    .filter(line -> !line.isBlank() && !line.strip().startsWith("#"))
                    .limit(2)
                    .anyMatch(SECRET_KEY.asPredicate());
        } catch (IOException _) {
            return true;
        }
    }

    /// Returns whether a value contains a password or another secret.
    static boolean containsSecret(String path, ConfigValue value) {
        return !redact(path, value).equals(value.render(ConfigRenderOptions.concise()));
    }

    /// Returns the value of a key in HOCON syntax, with secrets hidden. Of a user's settings, only the limits and the
    /// rules are shown, and the rules lack their passwords and hashes.
    static String redact(String path, ConfigValue value) {
        String text = value.render(ConfigRenderOptions.concise());
        if (path.equals(KEY_PASSWORD) || (path.equals(JOIN_TOKEN) && !text.equals("\"\""))) {
            return HIDDEN;
        }
        // The limits of a user are the keys that end in "-max".
        if (!path.startsWith(USERS_PREFIX) || path.endsWith("-max")) {
            return text;
        }
        // In ACL rules, > and < precede a password, and # and ! precede its hash. So ">secret" becomes ">...".
        return path.endsWith(RULES_SUFFIX) ? text.replaceAll("([><#!])[^\\s\"]+", "$1...") : HIDDEN;
    }
}
