package io.murmur.lab.dev;

import io.murmur.lab.local.DevNode;
import java.util.Locale;

/// The state of a node as seen from outside.
///
/// @param state one of: starting, forming, recovering, ready, stopping, refused, ended, away
/// @param isReady whether the node serves clients
/// @param detail a sentence, or empty
record ObservedNode(String state, boolean isReady, String detail) {

    static final String STARTING = "starting";

    /// The process is running, but its HTTP server does not answer yet.
    static ObservedNode starting() {
        return new ObservedNode(STARTING, false, "");
    }

    /// The process has ended.
    static ObservedNode ended(int exitCode) {
        return new ObservedNode("ended", false, "exit code " + exitCode);
    }

    /// The node does not answer, and this command has not started it.
    static ObservedNode away() {
        return new ObservedNode("away", false, "");
    }

    /// Formats the state as one line.
    ///
    /// @param process the process id, or empty if unknown
    String lineOf(DevNode node, String process) {
        return String.format(
                        Locale.ROOT,
                        "%-9s redis %-5d  http %-5d  %-12s %-10s %s",
                        node.name(),
                        node.ports().redis(),
                        node.ports().http(),
                        process.isEmpty() ? "" : "pid " + process,
                        state,
                        detail)
                .stripTrailing();
    }
}
