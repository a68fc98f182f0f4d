package io.murmur.node.configuration;

import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;

/// Keeps passwords out of what is printed or logged.
final class Secrets {

    private static final String USERS = ConfigurationFile.USERS + ".";
    private static final String RULES = ".rules";
    private static final String HIDDEN = "\"(hidden)\"";
    private static final String KEY_PASSWORD = "murmur.tls.key-password";

    private static final String JOIN_TOKEN = "murmur.cluster.join-token";

    private Secrets() {}

    /// Whether a value has a password.
    static boolean isIn(String path, ConfigValue value) {
        return !shown(path, value).equals(value.render(ConfigRenderOptions.concise()));
    }

    /// The value of a key as HOCON. Of a user it shows only rules, without passwords and hashes.
    static String shown(String path, ConfigValue value) {
        String text = value.render(ConfigRenderOptions.concise());
        if (path.equals(KEY_PASSWORD) || (path.equals(JOIN_TOKEN) && !text.equals("\"\""))) {
            return HIDDEN;
        }
        if (!path.startsWith(USERS) || path.endsWith("-max")) {
            return text;
        }
        return path.endsWith(RULES) ? text.replaceAll("([><#!])[^\\s\"]+", "$1...") : HIDDEN;
    }
}
