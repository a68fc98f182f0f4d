package io.murmur.load.operator;

import io.murmur.load.target.MurmurFleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The self-repair actions in which a member returns with an empty data directory. The operator runs no command.
///
/// @param victim the member that loses its disk
record EmptyDisks(
        Cluster cluster,
        Inspection inspection,
        RepairSettings settings,
        RepairWatch watch,
        Returns returns,
        int victim) {

    /// Restarts the node with an empty disk.
    ///
    /// @return false if the node started so slowly that a rebuild was allowed instead
    boolean wipe() throws IOException {
        long leftNanos = System.nanoTime();
        cluster.kill(victim);
        cluster.wipe(victim);
        if (!startsBeforeRebuild(leftNanos)) {
            returns.acceptAnyRepair(victim);
            return false;
        }
        watch.awaitLoss(victim, witness());
        inspection.readIfServed(victim);
        returns.awaitRefilled(victim, "replace");
        return true;
    }

    /// Starts the node before its volume is mounted. While it is being refilled, restarts it with that volume. The
    /// old data is then declared lost, and the replacement has lost its disk too.
    ///
    /// @return false if the refill had ended before the restart, or if a rebuild was allowed
    boolean returnDuringRefill() throws IOException {
        Path volume = cluster.placeFor("volume", victim);
        long leftNanos = System.nanoTime();
        cluster.kill(victim);
        cluster.say("unmount the disk of " + MurmurFleet.name(victim));
        Files.move(cluster.fleet().dataDirectory(victim), volume);
        boolean isPrompt = startsBeforeRebuild(leftNanos);
        watch.awaitLoss(victim, witness());
        // The next absence begins when the members have heard the replacement for the last time.
        cluster.await("the replacement has started", () -> isHeardByWitness() ? "" : "it is not reachable");
        leftNanos = System.nanoTime();
        cluster.kill(victim);
        boolean isInTime = cluster.questions().plan(witness()).running() != null;
        cluster.replaceDisk(victim, volume);
        cluster.start(victim);
        watch.awaitLog(victim, "sets its data aside");
        if (!asksBeforeRebuild(leftNanos) || !isPrompt) {
            returns.acceptAnyRepair(victim);
            return false;
        }
        returns.awaitRejoined(victim, "replace", "replace");
        return isInTime;
    }

    private int witness() {
        return cluster.membersExcept(List.of(victim)).getFirst();
    }

    private boolean isHeardByWitness() throws IOException {
        return cluster.questions().status(witness()).members().stream()
                .anyMatch(member -> member.name().equals(MurmurFleet.name(victim)) && member.reachable());
    }

    private boolean startsBeforeRebuild(long leftNanos) throws IOException {
        cluster.start(victim);
        return asksBeforeRebuild(leftNanos);
    }

    /// Waits until the empty node has asked to join, and returns whether that was surely before a rebuild. Three
    /// members never rebuild.
    private boolean asksBeforeRebuild(long leftNanos) throws IOException {
        watch.awaitRequest(victim);
        return cluster.members().size() == Cluster.REPLICAS || !settings.mayBeDue(leftNanos);
    }
}
