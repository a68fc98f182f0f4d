package io.murmur.server.http.status;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a node knows of the cluster's backups. Immutable.
///
/// @param feeds the namespaces that have a change feed
/// @param lastBackupAgeSeconds the time since the last complete backup; null if none is known
/// @param restorable the period that the follower has last reported; null if none has, or if no namespace has a feed
/// @param lastRehearsalAgeSeconds the time since the last successful rehearsal; null if none is known
public record Backups(
        List<String> feeds,
        @Nullable Double lastBackupAgeSeconds,
        ClusterDocument.@Nullable Restorable restorable,
        @Nullable Double lastRehearsalAgeSeconds) {

    /// The follower's lag above which a warning is given. A restart of the nodes stays below it.
    private static final double LAG_WARNING_SECONDS = 300;

    public Backups {
        feeds = List.copyOf(feeds);
    }

    /// Returns a warning if a follower has stopped or fallen behind. A feed that never had one may serve only readers.
    public List<String> warnings() {
        return restorable == null || restorable.newestAgeSeconds() <= LAG_WARNING_SECONDS
                ? List.of()
                : List.of("the changes of the last " + Texts.duration(restorable.newestAgeSeconds())
                        + " are not backed up; check that murmur backup follow runs, and read its output");
    }
}
