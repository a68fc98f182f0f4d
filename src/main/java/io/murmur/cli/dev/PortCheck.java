package io.murmur.cli.dev;

import io.murmur.cli.command.CommandFailed;
import io.murmur.cli.command.ExitCode;
import io.murmur.cli.local.DevNode;
import io.murmur.cli.process.PortProbe;
import java.util.ArrayList;
import java.util.List;

/// Checks that the ports of all nodes are free before any node is started.
final class PortCheck {

    private PortCheck() {}

    /// Fails with a list of all ports in use.
    ///
    /// @param advice a sentence that says what to do
    static void requireFree(List<DevNode> nodes, String advice) throws CommandFailed {
        List<String> taken = new ArrayList<>();
        for (DevNode node : nodes) {
            for (DevNode.Port port : node.ports().all()) {
                if (PortProbe.obstacle(DevNode.HOST, port.number()) != null) {
                    taken.add(port.key() + " of " + node.name() + " is " + port.number());
                }
            }
        }
        if (!taken.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.FAILURE, String.join(", ", taken) + ", but something listens there already. " + advice);
        }
    }
}
