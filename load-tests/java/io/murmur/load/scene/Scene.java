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

/// The nodes that faults affect, with their network, disks and clocks. Faults of a single node affect the last
/// one, the *victim*.
///
/// @param disks faults of the disk; they affect the node whose data directory they name
/// @param clock of the victim, if it can be shifted
public record Scene(
        Network network,
        MurmurFleet fleet,
        DiskFaults disks,
        @Nullable ShiftedClock clock) {

    public int victim() {
        return network.nodes() - 1;
    }

    /// Sends a signal to the processes of a node, for example to pause or resume them.
    ///
    /// @param name of the signal, as for `kill`
    public void signal(int node, String name) throws IOException {
        Commands.succeed("kill -" + name + " " + fleet.pid(node));
    }

    /// Sets the behaviour of a node's disk from now on, in the commands of `diskfault.c`.
    public void breakDisk(int node, String how) throws IOException {
        disks.set("path=" + fleet.dataDirectory(node) + " " + how);
    }

    /// Sets the victim's clock to differ from the others' by this time.
    public void shiftClock(int seconds) throws IOException {
        Objects.requireNonNull(clock, "no clock can be shifted here").shift(seconds);
    }

    /// Fills the victim's disk except for some MiB. Its data directory is a separate file system
    /// ([#mountSmallVolume]).
    public void fillDisk(int leaveMib) throws IOException {
        Path dataDirectory = fleet.dataDirectory(victim());
        long bytes = Files.getFileStore(dataDirectory).getUsableSpace() - ((long) leaveMib << 20);
        Commands.succeed(
                List.of("fallocate", "-l", Long.toString(bytes), ballast().toString()));
    }

    /// Frees the space again.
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
