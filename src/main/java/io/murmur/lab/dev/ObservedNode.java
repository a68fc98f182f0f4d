package io.murmur.lab.dev;

import io.murmur.lab.local.DevNode;
import java.util.Locale;

/// The state of a node as the [Supervisor] observes it.
///
/// @param state one of: starting, forming, recovering, ready, silent, stopping, refused, ended, away
/// @param isReady whether the node serves clients
/// @param detail an explanation of the state; may be empty
record ObservedNode(String state, boolean isReady, String detail) {

    /// Returns the state of a node whose process is running but whose HTTP server does not respond.
    ///
    /// @param hasResponded whether this process has responded before
    static ObservedNode unresponsive(boolean hasResponded) {
        return hasResponded
                ? new ObservedNode("silent", false, "the process runs, but does not respond")
                : new ObservedNode("starting", false, "");
    }

    /// Returns the state of a node whose process has exited.
    static ObservedNode ended(int exitCode) {
        return new ObservedNode("ended", false, "exit code " + exitCode);
    }

    /// Returns the state of a node that does not respond and that this command has not started.
    static ObservedNode away() {
        return new ObservedNode("away", false, "");
    }

    /// Formats the state as one line.
    ///
    /// @param pid the process id, or empty if unknown
    String formatLine(DevNode node, String pid) {
        return String.format(
                        Locale.ROOT,
                        "%-9s redis %-5d  http %-5d  %-12s %-10s %s",
                        node.name(),
                        node.ports().redis(),
                        node.ports().http(),
                        pid.isEmpty() ? "" : "pid " + pid,
                        state,
                        detail)
                .stripTrailing();
    }
}
