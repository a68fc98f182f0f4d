package io.murmur.access;

import io.murmur.access.rules.User;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The access control settings, from `murmur.access` in the configuration.
///
/// @param users the configured users, which commands cannot change
/// @param mayBeOpen whether a new node may start although any client in its network would have full access
public record AccessSettings(List<ConfiguredUser> users, boolean mayBeOpen) {

    public AccessSettings {
        users = List.copyOf(users);
    }

    /// Returns the configured plaintext password of a user. Returns null if there is none, or if only a hash is
    /// configured.
    public @Nullable String passwordOf(String user) {
        return users.stream()
                .filter(configuredUser -> configuredUser.name().equals(user))
                .flatMap(configuredUser -> configuredUser.rules().stream())
                // In ACL syntax, `>secret` adds a password.
                .filter(rule -> rule.startsWith(">"))
                .findFirst()
                .map(rule -> rule.substring(1))
                .orElse(null);
    }

    /// Returns whether these users alone would let clients do everything without a password.
    public boolean isOpen() {
        // The result is also true if the default user is not configured, because that user is then unrestricted.
        return users.stream().allMatch(user -> !user.name().equals(User.DEFAULT) || user.isOpen());
    }
}
