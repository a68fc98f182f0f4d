package io.murmur.load.scene;

import io.murmur.load.target.MurmurFleet;
import io.murmur.storage.faults.DiskFaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The nodes that faults are injected into, with their network, disks and clocks. A fault of a single node affects
/// the last node, which is called the *victim*.
///
/// @param disks the disk faults, each of which affects the node whose data directory it names
/// @param clock the victim's clock, or null if it cannot be shifted
public record Scene(
        Network network,
        MurmurFleet fleet,
        DiskFaults disks,
        @Nullable ShiftedClock clock) {

    public int victim() {
        return network.nodes() - 1;
    }

    /// Sends a signal to the process of a node, for example to pause or resume it.
    ///
    /// @param name the name of the signal, as for `kill`
    public void signal(int node, String name) throws IOException {
        Commands.succeed("kill -" + name + " " + fleet.pid(node));
    }

    /// Sets the behaviour of a node's disk. `how` uses the syntax of `diskfault.c`.
    public void breakDisk(int node, String how) throws IOException {
        disks.set("path=" + fleet.dataDirectory(node) + " " + how);
    }

    /// Shifts the victim's clock by this number of seconds, relative to the other nodes.
    public void shiftClock(int seconds) throws IOException {
        Objects.requireNonNull(clock, "no clock can be shifted here").shift(seconds);
    }

    /// Fills the victim's disk, except for `leaveMib`. Its data directory must be a separate file system
    /// ([#mountSmallVolume]).
    public void fillDisk(int leaveMib) throws IOException {
        Path dataDirectory = fleet.dataDirectory(victim());
        long bytes = Files.getFileStore(dataDirectory).getUsableSpace() - ((long) leaveMib << 20);
        Commands.succeed(
                List.of("fallocate", "-l", Long.toString(bytes), ballast().toString()));
    }

    /// Frees the space that [#fillDisk] has taken.
    public void emptyDisk() throws IOException {
        Files.delete(ballast());
    }

    private Path ballast() {
        return fleet.dataDirectory(victim()).resolve("ballast");
    }

    /// Gives the victim a small disk. Call this before the node starts.
    public void mountSmallVolume(int mib) throws IOException {
        Path dataDirectory = Files.createDirectories(fleet.dataDirectory(victim()));
        List<String> mount = new ArrayList<>(List.of("mount", "-t", "tmpfs", "-o", "size=" + mib + "m", "tmpfs"));
        mount.add(dataDirectory.toString());
        Commands.succeed(mount);
    }
}
