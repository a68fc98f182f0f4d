package io.murmur.config;

import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import io.murmur.access.rules.UserEditor;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Hides passwords in configuration values that are printed or logged.
final class Secrets {

    private static final String USERS_PREFIX = ConfigurationFile.USERS + ".";
    private static final String RULES_SUFFIX = ".rules";
    private static final String HIDDEN = "\"(hidden)\"";
    private static final String KEY_PASSWORD = "murmur.tls.key-password";

    private static final String JOIN_TOKEN = "murmur.cluster.join-token";

    /// Matches a key that may hold a secret, including misspelled keys and those of Redis.
    private static final Pattern SECRET_KEY = Pattern.compile("(?i)pas+w|token|secret|rules|requirepass|masterauth");

    /// Matches the paths of the blocks that have secrets.
    private static final Pattern SECRET_BLOCK = Pattern.compile("murmur\\.(?:access|tls|cluster|links)\\b.*");

    /// Matches the ACL rules that may be shown. Any other word may be a password, or the rest of one with a space.
    private static final Pattern PUBLIC_RULE = Pattern.compile("(?i)on|off|nopass|reset(?:pass|keys|channels)?"
            + "|all(?:keys|channels|commands)|nocommands|(?:%[RW]+)?~.*|&.*|[+-]@?[a-z|._-]+");

    private static final Pattern WORD = Pattern.compile("\\S+");

    private Secrets() {}

    /// Returns the message of a parse error without the parts of a secret. The parser quotes the tokens into which it
    /// has split a password that lacks its quotation marks, and may notice that only in the next line.
    static String redactParseError(String message, @Nullable ConfigOrigin origin) {
        if (origin == null || !message.contains("'")) {
            return message;
        }
        List<String> lines = linesUpTo(origin);
        if (lines != null
                && lines.reversed().stream()
                        .filter(line -> !line.isBlank() && !line.strip().startsWith("#"))
                        .limit(2)
                        .noneMatch(SECRET_KEY.asPredicate())) {
            return message;
        }
        return origin.description()
                + ": this line or the previous one is not valid. The details could show a secret."
                + " Put the value in double quotes, and a backslash before each \\ and \" in it";
    }

    /// Returns whether a key may be a part of a secret. Without quotation marks, `password = ab,cd=ef` has the key
    /// `cd`.
    ///
    /// @param parent the path of the block that has the key
    static boolean mayBePartOfSecret(String parent, String key, ConfigValue value) {
        List<String> lines = linesUpTo(value.origin());
        if (lines == null) {
            return SECRET_BLOCK.matcher(parent).matches();
        }
        String line = lines.isEmpty() ? "" : lines.getLast();
        int start = line.lastIndexOf(key);
        // A key with a space results from a missing equals sign.
        return SECRET_KEY
                .matcher(start < 0 || key.contains(" ") ? line : line.substring(0, start))
                .find();
    }

    /// Returns the lines of a file up to that of `origin`, or null if the file cannot be read again. Returns no lines
    /// if the origin is not a file.
    private static @Nullable List<String> linesUpTo(ConfigOrigin origin) {
        String name = origin.filename();
        // `HoconFile` passes some files as text, and only names them in the description.
        File file = new File(name == null ? origin.withLineNumber(-1).description() : name);
        if (!file.isFile()) {
            return name == null ? List.of() : null;
        }
        try {
            List<String> lines = Files.readAllLines(file.toPath(), StandardCharsets.ISO_8859_1);
            return lines.subList(0, Math.clamp(origin.lineNumber(), 0, lines.size()));
        } catch (IOException _) {
            return null;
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
        boolean isMisplacedBlock =
                (value instanceof ConfigObject || (value instanceof ConfigList && text.contains("{")))
                        && SECRET_KEY.matcher(text).find();
        // A URL with an at sign contains a password.
        boolean isLinkSecret = path.equals("murmur.links.password")
                ? value.unwrapped() != null
                : path.startsWith("murmur.links") && text.contains("@");
        if (path.equals(KEY_PASSWORD)
                || isLinkSecret
                || (path.equals(JOIN_TOKEN) && !text.equals("\"\""))
                || USERS_PREFIX.startsWith(path + ".")
                || isMisplacedBlock) {
            return HIDDEN;
        }
        // The limits of a user are the keys that end in "-max".
        if (!path.startsWith(USERS_PREFIX) || path.endsWith("-max")) {
            return text;
        } else if (!path.endsWith(RULES_SUFFIX)) {
            return HIDDEN;
        }
        return switch (value.unwrapped()) {
            case null -> text;
            case String rules ->
                ConfigUtil.quoteString(
                        WORD.matcher(rules).replaceAll(rule -> Matcher.quoteReplacement(redactRule(rule.group()))));
            default -> HIDDEN;
        };
    }

    private static String redactRule(String rule) {
        return PUBLIC_RULE.matcher(rule).matches() ? rule : UserEditor.masked(rule);
    }
}
