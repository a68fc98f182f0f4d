package io.murmur.examples.foldersync;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads and changes the files of the local folder. It treats file names as untrusted, and never follows a symbolic
/// link below its root.
final class Folder implements Closeable {
    static final String STATE_DIRECTORY = ".foldersync";

    /// The state of a file at the time when it was read.
    ///
    /// @param stamp the file attributes that change whenever the file changes
    record Snapshot(Map<String, Object> stamp, String content, List<Chunk> chunks) {}

    private final Path root;
    private final Path stateDirectory;
    private final FileChannel lock;
    private final Object identity;
    private final Map<String, Snapshot> unchanged = new HashMap<>();

    Folder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            throw new IOException(folder + " is not a directory");
        } else if (!folder.getFileSystem().supportedFileAttributeViews().contains("unix")) {
            throw new IOException("this program needs a Unix file system");
        }
        root = folder.toRealPath();
        stateDirectory = root.resolve(STATE_DIRECTORY);
        if (!Files.isDirectory(stateDirectory, NOFOLLOW_LINKS)) {
            Files.createDirectory(stateDirectory);
        }
        lock = FileChannel.open(
                stateDirectory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE, NOFOLLOW_LINKS);
        if (lock.tryLock() == null) {
            lock.close();
            throw new IOException("another process is synchronising " + folder);
        }
        identity = attributes(stateDirectory.resolve("lock")).fileKey();
    }

    /// Returns whether a name is a relative path inside the folder, and outside the state directory.
    static boolean isAllowed(String name) {
        // U+FFFD stands for bytes that the locale cannot decode.
        return Arrays.stream(name.split("/", -1))
                .allMatch(part -> part.matches("(?!\\.\\.?$)[^\\\\\\p{Cntrl}\\x{FFFD}]+")
                        && !part.equalsIgnoreCase(STATE_DIRECTORY));
    }

    /// Throws if the folder was moved, replaced or unmounted. Without this check, its files would appear to be
    /// deleted.
    void requirePresent() throws IOException {
        Path marker = stateDirectory.resolve("lock");
        if (!Files.exists(marker) || !identity.equals(attributes(marker).fileKey())) {
            throw new IOException(root + " is missing or was replaced");
        }
    }

    /// Returns the relative names of all entries except readable directories.
    Set<String> names() throws IOException {
        Set<String> names = new TreeSet<>();
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                return add(file);
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) {
                return add(file);
            }

            private FileVisitResult add(Path file) {
                if (!file.startsWith(stateDirectory)) {
                    names.add(root.relativize(file).toString());
                }
                return FileVisitResult.CONTINUE;
            }
        });
        unchanged.keySet().retainAll(names);
        return names;
    }

    /// Reads a file. Returns null only if the file definitely does not exist. Throws for a name that must not be
    /// written.
    @Nullable
    Snapshot read(String name) throws IOException {
        if (!isFile(name)) {
            return null;
        }
        Path file = root.resolve(name);
        // Some file systems round times to two seconds, so a more recent stamp might not reveal a second change.
        FileTime settled = FileTime.from(Instant.now().minusSeconds(2));
        Map<String, Object> stamp = stampOf(file);
        Snapshot known = unchanged.get(name);
        if (known != null && known.stamp.equals(stamp)) {
            return known;
        }
        List<Chunk> chunks = Chunk.split(file);
        if (!stamp.equals(stampOf(file))) {
            throw new IOException("it is being changed");
        }
        Snapshot snapshot = new Snapshot(stamp, Chunk.hashOf(Chunk.listOf(chunks)), chunks);
        if (stamp.get("ctime") instanceof FileTime changed && changed.compareTo(settled) < 0) {
            unchanged.put(name, snapshot);
        }
        return snapshot;
    }

    private boolean isFile(String name) throws IOException {
        if (!isAllowed(name)) {
            throw new IOException("this name is not allowed");
        }
        Path path = root;
        for (Path part : Path.of(name)) {
            path = path.resolve(part);
            BasicFileAttributes found;
            try {
                found = attributes(path);
            } catch (NoSuchFileException absent) {
                return false;
            }
            if (found.isRegularFile()) {
                return path.equals(root.resolve(name));
            } else if (!found.isDirectory() || !Files.isReadable(path)) {
                throw new IOException(root.relativize(path) + " is a link, a special file or unreadable");
            }
        }
        return false;
    }

    /// Atomically replaces a file with a staged file, unless the user has changed the file in the meantime.
    ///
    /// @param expected the content hash that the file must still have, or null if the file must not exist
    /// @param staged the new file, or null to delete the file and any directories that become empty
    void replace(String name, @Nullable String expected, @Nullable Path staged) throws IOException {
        requirePresent();
        if (staged != null) {
            force(staged);
        }
        Snapshot current = read(name);
        if (!Objects.equals(expected, current == null ? null : current.content)) {
            throw new IOException("it was changed here meanwhile");
        }
        Path file = root.resolve(name);
        if (staged == null) {
            Files.delete(file);
        } else {
            if (current != null) {
                Files.setPosixFilePermissions(staged, Files.getPosixFilePermissions(file));
            }
            removeEmptyTree(file);
            Files.createDirectories(file.getParent());
            Files.move(staged, file, StandardCopyOption.ATOMIC_MOVE);
        }
        // The change must be durable before the state records it, or a power failure would look like an edit.
        for (Path parent = file.getParent(); parent != null && parent.startsWith(root); parent = parent.getParent()) {
            force(parent);
            if (children(parent).isEmpty()) {
                Files.delete(parent);
            }
        }
    }

    private static void removeEmptyTree(Path path) throws IOException {
        if (Files.isDirectory(path, NOFOLLOW_LINKS)) {
            for (Path child : children(path)) {
                removeEmptyTree(child);
            }
            Files.delete(path);
        }
    }

    /// Returns an unused temporary path on the folder's file system, where a file can be written before it is moved
    /// into place.
    Path stagingPath() {
        return stateDirectory.resolve(UUID.randomUUID() + ".tmp");
    }

    void removeStaged() throws IOException {
        for (Path file : children(stateDirectory)) {
            if (file.toString().endsWith(".tmp")) {
                Files.delete(file);
            }
        }
    }

    byte @Nullable [] loadState() throws IOException {
        Path file = stateDirectory.resolve("state.json");
        return Files.notExists(file) ? null : Files.readAllBytes(file);
    }

    void saveState(byte[] bytes) throws IOException {
        requirePresent();
        Path staged = Files.write(stagingPath(), bytes);
        force(staged);
        Files.move(staged, stateDirectory.resolve("state.json"), StandardCopyOption.ATOMIC_MOVE);
        force(stateDirectory);
    }

    private static BasicFileAttributes attributes(Path path) throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class, NOFOLLOW_LINKS);
    }

    private static Map<String, Object> stampOf(Path file) throws IOException {
        return Files.readAttributes(file, "unix:size,ino,ctime,lastModifiedTime", NOFOLLOW_LINKS);
    }

    private static List<Path> children(Path directory) throws IOException {
        try (Stream<Path> children = Files.list(directory)) {
            return children.toList();
        }
    }

    private static void force(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
