package io.murmur.cli.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The account that will run the node whose configuration is being checked. The check is usually run by root, which
/// can read everything, while the service runs as a less privileged user.
///
/// @param name the name of the account, as used in the suggested shell commands
/// @param unit the systemd unit that starts the node; null if there is none
/// @param isCertain whether it is certain that this account runs the node
record ServiceUser(String name, Account account, @Nullable ServiceUnit unit, boolean isCertain) {

    /// The directories in which systemd looks for units, in order of precedence.
    private static final List<Path> UNIT_DIRECTORIES =
            List.of(Path.of("/etc/systemd/system"), Path.of("/usr/lib/systemd/system"), Path.of("/lib/systemd/system"));
    private static final String ROOT = "root";
    /// The account that `config/murmur.service` names.
    private static final String DEFAULT_USER = "murmur";
    /// An account that has only the permissions that all accounts have.
    private static final String UNPRIVILEGED_USER = "nobody";

    /// Finds the account that runs a node.
    @FunctionalInterface
    interface Finder {

        /// Returns the account that runs the node, or null if that is the account of this process.
        ///
        /// @param configuration the absolute path of the node's configuration file
        /// @param dataDirectory the node's data directory, which may not exist yet
        @Nullable
        ServiceUser find(Path configuration, Path dataDirectory) throws IOException;
    }

    /// Finds the account from the installed systemd unit, or else from the owner of the data directory. Returns
    /// null unless this process runs as root.
    static @Nullable ServiceUser detect(Path configuration, Path dataDirectory) throws IOException {
        if (!ROOT.equals(System.getProperty("user.name"))) {
            return null;
        }
        ServiceUnit unit = null;
        for (Path directory : UNIT_DIRECTORIES) {
            // The first directory that has the unit wins.
            unit = unit == null ? ServiceUnit.readInstalled(directory, configuration) : unit;
        }
        String user = unit == null ? null : unit.user();
        if (user == null && Files.exists(dataDirectory)) {
            user = Files.getOwner(dataDirectory).getName();
        }
        if (user != null) {
            // Root has every permission, so there is nothing to check.
            return user.equals(ROOT) ? null : new ServiceUser(user, Account.ofSystem(user), unit, true);
        }
        // If the account does not exist yet, assume that it will have only the permissions that all accounts have.
        return new ServiceUser(
                DEFAULT_USER,
                Account.ofSystem(Account.exists(DEFAULT_USER) ? DEFAULT_USER : UNPRIVILEGED_USER),
                unit,
                false);
    }
}
