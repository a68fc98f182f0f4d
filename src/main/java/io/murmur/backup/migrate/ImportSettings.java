package io.murmur.backup.migrate;

import io.murmur.backup.fit.FitSettings;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The user's choices for an [Import].
///
/// @param isDryRun whether to report what would be imported without writing
/// @param replaces whether to overwrite keys that the cluster already has
/// @param keepsExisting whether to skip keys that the cluster already has
/// @param usesNamespaces whether to accept keys whose prefix selects a namespace other than the default one
/// @param usesScan whether to copy from a server with `SCAN` and `DUMP` instead of replicating from it
/// @param spoolDirectory the directory that buffers the server's snapshot and changes; null for the temporary directory
/// @param sourceCaFile the CA certificates for a `rediss://` server; null for those of the JVM
public record ImportSettings(
        boolean isDryRun,
        boolean replaces,
        boolean keepsExisting,
        FitSettings fit,
        boolean usesNamespaces,
        CutOverSettings cutOver,
        boolean usesScan,
        @Nullable Path spoolDirectory,
        @Nullable Path sourceCaFile) {

    /// When and how an import stops following a server. That moment, at which the cluster takes over from Redis, is
    /// the *cut-over*.
    ///
    /// @param isImmediate whether to cut over as soon as the cluster has caught up
    /// @param file the file whose creation starts the cut-over; null for a default name
    /// @param stopsWrites whether the import makes the server reject writes at the cut-over
    public record CutOverSettings(
            boolean isImmediate, @Nullable Path file, boolean stopsWrites) {

        /// Returns whether the user has changed any of these settings from its default.
        public boolean isCustomized() {
            return isImmediate || file != null || stopsWrites;
        }
    }

    /// Returns whether the user has chosen a setting that applies only to an import from a server.
    public boolean needsServer() {
        return cutOver.isCustomized() || usesScan || spoolDirectory != null || sourceCaFile != null;
    }
}
