package io.murmur.access;

import io.murmur.access.rules.User;
import io.murmur.access.rules.UserEditor;
import io.murmur.bytes.MalformedBytes;
import io.murmur.resp.CommandTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A user that is defined in `murmur.access.users`.
///
/// @param rules rules in the syntax of `ACL SETUSER`, applied to a user without any permissions
/// @param limits the user's resource limits on one node
public record ConfiguredUser(String name, List<String> rules, UserLimits limits) {

    public ConfiguredUser {
        rules = List.copyOf(rules);
    }

    /// Creates a user without limits.
    public ConfiguredUser(String name, List<String> rules) {
        this(name, rules, UserLimits.NONE);
    }

    /// Returns whether a password is given as `#hash`, which is already a complete rule.
    public static boolean isHash(String password) {
        return password.startsWith("#") && Passwords.isHash(password.substring(1));
    }

    /// Validates the name and the rules.
    ///
    /// @throws MalformedBytes if the name or a rule is invalid. The message says which
    public void validate(CommandTable table) {
        User.checkName(name);
        rules.stream().filter(rule -> rule.startsWith("#")).forEach(rule -> Passwords.check(rule.substring(1)));
        // The configuration reader adds a leading `on`, which must not count in the position of an invalid rule.
        withoutPasswords(rules.subList(rules.indexOf("on") == 0 ? 1 : 0, rules.size()), table);
    }

    /// Returns whether any client can log in as this user and do everything. The rules must have passed [#validate].
    boolean isOpen() {
        return withoutPasswords(rules, null).isOpen();
    }

    /// Builds the user with an empty hash in place of each password, because hashing is slow.
    private User withoutPasswords(List<String> words, @Nullable CommandTable table) {
        UserEditor editor = new UserEditor(User.withoutPermissions(name), table);
        words.forEach(rule -> editor.apply(rule.startsWith(">") ? "#" : rule));
        return editor.build();
    }

    /// Returns only the name, because the rules contain passwords.
    @Override
    public String toString() {
        return name;
    }
}
