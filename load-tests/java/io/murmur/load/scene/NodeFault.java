package io.murmur.load.scene;

import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A fault of a process, a network, a clock or a disk, which [FaultInjector] injects and heals.
public enum NodeFault {
    KILLED("killed with -9, and restarted", Needs.NOTHING),
    RESTARTED("stopped with SIGTERM, and restarted", Needs.NOTHING),
    PAUSED("paused (SIGSTOP), and resumed", Needs.NOTHING),
    CUT_OFF("cut off from all other nodes", Needs.NETWORK),
    CUT_FROM_ONE("cut off from the next node only", Needs.NETWORK),
    MUTE("its outgoing packets are dropped", Needs.NETWORK),
    DEAF("its incoming packets are dropped", Needs.NETWORK),
    ALL_KILLED("all nodes killed at once, and restarted", Needs.NOTHING),
    HALVES("two of at least four nodes are cut off", Needs.NETWORK),
    RING("each of at least five nodes reaches only two others", Needs.NETWORK),
    FLAPPING("cut off and reconnected every two seconds", Needs.NETWORK),
    LOSS("all nodes lose one packet in ten", Needs.NETWORK),
    CLOCK_AHEAD("its wall clock jumps 30 s ahead, and returns", Needs.CLOCK),
    CLOCK_BEHIND("its wall clock jumps 30 s back, and returns", Needs.CLOCK),
    FULL_DISK("its disk is full", Needs.SMALL_DISK),
    SLOW_SYNCS("its disk needs 300 ms for a sync", Needs.FAULTY_DISK),
    FAILING_SYNCS("its syncs fail, so it exits and is restarted", Needs.FAULTY_DISK);

    /// The equipment that the nodes must be started with. Only the last node gets a shifted clock or a small disk.
    public enum Needs {
        NOTHING,
        NETWORK,
        CLOCK,
        SMALL_DISK,
        FAULTY_DISK
    }

    private final String what;
    private final Needs needs;

    NodeFault(String what, Needs needs) {
        this.what = what;
        this.needs = needs;
    }

    /// Returns a description for reports.
    public String what() {
        return what;
    }

    public Needs needs() {
        return needs;
    }

    /// Returns the smallest cluster in which this fault differs from the other faults.
    public int nodesMin() {
        return switch (this) {
            case HALVES -> 4;
            case RING -> 5;
            default -> 3;
        };
    }

    /// Returns the nodes to inject the fault into, when it is aimed at `node` in a cluster of `nodes`.
    public Set<Integer> victims(int node, int nodes) {
        return switch (this) {
            case ALL_KILLED -> IntStream.range(0, nodes).boxed().collect(Collectors.toSet());
            case HALVES -> Set.of(node, Math.floorMod(node - 1, nodes));
            case RING, LOSS -> Set.of();
            case CLOCK_AHEAD, CLOCK_BEHIND, FULL_DISK -> Set.of(nodes - 1);
            default -> Set.of(node);
        };
    }

    /// Returns whether no packet passes between the victims and the other nodes.
    public boolean divides() {
        return this == CUT_OFF || this == HALVES;
    }

    /// Returns the name on the command line and in reports.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
