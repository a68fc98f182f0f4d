package io.murmur.storage;

import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.features.Feature;
import io.murmur.machine.Safeguards;
import io.murmur.storage.failure.Remedy;
import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.rocks.Committer;
import io.murmur.storage.rocks.Damage;
import io.murmur.storage.rocks.Database;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.Keys;
import io.murmur.storage.rocks.LogAudit;
import io.murmur.storage.rocks.NativeLibrary;
import io.murmur.storage.rocks.StorageSettings;
import io.murmur.storage.rocks.WriteOperations;
import io.murmur.storage.rows.RowFiles;
import io.murmur.storage.tables.Replay;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Opens a data directory for [DataDirectory#open]. Checks the lock, the identity file, the write-ahead log, the
/// database and the chain number (the number of the last write), in this order. If a check fails, the result is a
/// message that says what to do.
///
/// When the operator accepts a data loss, this class takes three steps, and makes each durable before the next:
///
/// 1. Mark the data directory as incomplete.
/// 2. Give it a new incarnation.
/// 3. Delete the evidence of the loss.
///
/// If the process dies in between, the next start detects the loss again.
final class DataDirectoryOpener {

    /// Name of the file that marks the data directory as incomplete after an accepted loss.
    static final String INCOMPLETE_MARKER = "bootstrapping";

    private static final String ACCEPT_LOSS_ADVICE =
            ". Start the node with --accept-loss to continue with the remaining data."
                    + " It then fetches the rest from the other nodes.";

    private static final String RESTORE_ADVICE = ". To repair it, " + Remedy.RESTORE + ".";

    private static final String REFILL_ADVICE = ". To repair it, " + Remedy.REFILL_OR_RESTORE + ".";

    private static final String FALLBACK_ADVICE = ". If the next start fails too, " + Remedy.REFILL_OR_RESTORE + ".";

    private static final long NO_FORMAT = 0;

    /// An open database with its format version, and the changes that only its log has.
    ///
    /// @param format the format version, or [#NO_FORMAT] if the database has none
    private record OpenedDatabase(Database database, Replay replay, long format) {
        void close() {
            replay.close();
            database.close();
        }
    }

    private final Path directory;
    private final Path databaseDirectory;
    /// The temporary directory in which a new database is created.
    private final Path newDatabaseDirectory;
    private final StorageSettings settings;
    private final RandomGenerator random;
    private final Consumer<StorageFailure> onFatalFailure;
    private final DurableFile identityFile;
    /// The marker file that exists while data may be missing after an accepted loss.
    private final Path incompleteMarker;
    /// The manifest, which exists only if the data directory was restored from a copy.
    private final Path manifest;
    /// The marker file that exists if other nodes know a later state of this data directory.
    private final Path oldCopyMarker;

    DataDirectoryOpener(
            Path directory, StorageSettings settings, RandomGenerator random, Consumer<StorageFailure> onFatalFailure) {
        this.directory = directory;
        this.databaseDirectory = directory.resolve(DataDirectory.DATABASE);
        this.newDatabaseDirectory = directory.resolve(DataDirectory.NEW_DATABASE);
        this.settings = settings;
        this.random = random;
        this.onFatalFailure = onFatalFailure;
        this.identityFile = new DurableFile(directory.resolve(DataDirectory.IDENTITY));
        this.incompleteMarker = directory.resolve(INCOMPLETE_MARKER);
        this.manifest = directory.resolve(OfflineCopy.MANIFEST);
        this.oldCopyMarker = directory.resolve(DataDirectory.OLD_COPY_MARKER);
    }

    Opening open(boolean acceptLoss) throws IOException {
        Files.createDirectories(directory);
        NativeLibrary.load(directory);
        FileChannel lock = DataDirectory.lock(directory);
        if (lock == null) {
            return refuse(
                    Opening.Reason.LOCKED, "another process uses the data directory " + directory + "; stop it first.");
        }
        Opening opening;
        try {
            opening = openLocked(lock, acceptLoss);
        } catch (IOException | RuntimeException failed) {
            lock.close();
            throw failed;
        }
        if (opening instanceof Opening.Refused) {
            lock.close();
        }
        return opening;
    }

    private Opening openLocked(FileChannel lock, boolean acceptLoss) throws IOException {
        SetAside.finish(directory);
        String missingFiles = OfflineCopy.describeMissingFiles(directory);
        if (missingFiles != null) {
            return refuse(
                    Opening.Reason.INCOMPLETE_BACKUP,
                    "the data directory " + directory + " is an incomplete copy: " + missingFiles + RESTORE_ADVICE);
        }
        Identity identity;
        try {
            byte[] stored = identityFile.read();
            identity = stored == null ? null : Identity.decode(stored);
        } catch (UnknownFormatException unknown) {
            return refuse(Opening.Reason.UNKNOWN_FORMAT, unknown.getMessage() + ".");
        } catch (DurableFile.CorruptFile | MalformedBytes corrupt) {
            return refuse(Opening.Reason.IDENTITY_LOST, corrupt.getMessage() + RESTORE_ADVICE);
        }
        if (identity == null) {
            return hasDatabase()
                    ? refuse(
                            Opening.Reason.IDENTITY_LOST,
                            "the data directory " + directory + " has a database but no identity file" + RESTORE_ADVICE)
                    : openBlank(lock);
        }
        // The files of a copy must match its manifest until the loss is accepted.
        if (!Files.exists(manifest)) {
            identity = StoreRenewal.finish(directory, identity, this::createDatabase);
        }
        // The first start or a salvage died before its last step.
        if (!hasDatabase() && Files.exists(newDatabaseDirectory)) {
            moveIntoPlace();
        }
        if (Files.exists(manifest) && !acceptLoss) {
            return refuse(
                    Opening.Reason.ROLLED_BACK,
                    restoredCopyMessage(identity) + ACCEPT_LOSS_ADVICE
                            + " This does not undo any write. To undo writes, stop all nodes before you restore any.");
        }
        if (Files.exists(oldCopyMarker) && !acceptLoss) {
            return refuse(Opening.Reason.ROLLED_BACK, oldCopyMessage() + ACCEPT_LOSS_ADVICE);
        }
        if (!hasDatabase() && !acceptLoss) {
            return refuse(
                    Opening.Reason.ROLLED_BACK,
                    "the data directory " + directory + " belongs to node " + identity.node()
                            + ", but its database is gone" + ACCEPT_LOSS_ADVICE);
        }
        if (Files.exists(manifest)) {
            replaceManifest(identity);
            identity = StoreRenewal.finish(directory, identity, this::createDatabase);
        }
        return openExisting(lock, identity, acceptLoss);
    }

    /// Replaces the manifest of a restored copy with the marker file [#oldCopyMarker].
    ///
    /// Opening the database changes its files, so they stop matching the manifest. If the process dies before the
    /// loss is persisted, the next start must still report an outdated directory, not an incomplete copy.
    private void replaceManifest(Identity identity) throws IOException {
        new DurableFile(oldCopyMarker).write(restoredCopyMessage(identity).getBytes(StandardCharsets.UTF_8));
        Files.delete(manifest);
        DurableFile.syncDirectory(directory);
    }

    private String restoredCopyMessage(Identity identity) {
        return "the data directory " + directory + " is a copy of node " + identity.node()
                + ", and lacks the writes that the node made after the copy";
    }

    private boolean hasDatabase() {
        return Files.exists(databaseDirectory.resolve("CURRENT"));
    }

    /// Creates the database in a temporary directory, writes the identity file, and then moves the database into
    /// place. If the process dies at any step, the next start continues or begins again. An unfinished data
    /// directory is thus never mistaken for one that lost data.
    private Opening openBlank(FileChannel lock) throws IOException {
        Directories.delete(newDatabaseDirectory);
        Identity identity = new Identity(
                DataDirectory.createNodeId(random), random.nextLong(), Identity.UNCLEAN, 0, Feature.ownLevel());
        createDatabase(newDatabaseDirectory);
        identityFile.write(identity.encode());
        moveIntoPlace();
        Database database = Database.open(databaseDirectory, settings);

        // A blank directory is reported as clean and fresh, without an accepted loss.
        return createOpened(
                new DataDirectoryParts(directory, lock, identityFile, identity, database, 0, false), true, true, false);
    }

    private void createDatabase(Path path) throws IOException {
        try (Database database = Database.open(path, settings)) {
            WriteOperations initialRows = new WriteOperations(64);
            initialRows.put(Family.META, Keys.format(), DataDirectory.formatRow());
            initialRows.put(Family.META, Keys.chain(), Committer.chainRow(0, 0));
            database.write(initialRows.toBatch(), true);
        }
    }

    private void moveIntoPlace() throws IOException {
        Files.move(newDatabaseDirectory, databaseDirectory, StandardCopyOption.ATOMIC_MOVE);
        DurableFile.syncDirectory(directory);
    }

    private Opening openExisting(FileChannel lock, Identity identity, boolean acceptLoss) throws IOException {
        boolean hadDatabase = hasDatabase();
        boolean isMarked = hadDatabase && Damage.isMarked(databaseDirectory);
        String hole;
        OpenedDatabase openedDatabase;
        try {
            hole = hadDatabase ? describeHoleInLog(identity, acceptLoss) : null;
            if (hole != null && !acceptLoss) {
                return refuse(Opening.Reason.HOLE_IN_LOG, hole + ACCEPT_LOSS_ADVICE);
            }
            if (isMarked) {
                salvage(identity);
            } else if (!hadDatabase) {
                Replay.discardLog(databaseDirectory);
            }
            openedDatabase = openDatabase();
        } catch (StorageFailure damaged) {
            if (damaged.isSystemError()) {
                throw damaged;
            }
            return !isMarked && hadDatabase && Damage.markIfCauseOf(damaged, databaseDirectory)
                    ? openExisting(lock, identity, acceptLoss)
                    : refuse(
                            Opening.Reason.DAMAGED,
                            damaged.getMessage() + (isMarked ? FALLBACK_ADVICE : REFILL_ADVICE));
        }
        Opening.Refused refusal;
        try {
            refusal = recover(openedDatabase, identity, acceptLoss);
        } catch (IOException failure) {
            openedDatabase.close();
            if (!isMarked && Damage.isMarked(databaseDirectory)) {
                return openExisting(lock, identity, acceptLoss);
            }
            throw failure;
        }
        if (refusal != null) {
            openedDatabase.close();
            return refusal;
        }
        openedDatabase.replay().close();
        Database database = openedDatabase.database();
        long chain = openedDatabase.replay().chain();
        boolean rolledBack = isRolledBack(identity, chain);
        // A node without its Raft log reports less progress than other nodes remember, so a missing log is also a
        // loss. This loss needs no flag, because the replicas fetch all data before they vote again.
        boolean dataLost =
                rolledBack || hole != null || !hadDatabase || hasOldCopyMarker() || RowFiles.isLogMissing(directory);
        Identity currentIdentity = dataLost ? acceptLoss(identity, chain) : identity.markedRunning();
        identityFile.write(currentIdentity.encode());
        if (dataLost) {
            deleteOldCopyMarker();
        }
        boolean incomplete = Files.exists(incompleteMarker);
        return createOpened(
                new DataDirectoryParts(directory, lock, identityFile, currentIdentity, database, chain, incomplete),
                identity.isClean(),
                false,
                dataLost);
    }

    /// Gives the database the changes in its log, unless the data directory must be refused.
    private Opening.@Nullable Refused recover(OpenedDatabase opened, Identity identity, boolean acceptLoss)
            throws IOException {
        Opening.Refused unknown = checkFormat(opened, acceptLoss);
        Replay replay = opened.replay();
        String hole = replay.hole();
        if (unknown != null) {
            return unknown;
        } else if (hole != null && !acceptLoss) {
            return refuse(Opening.Reason.HOLE_IN_LOG, hole + ACCEPT_LOSS_ADVICE);
        } else if (isRolledBack(identity, replay.chain()) && !acceptLoss) {
            return refuse(Opening.Reason.ROLLED_BACK, rolledBackMessage(identity, replay.chain()) + ACCEPT_LOSS_ADVICE);
        }
        if (hole != null) {
            // The log is deleted next. If the process dies then, the next start must still know of the loss.
            new DurableFile(oldCopyMarker).write(hole.getBytes(StandardCharsets.UTF_8));
        }
        replay.finish(settings);
        return null;
    }

    /// The identity file has a lower bound for the chain number and, after a clean stop, its exact value.
    private static boolean isRolledBack(Identity identity, long chain) {
        return chain < identity.chainFloor() || (identity.isClean() && chain != identity.cleanChain());
    }

    private void salvage(Identity identity) throws IOException {
        try {
            new DamagedDatabase(directory, settings).salvage(identity.level());
        } catch (StorageFailure failure) {
            throw new StorageFailure("the damaged database in " + databaseDirectory + " cannot be copied", failure);
        }
        moveIntoPlace();
    }

    /// Marks the data directory as incomplete, and returns an identity with a new incarnation. The caller persists
    /// the identity.
    private Identity acceptLoss(Identity identity, long chain) throws IOException {
        Identity renewed = new Identity(identity.node(), random.nextLong(), Identity.UNCLEAN, chain, identity.level());
        new DurableFile(incompleteMarker).write(renewed.encode());
        return renewed;
    }

    private boolean hasOldCopyMarker() {
        return Files.exists(oldCopyMarker);
    }

    private void deleteOldCopyMarker() throws IOException {
        if (Files.deleteIfExists(oldCopyMarker)) {
            DurableFile.syncDirectory(directory);
        }
    }

    private String oldCopyMessage() throws IOException {
        try {
            byte[] message = new DurableFile(oldCopyMarker).read();
            return message == null ? "" : new String(message, StandardCharsets.UTF_8);
        } catch (DurableFile.CorruptFile corrupt) {
            return "other nodes know a later state of the data directory " + directory;
        }
    }

    /// Returns an error message if recovery would drop synced writes, and null otherwise.
    private @Nullable String describeHoleInLog(Identity identity, boolean acceptLoss) throws IOException {
        LogAudit.Hole hole = LogAudit.findHole(databaseDirectory, settings);
        if (hole == null) {
            return null;
        }
        if (acceptLoss) {
            // If the process dies before the new incarnation is durable, the next start must detect the loss again.
            identityFile.write(identity.withChainFloor(hole.syncedChain()).encode());
        }
        return holeMessage(hole);
    }

    static String holeMessage(LogAudit.Hole hole) {
        return "the log says that write " + hole.syncedChain() + " was on the disk, but can be read only up to write "
                + hole.recoveredChain() + ": synced data is damaged or missing";
    }

    static String rolledBackMessage(Identity identity, long chain) {
        long reachedChain = Math.max(identity.chainFloor(), identity.cleanChain());
        return "the database ends at write " + chain + ", but node " + identity.node() + " has already reached write "
                + reachedChain + ": it was lost or rolled back";
    }

    /// Opens the database, and reads its format version and its log.
    ///
    /// @throws StorageFailure if any of them cannot be read
    private OpenedDatabase openDatabase() throws IOException {
        Database database = Database.open(databaseDirectory, settings);
        try {
            byte[] format = database.get(Family.META, Keys.format());
            return new OpenedDatabase(
                    database,
                    Replay.of(database, false, Safeguards.ALL),
                    format == null ? NO_FORMAT : DataDirectory.decodeLong(format));
        } catch (IOException damaged) {
            database.close();
            throw damaged;
        }
    }

    /// Returns a refusal if the format of the database is unknown, and null otherwise. If the format row is missing
    /// and the loss is accepted, writes that row.
    private Opening.@Nullable Refused checkFormat(OpenedDatabase openedDatabase, boolean acceptLoss)
            throws IOException {
        if (openedDatabase.format() == NO_FORMAT && acceptLoss) {
            WriteOperations format = new WriteOperations(32);
            format.put(Family.META, Keys.format(), DataDirectory.formatRow());
            openedDatabase.database().write(format.toBatch(), true);
            return null;
        }
        return openedDatabase.format() == DataDirectory.FORMAT
                ? null
                : refuse(
                        Opening.Reason.UNKNOWN_FORMAT,
                        new UnknownFormatException("database", openedDatabase.format(), DataDirectory.FORMAT)
                                        .getMessage()
                                + ".");
    }

    private Opening createOpened(DataDirectoryParts parts, boolean clean, boolean fresh, boolean lossAccepted)
            throws IOException {
        return new Opening.Opened(
                new DataDirectory(parts, settings, random, onFatalFailure), clean, fresh, lossAccepted);
    }

    private static Opening.Refused refuse(Opening.Reason reason, String message) {
        return new Opening.Refused(reason, message);
    }
}
