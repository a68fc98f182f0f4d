package io.murmur.protection;

import io.murmur.access.rules.User;
import io.murmur.access.rules.UserTable;
import io.murmur.config.BadSettings;
import io.murmur.config.settings.DataLocation;
import io.murmur.config.settings.NodeSettings;
import io.murmur.config.settings.Protection;
import io.murmur.config.settings.ProtectionSettings;
import io.murmur.storage.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Refuses to start a node whose data directory was protected by passwords or TLS, if the configuration has lost that
/// protection. The configuration can switch a protection off, but it must do so explicitly.
final class LostProtectionCheck {

    private LostProtectionCheck() {}

    /// Checks the settings against the protections that the data directory has recorded.
    ///
    /// @param isLocal whether the node is reachable only from this machine. In that case only the password is
    ///     checked.
    static void check(NodeSettings settings, boolean isLocal) throws BadSettings {
        Path directory = directoryOf(settings.place().dataLocation());
        Set<Protection> lost = EnumSet.noneOf(Protection.class);
        try {
            lost.addAll(findLostProtections(directory, settings.protection()));
        } catch (IOException failure) {
            throw new BadSettings(List.of(String.valueOf(failure.getMessage())));
        }
        if (isLocal) {
            lost.retainAll(Set.of(Protection.PASSWORD));
        }
        if (!lost.isEmpty()) {
            throw new BadSettings(List.of(messageFor(directory, lost)));
        }
    }

    private static Path directoryOf(DataLocation location) {
        // Earlier versions resolved a relative path differently, so the data may be at another location.
        Path legacyPath = location.legacyPath();
        return legacyPath != null && Files.exists(legacyPath.resolve(ProtectionFile.NAME))
                ? legacyPath
                : location.path();
    }

    private static Set<Protection> findLostProtections(Path directory, ProtectionSettings settings) throws IOException {
        Set<Protection> lost = EnumSet.noneOf(Protection.class);
        lost.addAll(ProtectionFile.read(new DurableFile(directory.resolve(ProtectionFile.NAME))));
        // A password that an ACL command has set is stored in the data directory. It is lost only if the
        // configuration hides that stored user.
        if (isDefaultUserRestricted(SharedUsers.readTableFrom(directory))) {
            if (settings.overridesDefaultUser()) {
                lost.add(Protection.PASSWORD);
            } else {
                lost.remove(Protection.PASSWORD);
            }
        }
        lost.removeAll(settings.required());
        lost.removeAll(settings.waived());
        return lost;
    }

    /// Returns whether ACL commands have given the user `default` a password or restricted its permissions.
    private static boolean isDefaultUserRestricted(UserTable table) {
        var record = table.records().get(User.DEFAULT);
        String text = record == null ? null : record.text();
        return text != null && !User.parse(User.DEFAULT, text).isOpen();
    }

    private static String messageFor(Path directory, Set<Protection> lost) {
        return "the data directory " + directory + " was protected, but the configuration no longer protects it: "
                + lost.stream().map(Protection::description).collect(Collectors.joining(", "))
                + ". Check for an unset variable, a deleted line or a missing included file. To continue without"
                + " protection, write: "
                + lost.stream().map(Protection::waiver).collect(Collectors.joining(", "));
    }
}
