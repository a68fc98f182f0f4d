package io.murmur.backup.restore;

import io.murmur.backup.archive.Manifest;
import io.murmur.backup.load.KeyNames;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Chooses the backup to restore if the user has named neither a backup nor a moment.
public final class DefaultBackup {

    private DefaultBackup() {}

    /// Returns the newest backup, unless the user probably wants an older one. The user must choose in
    /// these cases:
    ///
    /// - The newest backup is empty, and an older backup has keys.
    /// - The target has keys of several clusters. The newest backup still wins if it is of the cluster `clusterId`,
    ///   and no other cluster has more keys. With fewer, it may be of a replacement that has not been restored yet.
    ///
    /// @param backups the candidates, oldest first. There is at least one
    /// @param clusterId the id of the cluster that the backup is restored into
    /// @throws CommandFailed if the user must choose a backup
    public static Manifest choose(List<Manifest> backups, String clusterId) throws CommandFailed {
        Manifest newest = backups.getLast();
        long keysMax = newest.clusterId().equals(clusterId) ? newest.keys() : 0;
        Set<String> seenClusters = new HashSet<>();
        if (newest.keys() > 0) {
            seenClusters.add(newest.clusterId());
        }
        for (Manifest older : backups.reversed()) {
            if (older.keys() > 0 && seenClusters.add(older.clusterId()) && older.keys() > keysMax) {
                String reason = newest.keys() == 0
                        ? "the newest backup has no keys"
                        : "the target has backups of several clusters";
                throw new CommandFailed(
                        ExitCode.USAGE,
                        reason + "; nothing was restored. Choose one from bin/murmur backup list, such as:"
                                + describeChoice(newest) + describeChoice(older));
            }
        }
        return newest;
    }

    private static String describeChoice(Manifest backup) {
        return "\n  --backup " + backup.name() + "  (cluster " + backup.clusterId() + ", "
                + KeyNames.count(backup.keys()) + ")";
    }
}
