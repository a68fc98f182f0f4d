package io.murmur.load.operator;

import io.murmur.load.drill.Folders;
import io.murmur.load.scene.Commands;
import io.murmur.load.target.MurmurFleet;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A file system in memory that holds the data directory of one node, and whose size can change. Mounting it needs a
/// private mount namespace.
record SmallDisk(Cluster cluster, int node) {

    /// The size of the file system while it has room. Only its files use memory.
    private static final long ROOMY_BYTES = 4L << 30;

    /// Restarts a node on a small disk, with its data.
    static SmallDisk mount(Cluster cluster, int node) throws IOException {
        Path data = cluster.fleet().dataDirectory(node);
        Path copy = cluster.placeFor("copy", node);
        cluster.stop(node);
        Files.move(data, copy);
        Files.createDirectory(data);
        Commands.succeed(List.of("mount", "-t", "tmpfs", "-o", "size=" + ROOMY_BYTES, "tmpfs", data.toString()));
        Commands.succeed(List.of("cp", "-a", copy + "/.", data.toString()));
        Folders.remove(copy);
        cluster.start(node);
        cluster.awaitReady(List.of(node));
        return new SmallDisk(cluster, node);
    }

    /// Shrinks the disk until half of the node's reserve is free.
    void fill() throws IOException {
        cluster.say("fill the disk of " + MurmurFleet.name(node));
        FileStore store = Files.getFileStore(cluster.fleet().dataDirectory(node));
        long reserveBytes = cluster.questions().status(node).disk().reserveBytes();
        resize(store.getTotalSpace() - store.getUnallocatedSpace() + reserveBytes / 2, false);
    }

    void enlarge() throws IOException {
        cluster.say("enlarge the disk of " + MurmurFleet.name(node));
        resize(ROOMY_BYTES, true);
    }

    private void resize(long bytes, boolean hasRoom) throws IOException {
        Path data = cluster.fleet().dataDirectory(node);
        Commands.succeed(List.of("mount", "-o", "remount,size=" + bytes, data.toString()));
        cluster.await(
                MurmurFleet.name(node) + " notices the size of its disk",
                () -> cluster.questions().status(node).disk().hasRoom() == hasRoom ? "" : "it does not");
    }

    /// Restarts the node on the ordinary disk, with its data.
    void unmount() throws IOException {
        Path data = cluster.fleet().dataDirectory(node);
        Path copy = cluster.placeFor("copy", node);
        cluster.stop(node);
        Folders.copy(data, copy);
        Commands.succeed(List.of("umount", data.toString()));
        cluster.replaceDisk(node, copy);
        cluster.start(node);
        cluster.awaitReady(List.of(node));
    }
}
