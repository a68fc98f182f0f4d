package io.murmur.lab.dev;

import io.murmur.lab.local.DevNode;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.PortProbe;
import java.util.ArrayList;
import java.util.List;

/// Checks that the ports of all nodes are free before any node is started.
public final class PortCheck {

    private PortCheck() {}

    /// Fails if any port of the nodes is in use. The message lists all such ports.
    ///
    /// @param advice a sentence for the end of the message that tells the user what to do
    public static void requireFree(List<DevNode> nodes, String advice) throws CommandFailed {
        List<String> portsInUse = new ArrayList<>();
        for (DevNode node : nodes) {
            for (DevNode.Port port : node.ports().all()) {
                if (PortProbe.bindError(DevNode.HOST, port.number()) != null) {
                    portsInUse.add(port.key() + " of " + node.name() + " is " + port.number());
                }
            }
        }
        if (!portsInUse.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    String.join(", ", portsInUse) + ", but another process is already listening there. " + advice);
        }
    }
}
