package io.murmur.storage;

import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.NodeId;
import io.murmur.storage.backup.CopySpace;
import io.murmur.storage.backup.DatabaseCheck;
import io.murmur.storage.backup.Manifest;
import io.murmur.storage.failure.Remedy;
import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.rocks.Database;
import io.murmur.storage.rocks.LogAudit;
import io.murmur.storage.rocks.StorageSettings;
import io.murmur.storage.rows.RowFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Makes and verifies a *copy*: an offline copy of the data directory of a stopped node. Online backups are in the
/// package `io.murmur.backup`.
///
/// A copy is made in three steps:
///
/// 1. Write a [Manifest] that marks the copy as incomplete.
/// 2. Copy the files byte for byte and sync them. Then read them back, and check every block, record and snapshot.
/// 3. Replace the manifest with one that has the checksums of all files.
///
/// An interrupted copy is therefore never mistaken for a complete one, and the next attempt overwrites it.
///
/// A node starts from a restored copy only if the operator accepts the loss of all later writes
/// (`src/docs/operate/recovery.md`, "Restore one node"). The reason is that the copy does not know which dots (ids of
/// writes) the node used after the copy was made.
public final class OfflineCopy {

    static final String MANIFEST = "backup";

    private static final int BUFFER_BYTES = 1 << 20;
    private static final String INTERRUPTED = "copying was interrupted";

    private OfflineCopy() {}

    /// The result of making or verifying a copy.
    public sealed interface Outcome {

        /// The copy is complete and intact.
        record Intact(Summary summary) implements Outcome {}

        /// The copy could not be made, or is not usable.
        ///
        /// @param message a message that says what happened and what to do
        record Refused(String message) implements Outcome {}
    }

    /// The contents of a copy.
    ///
    /// @param content the number of rows of each kind, and the chain number of the last write
    /// @param files the number of files, without the manifest
    /// @param bytes the total size of these files
    public record Summary(NodeId node, long incarnation, DatabaseCheck.Content content, int files, long bytes) {}

    /// Copies `dataDirectory` to `target`. The node must be stopped, and its data directory is not changed.
    ///
    /// `target` must not exist, be empty, or hold an interrupted copy. The copied files are deleted if copying
    /// fails or the copy turns out to be damaged.
    ///
    /// @throws IOException if the disk has too little space, or a file cannot be read or written
    public static Outcome copy(Path dataDirectory, Path target) throws IOException {
        Path from = dataDirectory.toAbsolutePath().normalize();
        Path to = target.toAbsolutePath().normalize();
        String error = checkPaths(from, to);
        if (error != null) {
            return new Outcome.Refused(error);
        }
        try (FileChannel lock = DataDirectory.lock(from)) {
            return lock == null
                    ? new Outcome.Refused("a process uses the data directory " + dataDirectory
                            + "; stop the node before you copy its data directory.")
                    : copyLocked(from, to);
        }
    }

    private static @Nullable String checkPaths(Path from, Path to) throws IOException {
        if (!Files.exists(from.resolve(DataDirectory.IDENTITY))) {
            return from + " is not a data directory: it has no identity file. Name the data directory of a node.";
        }
        if (Files.exists(from.resolve(MANIFEST))) {
            return from + " is itself a copy. Duplicate it with any tool, or name the data directory of a node.";
        }
        if (to.startsWith(from) || from.startsWith(to)) {
            return "the copy " + to + " and the data directory " + from + " must not contain each other."
                    + " Name a directory elsewhere.";
        }
        if (Files.exists(to) && (!Files.isDirectory(to) || !(isEmpty(to) || isInterruptedCopy(to)))) {
            return to + " is not empty. Name a directory that does not exist yet, or an empty one.";
        }
        return checkNotFromNewerRelease(from);
    }

    /// Returns an error message if a newer release wrote the directory, and null otherwise. Without this check, the
    /// directory would be reported as damaged.
    private static @Nullable String checkNotFromNewerRelease(Path directory) throws IOException {
        try {
            byte[] stored = new DurableFile(directory.resolve(DataDirectory.IDENTITY)).read();
            if (stored != null) {
                // Decoded only to see whether it throws.
                Identity.decode(stored);
            }
            return null;
        } catch (UnknownFormatException newer) {
            return newer.getMessage() + ".";
        } catch (DurableFile.CorruptFile | MalformedBytes reportedLater) {
            return null;
        }
    }

    /// Returns whether `directory` is empty, apart from the temporary file that an interrupted write of the
    /// manifest leaves.
    private static boolean isEmpty(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.allMatch(file -> file.endsWith(MANIFEST + DurableFile.TEMPORARY_SUFFIX));
        }
    }

    /// Returns whether `directory` holds an interrupted copy.
    private static boolean isInterruptedCopy(Path directory) throws IOException {
        try {
            byte[] stored = new DurableFile(directory.resolve(MANIFEST)).read();
            return stored != null && Manifest.formatOf(stored) == Manifest.INCOMPLETE_FORMAT;
        } catch (DurableFile.CorruptFile | MalformedBytes corrupt) {
            return false;
        }
    }

    /// Describes what is missing from a data directory that was restored from a copy. Returns null if the directory
    /// is not a copy, or is complete.
    ///
    /// Checks only that the files exist and have the right sizes. [#verify] also reads them.
    static @Nullable String describeMissingFiles(Path directory) throws IOException {
        byte[] stored;
        try {
            stored = new DurableFile(directory.resolve(MANIFEST)).read();
            if (stored == null) {
                return null;
            } else if (Manifest.formatOf(stored) == Manifest.INCOMPLETE_FORMAT) {
                return INTERRUPTED;
            }
            // A manifest of an unknown format cannot be checked here.
            return Manifest.formatOf(stored) == Manifest.FORMAT
                    ? describeSizeMismatch(directory, Manifest.decode(stored).files())
                    : null;
        } catch (DurableFile.CorruptFile | MalformedBytes corrupt) {
            return corrupt.getMessage();
        }
    }

    private static @Nullable String describeSizeMismatch(Path directory, List<Manifest.Entry> files)
            throws IOException {
        for (Manifest.Entry file : files) {
            Path path = directory.resolve(file.name());
            if (!Files.isRegularFile(path)) {
                return "the file " + file.name() + " is missing";
            } else if (Files.size(path) != file.bytes()) {
                return "the file " + file.name() + " has " + Files.size(path) + " bytes instead of " + file.bytes();
            }
        }
        return null;
    }

    private static Outcome copyLocked(Path from, Path to) throws IOException {
        boolean isNew = !Files.exists(to);
        if (!isNew) {
            Directories.deleteContents(to);
        }
        List<Path> sources = filesToCopy(from);
        CopySpace space = CopySpace.of(to, sources);
        space.check();
        try {
            Outcome outcome = copyFiles(from, to, sources);
            if (outcome instanceof Outcome.Refused) {
                deleteFailedCopy(to, isNew);
            }
            return outcome;
        } catch (IOException failure) {
            deleteFailedCopy(to, isNew);
            throw space.explainFailure(failure);
        }
    }

    /// Deletes a failed copy. Keeps a directory that existed before, because it may be a mount point.
    private static void deleteFailedCopy(Path to, boolean isNew) throws IOException {
        if (isNew) {
            Directories.delete(to);
        } else {
            Directories.deleteContents(to);
        }
    }

    private static Outcome copyFiles(Path from, Path to, List<Path> sources) throws IOException {
        if (!Files.exists(to)) {
            // The sibling with the empty name is the parent directory.
            Files.createDirectories(to.resolveSibling(""));
            // The copy contains users and passwords, so it gets the permissions of the data directory.
            Files.createDirectory(to, PosixFilePermissions.asFileAttribute(Files.getPosixFilePermissions(from)));
        }
        new DurableFile(to.resolve(MANIFEST)).write(Manifest.encodeIncomplete());
        List<Manifest.Entry> files = new ArrayList<>();
        for (Path file : sources) {
            Path copy = to.resolve(from.relativize(file).toString());
            Files.createDirectories(copy.getParent());
            files.add(copyFile(file, copy, relativeName(from, file)));
        }
        syncDirectories(to);
        return switch (checkCopy(to, files)) {
            case Outcome.Intact intact -> {
                writeManifest(to, intact.summary(), files);
                yield intact;
            }
            case Outcome.Refused(String reason) ->
                new Outcome.Refused("the data directory " + from + " cannot be copied: " + reason + ". To repair it, "
                        + Remedy.REFILL + "; or restore an older copy.");
        };
    }

    private static void writeManifest(Path to, Summary summary, List<Manifest.Entry> files) throws IOException {
        long chain = summary.content().chain();
        Manifest manifest = new Manifest(summary.node(), summary.incarnation(), chain, files);
        new DurableFile(to.resolve(MANIFEST)).write(manifest.encode());
        DurableFile.syncDirectory(to.getParent());
    }

    /// Returns the files that belong in a copy. Leaves out lock files, temporary files, RocksDB's text logs, damaged
    /// rows and other data that were set aside, the manifest and the [AcceptLossFile].
    private static List<Path> filesToCopy(Path directory) throws IOException {
        return Directories.listFilesRecursively(directory).stream()
                .filter(file -> belongsInCopy(relativeName(directory, file)))
                .toList();
    }

    private static boolean belongsInCopy(String name) {
        return !name.equals(DataDirectory.LOCK)
                && !name.equals(AcceptLossFile.NAME)
                && !name.equals(MANIFEST)
                && !name.equals("db/LOCK")
                && !name.startsWith("db/LOG")
                && !name.startsWith(DataDirectory.NEW_DATABASE + "/")
                && !name.startsWith(DamagedDatabase.UNFINISHED_COPY + "/")
                && !name.startsWith(DamagedDatabase.OLD + "/")
                && !name.startsWith(RowFiles.PARTITIONS + RowFiles.DAMAGED_SUFFIX + "/")
                && !name.startsWith(RowFiles.PARTITIONS + "/" + RowFiles.REPLACED + "/")
                && !SetAside.contains(name)
                && !name.endsWith(".new");
    }

    private static String relativeName(Path directory, Path file) {
        return directory.relativize(file).toString().replace('\\', '/');
    }

    private static Manifest.Entry copyFile(Path from, Path to, String name) throws IOException {
        CRC32C checksum = new CRC32C();
        long bytes = 0;
        ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
        try (FileChannel in = FileChannel.open(from, StandardOpenOption.READ);
                FileChannel out = FileChannel.open(to, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            while (read(in, buffer.clear(), from) >= 0) {
                checksum.update(buffer.flip());
                bytes += buffer.limit();
                write(out, buffer.rewind(), to);
            }
            out.force(true);
        }
        return new Manifest.Entry(name, bytes, (int) checksum.getValue());
    }

    /// Reads from the channel. Adds the file name to an error, because the exceptions of channels lack it.
    private static int read(FileChannel in, ByteBuffer buffer, Path from) throws IOException {
        try {
            return in.read(buffer);
        } catch (IOException failure) {
            throw new FileSystemException(from.toString(), null, failure.getMessage());
        }
    }

    private static void write(FileChannel out, ByteBuffer buffer, Path to) throws IOException {
        try {
            while (buffer.hasRemaining()) {
                out.write(buffer);
            }
        } catch (IOException failure) {
            throw new FileSystemException(to.toString(), null, failure.getMessage());
        }
    }

    private static void syncDirectories(Path directory) throws IOException {
        List<Path> directories;
        try (Stream<Path> paths = Files.walk(directory)) {
            directories = paths.filter(Files::isDirectory).toList();
        }
        for (Path subdirectory : directories) {
            DurableFile.syncDirectory(subdirectory);
        }
    }

    /// Reads a whole copy and compares it with its manifest. Changes nothing.
    public static Outcome verify(Path backup) throws IOException {
        Path directory = backup.toAbsolutePath().normalize();
        try {
            byte[] stored = new DurableFile(directory.resolve(MANIFEST)).read();
            if (stored == null) {
                String reason = Files.exists(directory)
                        ? "it has no manifest. Check the path. If a copy was interrupted there, make it again."
                        : "it does not exist.";
                return new Outcome.Refused(directory + " is not a complete copy: " + reason);
            }
            int format = Manifest.formatOf(stored);
            if (format == Manifest.INCOMPLETE_FORMAT) {
                return new Outcome.Refused(directory + " is not a complete copy: " + INTERRUPTED + ". Make it again.");
            } else if (format != Manifest.FORMAT) {
                String unknown = new UnknownFormatException("copy", format, Manifest.FORMAT).getMessage();
                return new Outcome.Refused(unknown + ".");
            }
            String newer = checkNotFromNewerRelease(directory);
            if (newer != null) {
                return new Outcome.Refused(newer);
            }
            Outcome outcome = checkCopy(directory, Manifest.decode(stored).files());
            return outcome instanceof Outcome.Refused(String reason) ? damaged(directory, reason) : outcome;
        } catch (DurableFile.CorruptFile | MalformedBytes corrupt) {
            return damaged(directory, corrupt.getMessage());
        }
    }

    private static Outcome damaged(Path directory, @Nullable String reason) {
        return new Outcome.Refused(
                "the copy " + directory + " is damaged: " + reason + ". Do not restore it; use another copy.");
    }

    /// Checks that `directory` holds exactly `files`, and that their contents are intact. A refusal has only the
    /// reason, without advice.
    private static Outcome checkCopy(Path directory, List<Manifest.Entry> files) throws IOException {
        String mismatch = describeMismatch(directory, files);
        if (mismatch != null) {
            return new Outcome.Refused(mismatch);
        }
        try {
            return checkContent(directory, files);
        } catch (StorageFailure | UnknownFormatException | DurableFile.CorruptFile | MalformedBytes failure) {
            return new Outcome.Refused(String.valueOf(failure.getMessage()));
        }
    }

    private static Outcome checkContent(Path directory, List<Manifest.Entry> files) throws IOException {
        byte[] stored = new DurableFile(directory.resolve(DataDirectory.IDENTITY)).read();
        if (stored == null) {
            return new Outcome.Refused("the identity file is missing");
        }
        Identity identity = Identity.decode(stored);
        Path databaseDirectory = directory.resolve(DataDirectory.DATABASE);
        LogAudit.Hole hole = LogAudit.findHole(databaseDirectory, StorageSettings.DEFAULT);
        if (hole != null) {
            return new Outcome.Refused(DataDirectoryOpener.holeMessage(hole));
        }
        try (Database database = Database.openReadOnly(databaseDirectory, StorageSettings.DEFAULT)) {
            DatabaseCheck.Content content = DatabaseCheck.verify(database, SnapshotStore::isIntact);
            RowFiles.verify(directory);
            return content.chain() < identity.chainFloor()
                    ? new Outcome.Refused(DataDirectoryOpener.rolledBackMessage(identity, content.chain()))
                    : intact(identity, content, files);
        }
    }

    private static Outcome intact(Identity identity, DatabaseCheck.Content content, List<Manifest.Entry> files) {
        long bytes = files.stream().mapToLong(Manifest.Entry::bytes).sum();
        return new Outcome.Intact(new Summary(identity.node(), identity.incarnation(), content, files.size(), bytes));
    }

    private static @Nullable String describeMismatch(Path directory, List<Manifest.Entry> files) throws IOException {
        for (Manifest.Entry file : files) {
            Path path = directory.resolve(file.name());
            if (!Files.isRegularFile(path)) {
                return "the file " + file.name() + " is missing";
            }
            if (Files.size(path) != file.bytes() || checksumOf(path) != file.checksum()) {
                return "the bytes of " + file.name() + " are not those that were copied";
            }
        }
        var listedNames = files.stream().map(Manifest.Entry::name).collect(Collectors.toSet());
        return filesToCopy(directory).stream()
                .map(file -> relativeName(directory, file))
                .filter(name -> !listedNames.contains(name))
                .findFirst()
                .map(name -> "the file " + name + " does not belong to it")
                .orElse(null);
    }

    private static int checksumOf(Path file) throws IOException {
        CRC32C checksum = new CRC32C();
        ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
        try (FileChannel in = FileChannel.open(file, StandardOpenOption.READ)) {
            while (in.read(buffer.clear()) >= 0) {
                checksum.update(buffer.flip());
            }
        }
        return (int) checksum.getValue();
    }
}
