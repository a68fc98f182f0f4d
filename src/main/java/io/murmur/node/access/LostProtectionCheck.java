package io.murmur.node.access;

import io.murmur.access.rules.User;
import io.murmur.access.rules.UserTable;
import io.murmur.node.configuration.BadSettings;
import io.murmur.node.settings.DataLocation;
import io.murmur.node.settings.NodeSettings;
import io.murmur.node.settings.Protection;
import io.murmur.node.settings.ProtectionSettings;
import io.murmur.storage.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Refuses a data directory that was protected when the configuration does not protect it any more, unless it says so
/// in so many words.
final class LostProtectionCheck {

    private LostProtectionCheck() {}

    /// Checks the settings against what the data directory remembers.
    ///
    /// @param isLocal whether only this machine reaches the node; certificates are not asked for there
    static void require(NodeSettings settings, boolean isLocal) throws BadSettings {
        Path folder = folderOf(settings.place().folder());
        Set<Protection> lost = EnumSet.noneOf(Protection.class);
        try {
            lost.addAll(lostIn(folder, settings.protection()));
        } catch (IOException unreadable) {
            throw new BadSettings(List.of(String.valueOf(unreadable.getMessage())));
        }
        if (isLocal) {
            lost.retainAll(Set.of(Protection.PASSWORD));
        }
        if (!lost.isEmpty()) {
            throw new BadSettings(List.of(sentence(folder, lost)));
        }
    }

    private static Path folderOf(DataLocation location) {
        Path former = location.former();
        return former != null && Files.exists(former.resolve(ProtectionFile.NAME)) ? former : location.path();
    }

    private static Set<Protection> lostIn(Path folder, ProtectionSettings settings) throws IOException {
        Set<Protection> lost = EnumSet.noneOf(Protection.class);
        lost.addAll(ProtectionFile.read(new DurableFile(folder.resolve(ProtectionFile.NAME))));
        if (isDefaultUserClosed(SharedUsers.tableIn(folder))) {
            if (settings.hidesDefaultUser()) {
                lost.add(Protection.PASSWORD);
            } else {
                lost.remove(Protection.PASSWORD);
            }
        }
        lost.removeAll(settings.demanded());
        lost.removeAll(settings.waived());
        return lost;
    }

    /// Whether commands have given the user a password, or taken something from it.
    private static boolean isDefaultUserClosed(UserTable table) {
        var record = table.records().get(User.DEFAULT);
        String text = record == null ? null : record.text();
        return text != null && !User.of(User.DEFAULT, text).isOpen();
    }

    private static String sentence(Path folder, Set<Protection> lost) {
        return "the data directory " + folder + " was protected, and the configuration does not protect it any more: "
                + lost.stream().map(Protection::before).collect(Collectors.joining(", "))
                + ". Look for a variable that is not set, or a line or an included file that is gone. To go on without"
                + " protection, write: "
                + lost.stream().map(Protection::waiver).collect(Collectors.joining(", "));
    }
}
