package io.murmur.load.scene;

import io.murmur.load.target.MurmurFleet;
import io.murmur.storage.faults.DiskFaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The disks and the clock that faults are injected into.
///
/// @param disks null if syncs cannot be disturbed
/// @param clock the clock of the last node, or null if it cannot be shifted
public record Hardware(
        MurmurFleet fleet,
        @Nullable DiskFaults disks,
        @Nullable ShiftedClock clock) {

    /// The space that is left on a full disk. It is less than `murmur.storage.reserve`.
    private static final long LEFT_BYTES = 16 << 20;

    /// Gives the last node a small disk. Call this inside an [Enclosure], before the node starts.
    public void mountSmallDisk() throws IOException {
        Files.createDirectories(smallDisk());
        Commands.succeed(List.of(
                "mount", "-t", "tmpfs", "-o", "size=700m", "tmpfs", smallDisk().toString()));
    }

    void fillSmallDisk() throws IOException {
        long bytes = Files.getFileStore(smallDisk()).getUsableSpace() - LEFT_BYTES;
        Commands.succeed(List.of("fallocate", "-l", Long.toString(bytes), smallDisk() + "/ballast"));
    }

    void emptySmallDisk() throws IOException {
        Files.delete(smallDisk().resolve("ballast"));
    }

    private Path smallDisk() {
        return fleet.dataDirectory(fleet.size() - 1);
    }

    /// Sets the behaviour of a node's disk. `how` uses the syntax of `diskfault.c`.
    void breakDisk(int node, String how) throws IOException {
        Objects.requireNonNull(disks).set("path=" + fleet.dataDirectory(node) + " " + how);
    }

    void repairDisk() throws IOException {
        Objects.requireNonNull(disks).clear();
    }

    void shiftClock(int seconds) throws IOException {
        Objects.requireNonNull(clock).shift(seconds);
    }
}
