package io.murmur.access;

import io.murmur.access.rules.User;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Who may use a node, `murmur.access` in the configuration.
///
/// @param users those that commands cannot change
/// @param mayBeOpen whether a new node may start although everybody in its network could use it
public record AccessSettings(List<ConfiguredUser> users, boolean mayBeOpen) {

    public AccessSettings {
        users = List.copyOf(users);
    }

    /// The password of a user as it stands in the configuration; null if there is none, or only its hash.
    public @Nullable String passwordOf(String user) {
        return users.stream()
                .filter(each -> each.name().equals(user))
                .flatMap(each -> each.words().stream())
                .filter(word -> word.startsWith(">"))
                .findFirst()
                .map(word -> word.substring(1))
                .orElse(null);
    }

    /// Whether clients may do everything without a password on a node that knows only these users.
    public boolean isOpen() {
        return users.stream().allMatch(user -> !user.name().equals(User.DEFAULT) || user.isOpen());
    }
}
