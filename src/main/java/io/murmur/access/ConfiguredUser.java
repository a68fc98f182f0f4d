package io.murmur.access;

import io.murmur.access.rules.User;
import io.murmur.access.rules.UserEditor;
import io.murmur.bytes.MalformedBytes;
import io.murmur.resp.CommandTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A user of `murmur.access.users`.
///
/// @param words rules as `ACL SETUSER` takes them, applied to a user that may do nothing
/// @param limits of what the user takes up on one node
public record ConfiguredUser(String name, List<String> words, UserLimits limits) {

    public ConfiguredUser {
        words = List.copyOf(words);
    }

    /// A user without limits.
    public ConfiguredUser(String name, List<String> words) {
        this(name, words, UserLimits.NONE);
    }

    /// Whether a password is given as a hash, which is a word of its own.
    public static boolean isHash(String password) {
        return password.startsWith("#") && Passwords.isHash(password.substring(1));
    }

    /// Checks the name and the words.
    ///
    /// @throws MalformedBytes when one is not a rule; the message names it
    public void check(CommandTable table) {
        User.checkName(name);
        words.stream().filter(word -> word.startsWith("#")).forEach(word -> Passwords.check(word.substring(1)));
        withoutPasswords(table);
    }

    /// Whether everybody may do everything as this user. Its words must have been checked.
    boolean isOpen() {
        return withoutPasswords(null).isOpen();
    }

    /// The user with an empty hash for each password, since hashing takes time.
    private User withoutPasswords(@Nullable CommandTable table) {
        UserEditor editor = new UserEditor(User.blank(name), table);
        words.forEach(word -> editor.apply(word.startsWith(">") ? "#" : word));
        return editor.user();
    }

    /// Does not show the words, among which are passwords.
    @Override
    public String toString() {
        return name;
    }
}
