package io.murmur.storage;

import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.NodeId;
import io.murmur.storage.backup.BackupRoom;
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

/// Copies the data directory of a stopped node, and tells whether a copy is still what it was.
///
/// The files are copied byte for byte, synced, and read back: as they lie in the copy, every block, record and
/// snapshot is checked. A manifest stands there from the beginning, and says that the copy is not complete; it is
/// replaced by one with the checksums of all files last. So a copy that was cut off is never taken for a backup, and
/// the next try begins anew in its place. A backup
/// put in place of a data directory is opened only when the operator accepts the loss of what was written since
/// (`src/docs/recovery.md`, "Restore one node"): it knows nothing of the dots its node has used after it was made.
public final class Backup {

    static final String MANIFEST = "backup";

    private static final int BUFFER_BYTES = 1 << 20;
    private static final String CUT_OFF = "making it was cut off";

    private Backup() {}

    /// How a copy or a check ended.
    public sealed interface Outcome {

        /// The backup is whole.
        record Whole(Summary summary) implements Outcome {}

        /// There is no backup that could be trusted.
        ///
        /// @param sentence what happened and what to do
        record Refused(String sentence) implements Outcome {}
    }

    /// What a backup holds.
    ///
    /// @param content rows by kind, and the chain number of the last write
    /// @param files how many, the manifest apart
    /// @param bytes of these files together
    public record Summary(NodeId node, long incarnation, DatabaseCheck.Content content, int files, long bytes) {}

    /// Copies the data directory in `dataDirectory` to `target`. That folder must not exist yet, be empty, or hold
    /// a copy that was cut off. The node must be stopped; nothing of its data directory is changed. What was copied
    /// is deleted again if the copy fails or proves damaged.
    ///
    /// @throws IOException when there is no room for it, or a file cannot be read or written
    public static Outcome copy(Path dataDirectory, Path target) throws IOException {
        Path from = dataDirectory.toAbsolutePath().normalize();
        Path to = target.toAbsolutePath().normalize();
        String objection = objectionTo(from, to);
        if (objection != null) {
            return new Outcome.Refused(objection);
        }
        try (FileChannel lock = DataDirectory.lock(from)) {
            return lock == null
                    ? new Outcome.Refused("a process uses the data directory " + dataDirectory
                            + "; stop the node before you copy its data directory.")
                    : copyLocked(from, to);
        }
    }

    private static @Nullable String objectionTo(Path from, Path to) throws IOException {
        if (!Files.exists(from.resolve(DataDirectory.IDENTITY))) {
            return from + " is no data directory: it has no identity file. Name the data folder of a node.";
        }
        if (Files.exists(from.resolve(MANIFEST))) {
            return from + " is a backup itself. Copy it with any tool, or name the data folder of a node.";
        }
        if (to.startsWith(from) || from.startsWith(to)) {
            return "the backup " + to + " and the data directory " + from + " lie in each other. Name a folder"
                    + " elsewhere.";
        }
        if (Files.exists(to) && (!Files.isDirectory(to) || !(isEmpty(to) || isBegun(to)))) {
            return to + " is not empty. Name a folder that does not exist yet, or an empty one.";
        }
        return newerReleaseOf(from);
    }

    /// A message if a newer release wrote the directory, which this one would take for damaged; otherwise null.
    private static @Nullable String newerReleaseOf(Path folder) throws IOException {
        try {
            byte[] stored = new DurableFile(folder.resolve(DataDirectory.IDENTITY)).read();
            if (stored != null) {
                Identity.decode(stored);
            }
            return null;
        } catch (UnknownFormatException newer) {
            return newer.getMessage() + ".";
        } catch (DurableFile.CorruptFile | MalformedBytes reportedLater) {
            return null;
        }
    }

    private static boolean isEmpty(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.allMatch(file -> file.endsWith(MANIFEST + DurableFile.UNFINISHED));
        }
    }

    /// Whether making a backup in `folder` was cut off.
    private static boolean isBegun(Path folder) throws IOException {
        try {
            byte[] stored = new DurableFile(folder.resolve(MANIFEST)).read();
            return stored != null && Manifest.formatOf(stored) == Manifest.FORMAT_OF_BEGUN;
        } catch (DurableFile.CorruptFile | MalformedBytes corrupt) {
            return false;
        }
    }

    /// What a data directory lacks that was put there as a backup, as a part of a sentence; null if it was not, or
    /// lacks nothing. Looks for the files and their sizes only: [#verify] reads them.
    static @Nullable String lackOf(Path folder) throws IOException {
        byte[] stored;
        try {
            stored = new DurableFile(folder.resolve(MANIFEST)).read();
            if (stored == null) {
                return null;
            } else if (Manifest.formatOf(stored) == Manifest.FORMAT_OF_BEGUN) {
                return CUT_OFF;
            }
            return Manifest.formatOf(stored) == Manifest.FORMAT
                    ? sizeDifferenceOf(folder, Manifest.decode(stored).files())
                    : null;
        } catch (DurableFile.CorruptFile | MalformedBytes corrupt) {
            return corrupt.getMessage();
        }
    }

    private static @Nullable String sizeDifferenceOf(Path folder, List<Manifest.Entry> files) throws IOException {
        for (Manifest.Entry file : files) {
            Path path = folder.resolve(file.name());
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
            Directories.empty(to);
        }
        List<Path> sources = filesOf(from);
        BackupRoom room = BackupRoom.of(to, sources);
        room.check();
        try {
            Outcome outcome = copyFiles(from, to, sources);
            if (outcome instanceof Outcome.Refused) {
                remove(to, isNew);
            }
            return outcome;
        } catch (IOException failed) {
            remove(to, isNew);
            throw room.explain(failed);
        }
    }

    /// A folder that was there before may be the root of a disk.
    private static void remove(Path to, boolean isNew) throws IOException {
        if (isNew) {
            Directories.delete(to);
        } else {
            Directories.empty(to);
        }
    }

    private static Outcome copyFiles(Path from, Path to, List<Path> sources) throws IOException {
        if (!Files.exists(to)) {
            Files.createDirectories(to.resolveSibling(""));
            // Users and their passwords are in it: it is open to nobody who cannot enter the data directory.
            Files.createDirectory(to, PosixFilePermissions.asFileAttribute(Files.getPosixFilePermissions(from)));
        }
        new DurableFile(to.resolve(MANIFEST)).write(Manifest.begun());
        List<Manifest.Entry> files = new ArrayList<>();
        for (Path file : sources) {
            Path copy = to.resolve(from.relativize(file).toString());
            Files.createDirectories(copy.getParent());
            files.add(copyFile(file, copy, nameOf(from, file)));
        }
        syncFolders(to);
        return switch (judge(to, files)) {
            case Outcome.Whole whole -> {
                writeManifest(to, whole.summary(), files);
                yield whole;
            }
            case Outcome.Refused(String reason) ->
                new Outcome.Refused("the data directory " + from + " cannot be backed up: " + reason + ". To mend it, "
                        + Remedy.REFILL + "; or put an older backup in its place.");
        };
    }

    private static void writeManifest(Path to, Summary summary, List<Manifest.Entry> files) throws IOException {
        long chain = summary.content().chain();
        Manifest manifest = new Manifest(summary.node(), summary.incarnation(), chain, files);
        new DurableFile(to.resolve(MANIFEST)).write(manifest.encode());
        DurableFile.syncFolder(to.getParent());
    }

    /// All that belongs to a data directory: not its lock, not what a process would make anew, not the manifest, and no
    /// loss that was accepted for the original.
    private static List<Path> filesOf(Path folder) throws IOException {
        return Directories.filesIn(folder).stream()
                .filter(file -> belongs(nameOf(folder, file)))
                .toList();
    }

    private static boolean belongs(String name) {
        return !name.equals(DataDirectory.LOCK)
                && !name.equals(AcceptLossFile.NAME)
                && !name.equals(MANIFEST)
                && !name.equals("db/LOCK")
                && !name.startsWith("db/LOG")
                && !name.startsWith("db.new/")
                && !name.startsWith(RowFiles.PARTITIONS + RowFiles.DAMAGED + "/")
                && !name.endsWith(".new");
    }

    private static String nameOf(Path folder, Path file) {
        return folder.relativize(file).toString().replace('\\', '/');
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

    /// The messages of channels do not name the file.
    private static int read(FileChannel in, ByteBuffer buffer, Path from) throws IOException {
        try {
            return in.read(buffer);
        } catch (IOException failed) {
            throw new FileSystemException(from.toString(), null, failed.getMessage());
        }
    }

    private static void write(FileChannel out, ByteBuffer buffer, Path to) throws IOException {
        try {
            while (buffer.hasRemaining()) {
                out.write(buffer);
            }
        } catch (IOException failed) {
            throw new FileSystemException(to.toString(), null, failed.getMessage());
        }
    }

    private static void syncFolders(Path folder) throws IOException {
        List<Path> folders;
        try (Stream<Path> found = Files.walk(folder)) {
            folders = found.filter(Files::isDirectory).toList();
        }
        for (Path each : folders) {
            DurableFile.syncFolder(each);
        }
    }

    /// Reads all of a backup and compares it with its manifest. Changes nothing.
    public static Outcome verify(Path backup) throws IOException {
        Path folder = backup.toAbsolutePath().normalize();
        try {
            byte[] stored = new DurableFile(folder.resolve(MANIFEST)).read();
            if (stored == null) {
                String reason = Files.exists(folder) ? "it has no manifest. Make it again." : "it does not exist.";
                return new Outcome.Refused(folder + " is no whole backup: " + reason);
            }
            int format = Manifest.formatOf(stored);
            if (format == Manifest.FORMAT_OF_BEGUN) {
                return new Outcome.Refused(folder + " is no whole backup: " + CUT_OFF + ". Make it again.");
            } else if (format != Manifest.FORMAT) {
                String unknown = new UnknownFormatException("backup", format, Manifest.FORMAT).getMessage();
                return new Outcome.Refused(unknown + ".");
            }
            String newer = newerReleaseOf(folder);
            if (newer != null) {
                return new Outcome.Refused(newer);
            }
            Outcome outcome = judge(folder, Manifest.decode(stored).files());
            return outcome instanceof Outcome.Refused(String reason) ? damaged(folder, reason) : outcome;
        } catch (DurableFile.CorruptFile | MalformedBytes corrupt) {
            return damaged(folder, corrupt.getMessage());
        }
    }

    private static Outcome damaged(Path folder, @Nullable String reason) {
        return new Outcome.Refused(
                "the backup " + folder + " is damaged: " + reason + ". Do not put it in place; take another one.");
    }

    /// Whether `folder` holds exactly `files`, and what is in them is sound; if not, the bare reason.
    private static Outcome judge(Path folder, List<Manifest.Entry> files) throws IOException {
        String difference = differenceOf(folder, files);
        if (difference != null) {
            return new Outcome.Refused(difference);
        }
        try {
            return judgeContent(folder, files);
        } catch (StorageFailure | UnknownFormatException | DurableFile.CorruptFile | MalformedBytes failed) {
            return new Outcome.Refused(String.valueOf(failed.getMessage()));
        }
    }

    private static Outcome judgeContent(Path folder, List<Manifest.Entry> files) throws IOException {
        byte[] stored = new DurableFile(folder.resolve(DataDirectory.IDENTITY)).read();
        if (stored == null) {
            return new Outcome.Refused("the identity file is missing");
        }
        Identity identity = Identity.decode(stored);
        Path databaseFolder = folder.resolve(DataDirectory.DATABASE);
        LogAudit.Hole hole = LogAudit.holeIn(databaseFolder, StorageSettings.DEFAULT);
        if (hole != null) {
            return new Outcome.Refused(DataDirectoryOpener.holeSentence(hole));
        }
        try (Database database = Database.openReadOnly(databaseFolder, StorageSettings.DEFAULT)) {
            DatabaseCheck.Content content = DatabaseCheck.of(database, SnapshotStore::isWhole);
            RowFiles.verify(folder);
            return content.chain() < identity.chainFloor()
                    ? new Outcome.Refused(DataDirectoryOpener.rolledBackSentence(identity, content.chain()))
                    : whole(identity, content, files);
        }
    }

    private static Outcome whole(Identity identity, DatabaseCheck.Content content, List<Manifest.Entry> files) {
        long bytes = files.stream().mapToLong(Manifest.Entry::bytes).sum();
        return new Outcome.Whole(new Summary(identity.node(), identity.incarnation(), content, files.size(), bytes));
    }

    private static @Nullable String differenceOf(Path folder, List<Manifest.Entry> files) throws IOException {
        for (Manifest.Entry file : files) {
            Path path = folder.resolve(file.name());
            if (!Files.isRegularFile(path)) {
                return "the file " + file.name() + " is missing";
            }
            if (Files.size(path) != file.bytes() || checksumOf(path) != file.checksum()) {
                return "the bytes of " + file.name() + " are not those that were copied";
            }
        }
        var listed = files.stream().map(Manifest.Entry::name).collect(Collectors.toSet());
        return filesOf(folder).stream()
                .map(file -> nameOf(folder, file))
                .filter(name -> !listed.contains(name))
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
