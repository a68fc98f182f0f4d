package io.murmur.load.cache;

import io.murmur.load.scene.Commands;
import io.murmur.load.target.MurmurFleet;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The data directories of a fleet, each on a small file system of its own or on the ordinary disk.
final class Disks implements AutoCloseable {

    private final List<Path> directories = new ArrayList<>();
    private final boolean areMounted;

    /// @param mib the size of each file system, or 0 to mount none. Mounting needs a private mount namespace.
    Disks(MurmurFleet fleet, int mib) throws IOException {
        areMounted = mib > 0;
        for (int node = 0; node < fleet.size(); node++) {
            Path directory = Files.createDirectories(fleet.dataDirectory(node));
            if (areMounted) {
                Commands.succeed(
                        List.of("mount", "-t", "tmpfs", "-o", "size=" + mib + "m", "tmpfs", directory.toString()));
            }
            directories.add(directory);
        }
    }

    /// Returns the disk use of the fullest node.
    long usedBytesMax() throws IOException {
        long max = 0;
        for (Path directory : directories) {
            max = Math.max(max, areMounted ? usedBytesOf(Files.getFileStore(directory)) : sizeOf(directory.toFile()));
        }
        return max;
    }

    private static long usedBytesOf(FileStore store) throws IOException {
        return store.getTotalSpace() - store.getUnallocatedSpace();
    }

    /// Unlike [Files#walk], this does not fail if a node deletes a file meanwhile.
    private static long sizeOf(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(Disks::sizeOf).sum();
    }

    /// Frees the memory of the file systems, once their nodes have stopped.
    @Override
    public void close() throws IOException {
        if (areMounted) {
            for (Path directory : directories) {
                Commands.succeed(List.of("umount", "--lazy", directory.toString()));
            }
        }
    }
}
