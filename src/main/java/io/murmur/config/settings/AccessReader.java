package io.murmur.config.settings;

import com.typesafe.config.ConfigUtil;
import io.murmur.access.AccessSettings;
import io.murmur.access.ConfiguredUser;
import io.murmur.access.KnownCommands;
import io.murmur.access.UserLimits;
import io.murmur.access.rules.User;
import io.murmur.bytes.MalformedBytes;
import io.murmur.config.ConfigReader;
import io.murmur.config.MissingVariable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads `murmur.access`.
public final class AccessReader {

    /// The key of [AccessSettings#mayBeOpen].
    public static final String MAY_BE_OPEN = "dangerously-open-to-the-network";

    private static final String PASSWORD = "password";
    private static final String PASSWORDS = "passwords";
    private static final String RULES = "rules";
    private static final String CONNECTIONS_MAX_KEY = "connections-max";
    private static final String COMMANDS_MAX_KEY = "commands-max";
    private static final String BYTES_MAX_KEY = "bytes-max";
    private static final List<String> USER_KEYS =
            List.of(PASSWORD, PASSWORDS, RULES, CONNECTIONS_MAX_KEY, COMMANDS_MAX_KEY, BYTES_MAX_KEY);
    private static final long KIB = 1L << 10;
    private static final long TIB = 1L << 40;

    private AccessReader() {}

    /// Reads the access settings. The result must not be used if problems were recorded.
    ///
    /// @param access the settings below `murmur.access`
    static AccessSettings read(ConfigReader access) {
        Map<String, Boolean> words = new LinkedHashMap<>();
        words.put("true", true);
        words.put("false", false);
        return new AccessSettings(users(access.at("users")), access.choice(MAY_BE_OPEN, words));
    }

    /// Returns a warning for each user with a password that begins or ends with white space. Such a password is used
    /// unchanged, because clients that read the same secret already send it that way.
    static List<String> warningsOf(List<ConfiguredUser> users) {
        return users.stream()
                .filter(user -> user.rules().stream().anyMatch(AccessReader::addsPaddedPassword))
                .map(user -> "murmur.access.users." + ConfigUtil.joinPath(user.name())
                        + ": a password begins or ends with a line break or other white space, which clients must"
                        + " send too. If that is not intended, create the secret with printf %s instead of echo")
                .toList();
    }

    private static boolean addsPaddedPassword(String rule) {
        return rule.startsWith(">")
                && !rule.substring(1).equals(rule.substring(1).strip());
    }

    /// Reads the configured users. The user `default` is included only if at least one of its keys is set.
    ///
    /// @param users the settings below `murmur.access.users`
    static List<ConfiguredUser> users(ConfigReader users) {
        List<ConfiguredUser> configuredUsers = new ArrayList<>();
        for (String name : users.blockNames()) {
            ConfigReader userConfig = users.at(ConfigUtil.joinPath(name), User.DEFAULT);
            boolean isDefault = name.equals(User.DEFAULT);
            if (users.missingVariableAt(ConfigUtil.joinPath(name)) != null) {
                users.reject(ConfigUtil.joinPath(name), "a block with a password");
            } else if (!isDefault && !userConfig.isSet(RULES)) {
                userConfig.reject(RULES, "what the user may do, such as \"~app:* +@read\"");
            } else if (!isDefault
                    || USER_KEYS.stream()
                            .anyMatch(key -> userConfig.isSet(key) || userConfig.missingVariableAt(key) != null)) {
                configuredUsers.add(readUser(userConfig, name));
            }
        }
        if (!configuredUsers.isEmpty()) {
            validateRules(configuredUsers, users);
        }
        return configuredUsers;
    }

    /// Reads one user. The passwords are added after the rules, because the rules `nopass` and `reset` would remove
    /// them.
    ///
    /// A user is rejected if its only password is an unset variable, because the node would otherwise serve
    /// everybody. The user `default` is also rejected if its rules are an unset variable, because without rules it
    /// has all permissions.
    private static ConfiguredUser readUser(ConfigReader userConfig, String name) {
        // The user is described by the arguments of ACL SETUSER, for example: on ~app:* +@read >secret
        List<String> words = new ArrayList<>();
        words.add("on");
        if (userConfig.isSet(RULES)) {
            words.addAll(List.of(userConfig
                    .text(RULES, "rules as ACL SETUSER takes them")
                    .trim()
                    .split("\\s+")));
        } else if (userConfig.missingVariableAt(RULES) != null) {
            userConfig.reject(RULES, "rules as ACL SETUSER takes them, or left out");
        } else if (name.equals(User.DEFAULT)) {
            words.addAll(List.of("nopass", "~*", "&*", "+@all"));
        }
        List<String> passwords = new ArrayList<>();
        if (userConfig.isSet(PASSWORD)) {
            passwords.add(userConfig.text(PASSWORD, "a password that is not empty"));
        }
        if (userConfig.isSet(PASSWORDS)) {
            List<String> listedPasswords = userConfig.texts(PASSWORDS, "a list of passwords");
            if (listedPasswords.contains("")) {
                userConfig.reject(PASSWORDS, "a list of passwords, none of them empty");
            }
            passwords.addAll(listedPasswords);
        }
        MissingVariable variable = missingPassword(userConfig);
        // `TEXT` means that the variable is only a part of a password, which would be weaker without it.
        if (variable != null && (passwords.isEmpty() || variable.effect() == MissingVariable.Effect.TEXT)) {
            userConfig.reject(
                    variable.affects(userConfig.pathOf(PASSWORD)) ? PASSWORD : PASSWORDS, "a password, or left out");
        } else if (passwords.isEmpty() && words.stream().noneMatch(AccessReader::makesPasswordOptional)) {
            userConfig.reject(PASSWORD, "a password, or rules must say nopass or off");
        }
        passwords.forEach(password -> words.add(ConfiguredUser.isHash(password) ? password : ">" + password));
        return new ConfiguredUser(name, words, readLimits(userConfig));
    }

    private static @Nullable MissingVariable missingPassword(ConfigReader userConfig) {
        MissingVariable variable = userConfig.missingVariableAt(PASSWORD);
        return variable == null ? userConfig.missingVariableAt(PASSWORDS) : variable;
    }

    private static UserLimits readLimits(ConfigReader userConfig) {
        return new UserLimits(
                userConfig.isSet(CONNECTIONS_MAX_KEY)
                        ? userConfig.integer(CONNECTIONS_MAX_KEY, 1, 1_000_000)
                        : UserLimits.NONE.connectionsMax(),
                userConfig.isSet(COMMANDS_MAX_KEY)
                        ? userConfig.integer(COMMANDS_MAX_KEY, 1, 1_000_000)
                        : UserLimits.NONE.commandsMax(),
                userConfig.isSet(BYTES_MAX_KEY)
                        ? userConfig.size(BYTES_MAX_KEY, KIB, TIB)
                        : UserLimits.NONE.bytesMax());
    }

    /// Returns whether a rule makes a separate password setting unnecessary.
    private static boolean makesPasswordOptional(String rule) {
        return rule.equals("nopass") || rule.equals("off") || rule.startsWith("#") || rule.startsWith(">");
    }

    private static void validateRules(List<ConfiguredUser> configuredUsers, ConfigReader users) {
        for (ConfiguredUser user : configuredUsers) {
            try {
                user.validate(KnownCommands.TABLE);
            } catch (MalformedBytes invalid) {
                users.problems().add(users.pathOf(ConfigUtil.joinPath(user.name())) + ": " + invalid.getMessage());
            }
        }
    }
}
