package io.murmur.access;

import io.murmur.access.rules.User;
import io.murmur.access.rules.UserEditor;
import io.murmur.bytes.MalformedBytes;
import io.murmur.resp.CommandTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A user that is defined in `murmur.access.users`.
///
/// @param words rules in the syntax of `ACL SETUSER`, applied to a user without any permissions
/// @param limits the user's resource limits on one node
public record ConfiguredUser(String name, List<String> words, UserLimits limits) {

    public ConfiguredUser {
        words = List.copyOf(words);
    }

    /// Creates a user without limits.
    public ConfiguredUser(String name, List<String> words) {
        this(name, words, UserLimits.NONE);
    }

    /// Returns whether a password is given as `#hash`, which is already a complete rule.
    public static boolean isHash(String password) {
        return password.startsWith("#") && Passwords.isHash(password.substring(1));
    }

    /// Validates the name and the rules.
    ///
    /// @throws MalformedBytes if the name or a rule is invalid. The message says which
    public void check(CommandTable table) {
        User.checkName(name);
        words.stream().filter(word -> word.startsWith("#")).forEach(word -> Passwords.check(word.substring(1)));
        withoutPasswords(table);
    }

    /// Returns whether any client can log in as this user and do everything. The rules must have passed [#check].
    boolean isOpen() {
        return withoutPasswords(null).isOpen();
    }

    /// Builds the user with an empty hash in place of each password, because hashing is slow.
    private User withoutPasswords(@Nullable CommandTable table) {
        UserEditor editor = new UserEditor(User.blank(name), table);
        words.forEach(word -> editor.apply(word.startsWith(">") ? "#" : word));
        return editor.user();
    }

    /// Returns only the name, because the rules contain passwords.
    @Override
    public String toString() {
        return name;
    }
}
