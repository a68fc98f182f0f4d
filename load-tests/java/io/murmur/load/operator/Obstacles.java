package io.murmur.load.operator;

import io.murmur.load.scene.Commands;
import io.murmur.load.target.MurmurFleet;
import io.murmur.server.http.status.PlanDocument;
import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The self-repair actions in which a repair is due, but must wait for the operator.
///
/// @param victim the member that is missing
record Obstacles(
        Cluster cluster, Ledgers ledgers, Inspection inspection, RepairWatch watch, Returns returns, int victim) {

    private static final String NEEDS_OPERATOR = "needs-operator";

    /// How long the drill gives a repair that must wait the chance to begin anyway.
    private static final long TEMPT_MILLIS = 4_000;

    private List<Integer> others() {
        return cluster.membersExcept(List.of(victim));
    }

    /// Kills one of three members for longer than `rebuild-after`. It must continue with its data afterwards.
    void tooFewNodes() throws IOException {
        cluster.kill(victim);
        requireWait(others(), NEEDS_OPERATOR, MurmurFleet.name(victim), "too few nodes");
        inspection.awaitService(others());
        cluster.start(victim);
        returns.awaitUnchanged(victim);
    }

    /// Pauses self-repair and kills all nodes, one of which loses its disk. Resumes after their restart.
    void pauseAndRestart() throws IOException {
        setPaused(cluster, cluster.members(), true);
        cluster.members().forEach(cluster::kill);
        cluster.wipe(victim);
        for (int node : cluster.members()) {
            cluster.start(node);
        }
        cluster.awaitReady(others());
        watch.awaitRequest(victim);
        cluster.pass(RepairSettings.REPLACE_AFTER_MILLIS);
        requireWait(others(), "paused");
        inspection.awaitService(others());
        setPaused(cluster, others(), false);
        returns.awaitRefilled(victim, "replace");
    }

    /// Wipes a disk while the `passive` namespace is not expendable, and then marks it as the message advises.
    void notExpendable() throws IOException {
        setExpendable("off");
        cluster.kill(victim);
        cluster.wipe(victim);
        cluster.start(victim);
        watch.awaitRequest(victim);
        requireWait(others(), NEEDS_OPERATOR, Kind.PASSIVE.namespace(), "expendable=on");
        setExpendable("on");
        returns.awaitRefilled(victim, "replace");
    }

    private void setExpendable(String value) throws IOException {
        int asked = others().getFirst();
        cluster.retryUntilSuccess(asked, "plan", "namespace", Kind.PASSIVE.namespace(), "expendable=" + value);
        cluster.retryUntilSuccess(asked, "plan", "commit", "--no-watch");
    }

    /// Checks that the other members wait for `murmur recover`, after two nodes have started with empty disks.
    void requireRecovery(List<Integer> emptied) throws IOException {
        for (int node : emptied) {
            watch.awaitRequest(node);
        }
        requireWait(cluster.membersExcept(emptied), NEEDS_OPERATOR, "murmur recover");
    }

    /// Kills one of four members while the disk of another is full, and then enlarges that disk.
    void fullDisk() throws IOException {
        setPaused(cluster, cluster.members(), true);
        SmallDisk disk = SmallDisk.mount(cluster, otherWithFewestReplicas());
        setPaused(cluster, cluster.members(), false);
        ledgers.expectError("DISKFULL");
        disk.fill();
        cluster.kill(victim);
        requireWait(others(), NEEDS_OPERATOR, "too little disk space");
        disk.enlarge();
        watch.awaitRepairs(others(), victim, "rebuild");
        watch.awaitComplete(others());
        cluster.start(victim);
        returns.awaitRejoined(victim, "readmit");
        ledgers.expectError("");
        setPaused(cluster, cluster.members(), true);
        disk.unmount();
    }

    /// Returns a member that gains replicas in the rebuild. One with a high weight may have them all already.
    private int otherWithFewestReplicas() throws IOException {
        Map<String, Integer> replicas = cluster.questions().plan(victim).nodes().stream()
                .collect(Collectors.toMap(PlanDocument.Node::name, PlanDocument.Node::replicas, Integer::sum));
        return Collections.min(
                others(), Comparator.comparingInt(node -> replicas.getOrDefault(MurmurFleet.name(node), 0)));
    }

    /// Checks that these nodes report a state and stay in it. If it needs an operator, `murmur status` must fail.
    private void requireWait(List<Integer> nodes, String state, String... phrases) throws IOException {
        watch.awaitState(nodes, state, phrases);
        Commands.Ended shown = cluster.command(nodes.getFirst(), "status");
        if (state.equals(NEEDS_OPERATOR)
                && (shown.exit() != 1 || !List.of(phrases).stream().allMatch(shown.output()::contains))) {
            throw new IOException("murmur status must say " + List.of(phrases) + " and exit with 1, but exits with "
                    + shown.exit() + ":\n" + shown.output());
        }
        cluster.pass(TEMPT_MILLIS);
        watch.requireNoOtherRepair(nodes);
        watch.awaitState(nodes, state, phrases);
    }

    /// Pauses or resumes self-repair unless that is its state already, and waits until these nodes know it.
    static void setPaused(Cluster cluster, List<Integer> nodes, boolean shouldPause) throws IOException {
        if (RepairWatch.isPaused(cluster, nodes.getFirst()) != shouldPause) {
            cluster.retryUntilSuccess(nodes.getFirst(), "plan", "self-repair", shouldPause ? "pause" : "resume");
        }
        for (int node : nodes) {
            cluster.await(
                    MurmurFleet.name(node) + " knows whether self-repair is paused",
                    () -> RepairWatch.isPaused(cluster, node) == shouldPause ? "" : "it does not");
        }
    }
}
