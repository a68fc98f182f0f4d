package io.murmur.backup.restore;

import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.DamagedFile;
import io.murmur.backup.archive.Manifest;
import io.murmur.backup.load.KeyNames;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;

/// Chooses the backup to restore if the user has not named one.
public final class DefaultBackup {

    private DefaultBackup() {}

    /// Returns the newest backup, unless the user probably wants an older one. The user must choose in two cases:
    ///
    /// - The newest backup is empty, and an older backup has keys.
    /// - The newest backup is not of the cluster `clusterId`, and the target has keys of several clusters.
    ///
    /// @param clusterId the id of the cluster that the backup is restored into
    /// @throws CommandFailed if the user must choose a backup
    public static Manifest choose(Archive archive, String clusterId) throws IOException, CommandFailed {
        // Without a name, `find` returns the newest backup.
        Manifest newest = archive.find(null);
        if (newest.keys() > 0 && newest.clusterId().equals(clusterId)) {
            return newest;
        }
        for (String name : archive.backupNames().reversed()) {
            try {
                failIfAmbiguous(archive.manifest(name), newest);
            } catch (DamagedFile _) {
                // A damaged backup is not an alternative to the newest one.
            }
        }
        return newest;
    }

    private static void failIfAmbiguous(Manifest older, Manifest newest) throws CommandFailed {
        if (older.keys() > 0 && (newest.keys() == 0 || !older.clusterId().equals(newest.clusterId()))) {
            String reason =
                    newest.keys() == 0 ? "the newest backup has no keys" : "the target has backups of several clusters";
            throw new CommandFailed(
                    ExitCode.USAGE,
                    reason + "; nothing was restored. Choose one from bin/murmur backup list, such as:"
                            + describeChoice(newest) + describeChoice(older));
        }
    }

    private static String describeChoice(Manifest backup) {
        return "\n  --backup " + backup.name() + "  (cluster " + backup.clusterId() + ", "
                + KeyNames.count(backup.keys()) + ")";
    }
}
