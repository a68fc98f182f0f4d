package io.murmur.backup.follow;

import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.Manifest;
import io.murmur.backup.archive.Period;
import io.murmur.backup.changes.FeedSource;
import io.murmur.tool.CommandFailed;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;

/// The cluster that a follower copies, and the machine on which the follower runs. One thread calls all methods.
public interface FollowedCluster {

    /// The namespaces of a cluster. Those that the follower skips are only in `skipped`.
    record Namespaces(String clusterId, SortedSet<String> all, SortedSet<String> withFeeds, Set<String> skipped) {}

    Namespaces namespaces() throws CommandFailed, InterruptedException;

    FeedSource feeds() throws CommandFailed, InterruptedException;

    /// Starts a backup that runs beside the rounds.
    Future<Manifest> startBackup(Archive archive);

    /// Starts other work that runs beside the rounds.
    <T> Future<T> start(Callable<T> work);

    /// Tells the nodes what can be restored.
    void reportRestorable(Period period);

    void reportRehearsal(long finishedMillis);

    /// Drops the connection after a failure. The next call connects again, and reads the password again.
    void disconnect();

    /// Returns this machine's time in milliseconds since 1970.
    long wallMillis();

    /// Returns a time that never goes back, for intervals.
    long monotonicMillis();

    void pause(long millis) throws InterruptedException;
}
