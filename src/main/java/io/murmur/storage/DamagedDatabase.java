package io.murmur.storage;

import io.murmur.cluster.features.Feature;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.rocks.Damage;
import io.murmur.storage.rocks.Database;
import io.murmur.storage.rocks.StorageSettings;
import io.murmur.storage.rows.RowFiles;
import io.murmur.storage.salvage.Salvage;
import io.murmur.storage.tables.Replay;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Replaces a leaderless database that is marked as [damaged][Damage]. The old one becomes `db.damaged`, which only an
/// operator deletes.
///
/// A [Salvage] takes four durable steps:
///
/// 1. Write the copy `db.copy`.
/// 2. Rename it to `db.new`.
/// 3. Rename `db` to `db.damaged`.
/// 4. Rename `db.new` to `db`.
///
/// If the process dies before step 3, the next start begins again. Otherwise [DataDirectoryOpener] takes step 4.
public final class DamagedDatabase {

    static final String OLD = DataDirectory.DATABASE + RowFiles.DAMAGED_SUFFIX;
    static final String UNFINISHED_COPY = "db.copy";

    private static final Logger LOG = LoggerFactory.getLogger(DamagedDatabase.class);

    private final Path directory;
    private final Path database;
    private final Path old;
    private final StorageSettings settings;

    /// @param directory the data directory
    public DamagedDatabase(Path directory, StorageSettings settings) {
        this.directory = directory;
        this.database = directory.resolve(DataDirectory.DATABASE);
        this.old = directory.resolve(OLD);
        this.settings = settings;
    }

    /// Returns why there can be no second database now, or null if there can.
    private @Nullable String obstacle() throws IOException {
        if (Files.exists(old)) {
            return old + " is left from earlier damage. Move that directory away and start again, or replace the disk";
        }
        long spareBytes = Files.getFileStore(directory).getUsableSpace() - settings.reserveBytes();
        return spareBytes < SetAside.sizeOf(database)
                ? "the disk has too little free space for a second copy of it"
                : null;
    }

    /// Takes steps 1 to 3. The caller holds the lock of the data directory.
    ///
    /// @param level the feature level of the data directory
    /// @throws StorageFailure if no copy can be made. The database is then unchanged
    void salvage(int level) throws IOException {
        Path copy = directory.resolve(UNFINISHED_COPY);
        Path finished = directory.resolve(DataDirectory.NEW_DATABASE);
        Directories.delete(copy);
        Directories.delete(finished);
        String obstacle = obstacle();
        if (obstacle != null) {
            throw new StorageFailure(obstacle);
        }
        LOG.warn("The database in {} has a damaged file, so this node copies its readable rows first", database);
        long lostObjects;
        try (Database from = Database.openReadOnly(database, settings);
                Database to = Database.open(copy, settings)) {
            boolean storesValueBytes = Feature.SIZE_LIMITS.isAvailableAt(level);
            lostObjects = new Salvage(from, to, SnapshotStore::isIntact, storesValueBytes, Safeguards.ALL).run();
        } catch (StorageFailure failure) {
            Directories.delete(copy);
            throw failure;
        }
        Replay.copyLog(database, copy);
        rename(copy, finished);
        rename(database, old);
        LOG.warn(
                "The damaged database was copied, and moved to {}. Unreadable keys, which the other replicas restore:"
                        + " {}. Delete that directory when bin/murmur verify agrees",
                old,
                lostObjects);
    }

    /// Sets a marked database aside if `condition` holds, and accepts its loss for the next start. The data directory
    /// must be closed.
    ///
    /// @return false if nothing was changed
    public boolean giveUpIf(SetAside.Condition condition) throws IOException {
        try (FileChannel lock = DataDirectory.lock(directory)) {
            NodeId node = lock == null || !Damage.isMarked(database) ? null : SetAside.readNodeId(directory);
            if (node == null || !condition.holdsFor(node) || obstacle() != null) {
                return false;
            }
            new DurableFile(directory.resolve(AcceptLossFile.NAME)).write(new byte[0]);
            rename(database, old);
        }
        LOG.warn(
                "The damaged database was moved to {}; this node fetches its data from the other replicas. Delete that"
                        + " directory when bin/murmur verify agrees",
                old);
        return true;
    }

    private void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        DurableFile.syncDirectory(directory);
    }
}
