package io.murmur.load.operator;

import io.murmur.load.scene.FaultInjector;
import io.murmur.load.scene.NodeFault;
import io.murmur.load.target.MurmurFleet;
import io.murmur.server.http.status.PlanDocument;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/// The self-repair actions in which one of four members is away with its data. The operator runs no command.
///
/// @param victim the member that is away
record Absences(
        Cluster cluster,
        Inspection inspection,
        FaultInjector hittable,
        RepairSettings settings,
        RepairWatch watch,
        Returns returns,
        int victim) {

    private static final int FLAPS = 4;
    /// How long a flapping node stays after the others have heard it again.
    private static final long PRESENT_MILLIS = 1_500;

    private List<Integer> others() {
        return cluster.membersExcept(List.of(victim));
    }

    /// Kills the node, and starts it with its old directory after the others have rebuilt its replicas.
    void stayAway() throws IOException {
        long leftNanos = System.nanoTime();
        cluster.kill(victim);
        awaitLoss(leftNanos);
        awaitRebuilt();
        cluster.start(victim);
        returns.awaitRejoined(victim, "readmit");
    }

    /// Cuts the node off until the others have rebuilt its replicas. It must change nothing by itself, although it
    /// misses the others for as long as they miss it.
    void partition() throws IOException {
        long leftNanos = System.nanoTime();
        begin(NodeFault.CUT_OFF);
        try {
            awaitLoss(leftNanos);
            PlanDocument first = cluster.questions().plan(victim);
            watch.awaitState(List.of(victim), "needs-operator", "no majority");
            awaitRebuilt();
            PlanDocument last = cluster.questions().plan(victim);
            boolean listsAll = last.nodes().stream()
                            .filter(node -> node.state().equals("active"))
                            .count()
                    == cluster.members().size();
            if (last.epoch() != first.epoch() || !listsAll || watch.hasNewId(victim)) {
                throw new IOException("the minority has acted: its plan was " + first + ", and is " + last);
            }
        } finally {
            end(NodeFault.CUT_OFF);
        }
        returns.awaitRejoined(victim, "readmit");
    }

    /// Freezes the node, and resumes it as soon as the others begin to rebuild its replicas. Its process still has
    /// its connections, and believes that it leads its groups.
    ///
    /// @return false if the rebuild had ended before the node returned
    boolean returnDuringRebuild() throws IOException {
        long leftNanos = System.nanoTime();
        begin(NodeFault.PAUSED);
        try {
            awaitLoss(leftNanos);
        } finally {
            end(NodeFault.PAUSED);
        }
        boolean isInTime = cluster.questions().plan(others().getFirst()).nodes().stream()
                .anyMatch(node -> node.state().equals("lost"));
        inspection.readIfServed(victim);
        returns.awaitRejoined(victim, "rebuild", "readmit");
        return isInTime;
    }

    /// Lets the node leave several times. Each absence is shorter than `rebuild-after`, but their sum is longer.
    ///
    /// @param restarts whether the first absence is a restart. The node is frozen during the others.
    /// @return false if the machine was so slow that one absence may have reached `rebuild-after`
    boolean flap(boolean restarts) throws IOException {
        for (int flap = 0; flap < FLAPS; flap++) {
            long leftNanos = System.nanoTime();
            if (restarts && flap == 0) {
                cluster.kill(victim);
                awaitHeard(false);
                cluster.start(victim);
            } else {
                freeze();
            }
            awaitHeard(true);
            if (settings.mayBeDue(leftNanos)) {
                returns.acceptAnyRepair(victim);
                return false;
            }
            cluster.pass(PRESENT_MILLIS);
            watch.requireNoOtherRepair(others());
        }
        returns.awaitUnchanged(victim);
        return true;
    }

    private void freeze() throws IOException {
        begin(NodeFault.PAUSED);
        try {
            cluster.pass(settings.rebuildAfterMillis() / (FLAPS - 1));
            watch.awaitLog(others().getFirst(), "Self-repair (waiting)");
        } finally {
            end(NodeFault.PAUSED);
        }
    }

    private void awaitHeard(boolean isExpected) throws IOException {
        String name = MurmurFleet.name(victim);
        for (int node : others()) {
            cluster.await(MurmurFleet.name(node) + (isExpected ? " hears " : " misses ") + name, () -> {
                boolean isHeard = cluster.questions().status(node).members().stream()
                        .anyMatch(member -> member.name().equals(name) && member.reachable());
                return isHeard == isExpected ? "" : "it does not";
            });
        }
    }

    private void awaitLoss(long leftNanos) throws IOException {
        watch.awaitLoss(victim, others().getFirst());
        if (!settings.mayBeDue(leftNanos)) {
            throw new IOException(MurmurFleet.name(victim) + " was declared lost before rebuild-after had passed");
        }
    }

    private void awaitRebuilt() throws IOException {
        watch.awaitLog(others().getFirst(), "Self-repair (waiting)");
        watch.awaitRepairs(others(), victim, "rebuild");
        watch.awaitComplete(others());
        inspection.awaitService(others());
    }

    private void begin(NodeFault fault) throws IOException {
        cluster.say(MurmurFleet.name(victim) + ": " + fault.what());
        hittable.begin(fault, Set.of(victim));
    }

    private void end(NodeFault fault) throws IOException {
        cluster.say(MurmurFleet.name(victim) + " is back");
        hittable.end(fault, Set.of(victim));
    }
}
