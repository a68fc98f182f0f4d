package io.murmur.storage;

import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.NodeId;
import io.murmur.storage.rows.RowFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Sets the content of a data directory aside, so that the directory is blank again. Nothing is copied or deleted.
///
/// A data directory is often a mount point, which cannot be renamed. Its files therefore move into a numbered
/// subdirectory, in three steps:
///
/// 1. Create the subdirectory `set-aside.new`. From here on, the data directory is not opened before step 3 is done.
/// 2. Move the node's files into it. Files of other owners stay, such as `lost+found` or a configuration file.
/// 3. Rename it to `set-aside-1`, or to the next higher number.
///
/// Each rename is atomic and synced. If the process dies, the next start continues with step 2.
public final class SetAside {

    /// The files and directories that hold the state of a node, in the order in which they move. A release that does
    /// not know this class also refuses a directory that is half moved, because `identity` moves first and
    /// `formation` last.
    static final List<String> MOVED = List.of(
            DataDirectory.IDENTITY,
            "promise",
            "starts",
            OriginFile.NAME,
            "memories",
            "cuts",
            "features",
            "keyspace-events",
            "links",
            StoreRenewal.FILE,
            "last-backup",
            DataDirectory.OLD_COPY_MARKER,
            "superseded",
            "second-cluster",
            "recovery",
            "layout",
            DataDirectoryOpener.INCOMPLETE_MARKER,
            AcceptLossFile.NAME,
            OfflineCopy.MANIFEST,
            RowFiles.MARKER_FILE,
            RowFiles.PARTITIONS,
            RowFiles.PARTITIONS + RowFiles.DAMAGED_SUFFIX,
            DamagedDatabase.OLD,
            DataDirectory.DATABASE,
            "formation");

    /// The node's files that stay. They name no node, and the blank node must be protected as well as the old one.
    static final List<String> KEPT = List.of(DataDirectory.LOCK, "users", "protection", "located");

    static final String UNFINISHED = "set-aside.new";

    private static final String PREFIX = "set-aside-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "[0-9]{1,9}");

    /// Decides whether a data directory must be set aside.
    @FunctionalInterface
    public interface Condition {
        /// Decides for the directory whose identity file has the id `node`.
        boolean holdsFor(NodeId node) throws IOException;
    }

    private SetAside() {}

    /// Takes step 1 if `condition` holds. [DataDirectory#open] takes the other steps. Does nothing if the directory
    /// is in use or has no readable identity, which [DataDirectory#open] reports.
    ///
    /// @return whether the condition holds
    public static boolean beginIf(Path dataDirectory, Condition condition) throws IOException {
        if (!Files.exists(dataDirectory.resolve(DataDirectory.IDENTITY))) {
            return false;
        }
        try (FileChannel lock = DataDirectory.lock(dataDirectory)) {
            NodeId node = lock == null ? null : readNodeId(dataDirectory);
            if (node == null || !condition.holdsFor(node)) {
                return false;
            }
            Files.createDirectories(dataDirectory.resolve(UNFINISHED));
            DurableFile.syncDirectory(dataDirectory);
            return true;
        }
    }

    static @Nullable NodeId readNodeId(Path dataDirectory) throws IOException {
        try {
            byte[] stored = new DurableFile(dataDirectory.resolve(DataDirectory.IDENTITY)).read();
            return stored == null ? null : Identity.decode(stored).node();
        } catch (UnknownFormatException | DurableFile.CorruptFile | MalformedBytes reportedLater) {
            return null;
        }
    }

    /// Takes steps 2 and 3 if step 1 was taken. The caller holds the lock of the data directory.
    static void finish(Path dataDirectory) throws IOException {
        Path unfinished = dataDirectory.resolve(UNFINISHED);
        if (!Files.isDirectory(unfinished)) {
            return;
        }
        for (Path entry : entriesToMove(dataDirectory)) {
            try {
                Files.move(entry, unusedPath(unfinished, nameOf(entry)), StandardCopyOption.ATOMIC_MOVE);
            } catch (NoSuchFileException gone) {
                // After a restart within the process, a last write of a [StateFile] may rename its temporary file.
                if (Files.exists(entry, LinkOption.NOFOLLOW_LINKS)) {
                    throw gone;
                }
            }
            DurableFile.syncDirectory(unfinished);
            DurableFile.syncDirectory(dataDirectory);
        }
        List<Path> earlier = list(dataDirectory);
        int number = earlier.isEmpty() ? 1 : numberOf(earlier.getLast()) + 1;
        Files.move(unfinished, dataDirectory.resolve(PREFIX + number), StandardCopyOption.ATOMIC_MOVE);
        DurableFile.syncDirectory(dataDirectory);
    }

    /// Returns the node's files that have not moved yet, including temporary ones.
    static List<Path> entriesToMove(Path dataDirectory) {
        return MOVED.stream()
                .flatMap(name -> Stream.of(name + DurableFile.TEMPORARY_SUFFIX, name))
                .map(dataDirectory::resolve)
                .filter(entry -> Files.exists(entry, LinkOption.NOFOLLOW_LINKS))
                .toList();
    }

    /// Returns a path for `name` that replaces no file. The name is taken if an earlier release has created the file
    /// again in a directory that was half moved.
    private static Path unusedPath(Path directory, String name) {
        Path path = directory.resolve(name);
        for (int number = 2; Files.exists(path, LinkOption.NOFOLLOW_LINKS); number++) {
            path = directory.resolve(name + "." + number);
        }
        return path;
    }

    /// Returns the subdirectories with data that was set aside, oldest first.
    public static List<Path> list(Path dataDirectory) throws IOException {
        return Directories.listEntries(dataDirectory).stream()
                .filter(entry -> NAME.matcher(nameOf(entry)).matches() && Files.isDirectory(entry))
                .sorted(Comparator.comparingInt(SetAside::numberOf))
                .toList();
    }

    /// Returns the total size of the files in a subdirectory.
    public static long sizeOf(Path directory) throws IOException {
        long bytes = 0;
        for (Path file : Directories.listFilesRecursively(directory)) {
            bytes += Files.size(file);
        }
        return bytes;
    }

    /// Returns whether a file was set aside.
    ///
    /// @param relativeName the path of the file below the data directory
    static boolean contains(String relativeName) {
        int slash = relativeName.indexOf('/');
        return slash > 0 && NAME.matcher(relativeName.substring(0, slash)).matches();
    }

    private static int numberOf(Path directory) {
        return Integer.parseInt(nameOf(directory).substring(PREFIX.length()));
    }

    private static String nameOf(Path entry) {
        return String.valueOf(entry.getFileName());
    }
}
