package io.murmur.load.scene;

import io.murmur.load.target.Fleet;
import io.murmur.load.target.Pause;
import java.io.IOException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/// Injects each kind of [NodeFault] into the nodes of a cluster, and heals it.
///
/// @param pids returns the process id of a node
/// @param network null if the nodes share the machine's network, which cannot be partitioned
/// @param hardware null if disks and clocks cannot fail
public record FaultInjector(
        Fleet fleet,
        IntToLongFunction pids,
        @Nullable Network network,
        @Nullable Hardware hardware) {

    private static final int LOSS_PERCENT = 10;
    private static final long FLAP_MILLIS = 2_000;
    private static final int CLOCK_SECONDS = 30;
    private static final int STOP_SECONDS = 60;
    private static final int EIO = 5;

    /// Creates an injector for faults of processes and networks.
    public FaultInjector(Fleet fleet, IntToLongFunction pids, @Nullable Network network) {
        this(fleet, pids, network, null);
    }

    /// Returns why a fault cannot be injected, or an empty string if it can.
    public String obstacleTo(NodeFault hit) {
        if (hit.nodesMin() > fleet.size()) {
            return "it needs " + hit.nodesMin() + " nodes";
        } else if (hit.needs() != NodeFault.Needs.NOTHING && network == null) {
            return "it needs root, iproute2 and iptables";
        }
        return hit.needs() == NodeFault.Needs.CLOCK && !ShiftedClock.isPossible() ? "it needs faketime" : "";
    }

    /// Returns whether a node was started, and its process has ended.
    public boolean hasEnded(int node) {
        long pid = pids.applyAsLong(node);
        return pid > 0 && ProcessHandle.of(pid).filter(ProcessHandle::isAlive).isEmpty();
    }

    /// Injects a fault into these nodes.
    public void begin(NodeFault hit, Set<Integer> nodes) throws IOException {
        switch (hit) {
            case KILLED, ALL_KILLED -> {
                // Kill the process directly. The fleet would suspend it first, and other nodes would see that as
                // silence.
                nodes.forEach(
                        node -> ProcessHandle.of(pids.applyAsLong(node)).ifPresent(ProcessHandle::destroyForcibly));
                nodes.parallelStream().forEach(fleet::kill);
            }
            case RESTARTED -> {
                signal("TERM", nodes);
                nodes.forEach(node -> ProcessHandle.of(pids.applyAsLong(node))
                        .ifPresent(process -> process.onExit()
                                .orTimeout(STOP_SECONDS, TimeUnit.SECONDS)
                                .join()));
            }
            case PAUSED -> signal("STOP", nodes);
            case CUT_OFF, HALVES, FLAPPING -> silence(nodes, true, true);
            case CUT_FROM_ONE -> {
                for (int node : nodes) {
                    cuttable().silence(node, (node + 1) % fleet.size());
                    cuttable().silence((node + 1) % fleet.size(), node);
                }
            }
            case MUTE -> silence(nodes, true, false);
            case DEAF -> silence(nodes, false, true);
            case RING -> ring();
            case LOSS -> cuttable().lose(LOSS_PERCENT);
            case CLOCK_AHEAD -> breakable().shiftClock(CLOCK_SECONDS);
            case CLOCK_BEHIND -> breakable().shiftClock(-CLOCK_SECONDS);
            case FULL_DISK -> breakable().fillSmallDisk();
            case SLOW_SYNCS -> breakable().breakDisk(nodes.iterator().next(), "sync_ms=300");
            case FAILING_SYNCS -> breakable().breakDisk(nodes.iterator().next(), "sync_fail=" + EIO);
        }
    }

    /// Lets a fault that has begun last for `millis`.
    public void sustain(NodeFault hit, Set<Integer> nodes, long millis) throws IOException {
        if (hit != NodeFault.FLAPPING) {
            Pause.millis(millis);
            return;
        }
        for (long past = 0; past < millis; past += 2 * FLAP_MILLIS) {
            Pause.millis(FLAP_MILLIS);
            end(hit, nodes);
            Pause.millis(FLAP_MILLIS);
            begin(hit, nodes);
        }
    }

    /// Heals the fault, and restarts the nodes that were killed.
    public void end(NodeFault hit, Set<Integer> nodes) throws IOException {
        switch (hit) {
            case KILLED, RESTARTED, ALL_KILLED -> {
                for (int node : nodes) {
                    fleet.start(node);
                }
            }
            case PAUSED -> signal("CONT", nodes);
            case CUT_OFF, CUT_FROM_ONE, MUTE, DEAF, HALVES, RING, FLAPPING, LOSS ->
                cuttable().heal();
            case CLOCK_AHEAD, CLOCK_BEHIND -> breakable().shiftClock(0);
            case FULL_DISK -> breakable().emptySmallDisk();
            case SLOW_SYNCS -> breakable().repairDisk();
            case FAILING_SYNCS -> {
                breakable().repairDisk();
                nodes.forEach(fleet::kill);
                end(NodeFault.KILLED, nodes);
            }
        }
    }

    private void signal(String name, Set<Integer> nodes) throws IOException {
        for (int node : nodes) {
            long pid = pids.applyAsLong(node);
            if (pid <= 0) {
                // "kill" would interpret zero or a negative number as a process group.
                throw new IOException("node " + node + " was never started");
            }
            Commands.succeed("kill -" + name + " " + pid);
        }
    }

    private void silence(Set<Integer> nodes, boolean isMute, boolean isDeaf) throws IOException {
        for (int node : nodes) {
            for (int other = 0; other < fleet.size(); other++) {
                if (isMute && !nodes.contains(other)) {
                    cuttable().silence(node, other);
                }
                if (isDeaf && !nodes.contains(other)) {
                    cuttable().silence(other, node);
                }
            }
        }
    }

    /// Partitions the network so that each node reaches a majority, but no two nodes reach the same majority.
    private void ring() throws IOException {
        for (int node = 0; node < fleet.size(); node++) {
            for (int apart = 2; apart < fleet.size() - 1; apart++) {
                cuttable().silence(node, (node + apart) % fleet.size());
            }
        }
    }

    private Hardware breakable() {
        return Objects.requireNonNull(hardware, "these disks and clocks cannot fail");
    }

    private Network cuttable() {
        return Objects.requireNonNull(network, "this network cannot be partitioned");
    }
}
