package io.murmur.node.configuration;

import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;

/// Hides passwords in configuration values that are printed or logged.
final class Secrets {

    private static final String USERS_PREFIX = ConfigurationFile.USERS + ".";
    private static final String RULES_SUFFIX = ".rules";
    private static final String HIDDEN = "\"(hidden)\"";
    private static final String KEY_PASSWORD = "murmur.tls.key-password";

    private static final String JOIN_TOKEN = "murmur.cluster.join-token";

    private Secrets() {}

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
