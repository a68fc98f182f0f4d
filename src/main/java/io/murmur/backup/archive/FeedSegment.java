package io.murmur.backup.archive;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;

/// A file with consecutive changes of one namespace. It has at least one [FeedPage] for every stream. All components
/// come from a listing, which therefore shows what can be restored.
///
/// @param home the target that has the file
/// @param series the directory of the file, which stands for its namespace. In a [chain][Chains], it is the chain's
///     name
/// @param from the [digest][FeedEnd#digest] of the positions before the changes
/// @param to the digest of the positions after them
/// @param sinceMillis a time of the cluster at which the feed had reached `from`
/// @param readMillis a time of the cluster at which the feed had reached `to`
/// @param completeMillis all changes up to this time are at or before `to`
public record FeedSegment(
        FeedFiles home,
        String file,
        long bytes,
        String clusterId,
        String series,
        Kind kind,
        String from,
        String to,
        long sinceMillis,
        long readMillis,
        long completeMillis) {

    public enum Kind {
        /// The file has no entry of a flush.
        PLAIN,

        /// The file has entries of a flush.
        FLUSH,

        /// The file is part of a [chain][Chains], and may have entries of a flush.
        CHAIN
    }

    /// Two busy weeks have a quarter of a million files, whose names share these parts.
    public FeedSegment {
        clusterId = clusterId.intern();
        series = series.intern();
    }

    static final Comparator<FeedSegment> ORDER = Comparator.comparingLong(FeedSegment::sinceMillis)
            .thenComparingLong(FeedSegment::readMillis)
            .thenComparingLong(FeedSegment::completeMillis)
            .thenComparing(FeedSegment::file);

    /// Returns the pages. There are none if a follower has replaced this file by a later one, which it does only with
    /// files that have no changes.
    ///
    /// @throws DamagedFile if a file with changes is missing, or if any file is damaged
    public List<FeedPage> read() throws IOException {
        return home.decode(this, home.download(this));
    }

    /// Returns whether the name shows that the file has no changes.
    public boolean isEmpty() {
        return from.equals(to);
    }

    /// Returns the failure for this file, if the changes just before it are missing although the names join.
    public DamagedFile lacksPredecessor() {
        return home.damaged(this, "does not continue the files before it");
    }

    FeedSegment between(String newFrom, long newSinceMillis, String newTo) {
        return new FeedSegment(
                home, file, bytes, clusterId, series, kind, newFrom, newTo, newSinceMillis, readMillis, completeMillis);
    }
}
