package io.murmur.backup.archive.store;

import io.murmur.storage.failure.FileErrors;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A [Store] in a local directory. Only the owner can access the directories that it creates, because backups contain
/// all data of the cluster.
public final class DirectoryStore implements Store {

    /// The name suffix of a file that is still being written.
    public static final String TEMPORARY_SUFFIX = ".tmp";

    private static final List<String> SYSTEM_FILES = List.of("lost+found", ".DS_Store", "Thumbs.db", "desktop.ini");

    private final Path root;

    public DirectoryStore(Path root) {
        this.root = root.toAbsolutePath().normalize();
    }

    @Override
    public byte @Nullable [] read(String name) throws IOException {
        try {
            return Files.readAllBytes(root.resolve(name));
        } catch (NoSuchFileException missing) {
            return null;
        }
    }

    @Override
    public void write(String name, byte[] content) throws IOException {
        Path file = root.resolve(name);
        // The parent directory. Unlike `getParent`, this call never returns null.
        Path directory = file.resolveSibling("");
        Path temporary = root.resolve(name + "." + UUID.randomUUID() + TEMPORARY_SUFFIX);
        try {
            createDirectoriesDurably(directory);
            writeAndSync(temporary, content);
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
            // The rename is durable only after the directory is synced.
            syncDirectory(directory);
        } catch (IOException failure) {
            deleteTemporaryFile(temporary, failure);
            String problem = FileErrors.isDiskFull(failure) ? " is full: " : " cannot be written: ";
            throw new IOException("the backup target " + root + problem + FileErrors.describe(failure), failure);
        }
    }

    private static void writeAndSync(Path file, byte[] content) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            ByteBuffer buffer = ByteBuffer.wrap(content);
            while (buffer.hasRemaining()) {
                channel.write(buffer);
            }
            channel.force(true);
        }
    }

    private static void deleteTemporaryFile(Path temporary, IOException failure) {
        try {
            Files.deleteIfExists(temporary);
        } catch (IOException deleteFailure) {
            failure.addSuppressed(deleteFailure);
        }
    }

    /// Creates a directory and its missing parents one by one, so that each new entry can be synced to disk.
    private static void createDirectoriesDurably(Path directory) throws IOException {
        Path parent = directory.getParent();
        if (parent != null && !Files.isDirectory(directory)) {
            createDirectoriesDurably(parent);
            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            syncDirectory(parent);
        }
    }

    private static void syncDirectory(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    @Override
    public void delete(String name) throws IOException {
        Files.deleteIfExists(root.resolve(name));
    }

    @Override
    public void list(String directory, Consumer<FileInfo> visitor) throws IOException {
        visit(root.resolve(directory), visitor);
    }

    private void visit(Path path, Consumer<FileInfo> visitor) throws IOException {
        try {
            BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
            if (file.isDirectory()) {
                visitChildren(path, visitor);
            } else {
                visitor.accept(new FileInfo(
                        root.relativize(path).toString(),
                        file.size(),
                        file.lastModifiedTime().toInstant()));
            }
        } catch (NoSuchFileException deletedMeanwhile) {
            // Another process may rename or delete files during a listing.
        }
    }

    private void visitChildren(Path directory, Consumer<FileInfo> visitor) throws IOException {
        try (DirectoryStream<Path> children = Files.newDirectoryStream(directory)) {
            for (Path child : children) {
                visit(child, visitor);
            }
        }
    }

    /// Returns whether the directory is empty or missing. Ignores the files that an operating system creates, such
    /// as `lost+found`, and the temporary files of interrupted writes.
    @Override
    public boolean isEmpty() throws IOException {
        try (Stream<Path> children = Files.list(root)) {
            return children.allMatch(child -> SYSTEM_FILES.stream().anyMatch(child::endsWith)
                    || child.toString().endsWith(TEMPORARY_SUFFIX));
        } catch (NoSuchFileException missing) {
            return true;
        }
    }

    @Override
    public String locate(String name) {
        return root.resolve(name).toString();
    }

    @Override
    public void close() {}
}
