package io.murmur.cli.node;

import io.murmur.config.settings.NodeSettings;
import java.io.IOException;

/// Starts a node in this process.
@FunctionalInterface
public interface NodeLauncher {

    /// Starts a node, and returns when its data directory is open. The node forms its cluster or recovers in the
    /// background.
    ///
    /// @param acceptLoss whether to start even if the data directory has lost data
    /// @throws RefusedStart if the data directory must not be used in its current state
    /// @throws IOException if a resource, such as a port, is not available
    RunningNode start(NodeSettings settings, boolean acceptLoss) throws RefusedStart, IOException;
}
