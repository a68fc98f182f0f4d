package io.murmur.node;

import io.murmur.cluster.features.Feature;
import io.murmur.config.BadSettings;
import io.murmur.config.settings.DataLocation;
import io.murmur.config.settings.NodeResources;
import io.murmur.config.settings.NodeSettings;
import io.murmur.membership.peers.FeatureTracker;
import io.murmur.membership.recovery.SecondClusterMark;
import io.murmur.membership.rejoin.ClusterNote;
import io.murmur.membership.rejoin.OldData;
import io.murmur.storage.AcceptLossFile;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.Identity;
import io.murmur.storage.LayoutFile;
import io.murmur.storage.Opening;
import io.murmur.storage.OriginFile;
import io.murmur.storage.StateFile;
import io.murmur.storage.failure.FileErrors;
import io.murmur.storage.rows.RowFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An open data directory that has been checked against the settings of the node.
///
/// @param wasCleanShutdown whether the previous run closed the directory cleanly
/// @param lanes the number of lanes in the directory, which may differ from the configured number
/// @param oldData the data that was set aside in the directory
/// @param origin knows whether the directory is a copy
/// @param note the note of the cluster, which is beside the directory
record OpenDataDirectory(
        DataDirectory dataDirectory,
        boolean wasCleanShutdown,
        int lanes,
        OldData oldData,
        OriginFile origin,
        ClusterNote note) {

    private static final Logger LOG = LoggerFactory.getLogger(OpenDataDirectory.class);

    /// Opens the node's data directory.
    ///
    /// @param fatal called with a message if a write to the directory fails
    static OpenDataDirectory open(NodeSettings settings, boolean acceptLoss, Consumer<String> fatal)
            throws StartRefused {
        DataLocation location = settings.place().dataLocation();
        try {
            Path path = DataSearch.find(location);
            if (settings.selfRepair().isEnabled()) {
                OldData.setAsideIfLost(path, settings.place().name());
            }
            ClusterNote note = new ClusterNote(
                    location.path(), settings.place().name(), settings.cluster().terms());
            note.markIfOutgrown(path);
            boolean acceptsLoss = acceptLoss || AcceptLossFile.existsIn(path);
            Opening opening = open(path, settings, acceptsLoss, fatal);
            if (opening instanceof Opening.Refused refused
                    && refused.reason() == Opening.Reason.DAMAGED
                    && settings.selfRepair().isEnabled()
                    && OldData.giveUpIfDamaged(path, settings.place().name(), settings.storage())) {
                opening = open(path, settings, acceptsLoss, fatal);
            }
            return switch (opening) {
                case Opening.Refused(_, var message) ->
                    throw new StartRefused(AcceptLossFile.appendHint(message, path));
                case Opening.Opened opened -> {
                    DataSearch.markAsLocated(location, path);
                    yield validate(opened, settings, acceptsLoss, note);
                }
            };
        } catch (BadSettings badSettings) {
            throw new StartRefused(badSettings.getMessage());
        } catch (IOException failure) {
            throw new StartRefused(
                    "the data directory " + location.path() + " (murmur.node.data) cannot be used: "
                            + FileErrors.describe(failure),
                    failure);
        }
    }

    private static Opening open(Path path, NodeSettings settings, boolean acceptLoss, Consumer<String> fatal)
            throws IOException {
        return DataDirectory.open(
                path,
                settings.storage(),
                acceptLoss,
                new SecureRandom(),
                failure -> fatal.accept(
                        "a write to the data directory failed, and the state of the disk is unknown until the log"
                                + " has been read again: " + failure.getMessage()));
    }

    private static OpenDataDirectory validate(
            Opening.Opened opened, NodeSettings settings, boolean acceptsLoss, ClusterNote note)
            throws StartRefused, IOException {
        DataDirectory dataDirectory = opened.dataDirectory();
        int lanes;
        OldData oldData;
        OriginFile origin;
        try {
            String secondClusterRefusal = SecondClusterMark.refusalReason(dataDirectory);
            if (secondClusterRefusal != null) {
                throw new StartRefused(secondClusterRefusal);
            }
            lanes = resolveLaneCount(dataDirectory, settings);
            checkFeatureLevel(dataDirectory);
            oldData = OldData.open(dataDirectory, settings.place().name());
            origin = OriginFile.open(dataDirectory.path(), acceptsLoss || opened.fresh() || opened.lossAccepted());
            // The operator's permission to accept data loss is valid for one start only.
            AcceptLossFile.delete(dataDirectory.path());
        } catch (IOException | StartRefused failed) {
            dataDirectory.close();
            throw failed;
        }
        LOG.info(
                "Data directory {} of node {}: {}",
                dataDirectory.path(),
                dataDirectory.identity().node(),
                opened.fresh() ? "new" : opened.clean() ? "stopped cleanly" : "was not stopped cleanly, recovering");
        if (origin.isCopy()) {
            LOG.info("This data directory is a copy, which serves only when all members have confirmed it");
        }
        LOG.info(NodeResources.summary(settings, lanes));
        if (dataDirectory.isRebuilding()) {
            LOG.warn("This data directory lost data: until it is rebuilt, this node stores writes, but neither"
                    + " acknowledges them nor answers reads");
        }
        return new OpenDataDirectory(dataDirectory, opened.clean(), lanes, oldData, origin, note);
    }

    /// Closes the data directory cleanly.
    void close() throws IOException {
        origin.close();
        dataDirectory.close();
    }

    /// Refuses a directory whose cluster uses a higher feature level than this release has. Also raises the feature
    /// level of the directory immediately if data in a newer format can arrive before [FeatureTracker] would raise
    /// it.
    private static void checkFeatureLevel(DataDirectory directory) throws StartRefused, IOException {
        int clusterLevel = new StateFile<>(directory.file(FeatureTracker.FILE), FeatureTracker.FORM)
                .read()
                .commonLevel();
        if (clusterLevel > Feature.ownLevel()) {
            throw new StartRefused("the cluster of the data directory " + directory.path() + " uses feature level "
                    + clusterLevel + ", but this release has level " + Feature.ownLevel()
                    + ". Start the release that the other nodes run.");
        }
        // This release writes data that releases before 0.4 cannot read, regardless of the cluster's feature
        // level.
        boolean mayHaveOldFormat = directory.level() == Identity.LEVEL_OF_FORMAT_1 && clusterLevel < directory.level();
        if (mayHaveOldFormat) {
            RowFiles.requireSpaceToMigrate(directory.path());
        }
        // A restored directory does not know which level the cluster has reached since the backup.
        if (mayHaveOldFormat || directory.isRebuilding()) {
            directory.raiseLevel(Feature.ownLevel());
        }
    }

    private static int resolveLaneCount(DataDirectory dataDirectory, NodeSettings settings)
            throws StartRefused, IOException {
        return switch (LayoutFile.lanes(dataDirectory, settings.lanes())) {
            case LayoutFile.Verdict.Refused(var message) ->
                throw new StartRefused(AcceptLossFile.appendHint(message, dataDirectory.path()));
            case LayoutFile.Verdict.Accepted(var lanes, var warning) -> {
                // A default follows the cores, and may differ from the directory without any mistake by the operator.
                if (warning != null && settings.resources().areLanesChosen()) {
                    LOG.warn(warning);
                }
                yield lanes;
            }
        };
    }
}
