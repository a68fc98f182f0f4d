package io.murmur.load.scene;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// A fault that is injected into one node or into all nodes.
public enum NodeFault {
    KILLED("killed with -9, and restarted", false, Symptom.ENDED),
    PAUSED("paused (SIGSTOP), and resumed", false, Symptom.SILENT),
    CUT_OFF("cut off from all other nodes", true, Symptom.SILENT),
    CUT_FROM_ONE("cut off from the next node only", true, Symptom.SILENT),
    MUTE("its outgoing packets are dropped", true, Symptom.SILENT),
    DEAF("its incoming packets are dropped", true, Symptom.SILENT),
    ALL_KILLED("all nodes killed at once, and restarted", false, Symptom.EVERYWHERE);

    /// How the other nodes notice the fault, which determines how long their clients may have to wait.
    public enum Symptom {
        /// The node's connections are closed.
        ENDED,
        /// The node's connections stay open, but it does not reply.
        SILENT,
        /// The fault affects all nodes, so no other node can notice it.
        EVERYWHERE
    }

    private final String what;
    private final boolean needsNetwork;
    private final Symptom silence;

    NodeFault(String what, boolean needsNetwork, Symptom silence) {
        this.what = what;
        this.needsNetwork = needsNetwork;
        this.silence = silence;
    }

    /// Returns the name on the command line and in reports.
    public String shownName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Returns a description for reports.
    public String what() {
        return what;
    }

    /// Returns whether the fault needs a separate network namespace for each node.
    public boolean needsNetwork() {
        return needsNetwork;
    }

    public Symptom silence() {
        return silence;
    }

    /// Returns the faults with these names.
    ///
    /// @throws IllegalArgumentException if a name is unknown
    public static List<NodeFault> named(List<String> names) {
        return names.stream().map(NodeFault::named).toList();
    }

    private static NodeFault named(String name) {
        return Arrays.stream(values())
                .filter(hit -> hit.shownName().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no fault " + name + ", only "
                        + Arrays.stream(values()).map(NodeFault::shownName).collect(Collectors.joining(", "))));
    }
}
