package io.murmur.backup.move;

import io.murmur.backup.load.TargetCluster;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.PlanDocument;
import io.murmur.tool.CommandFailed;
import java.util.List;

/// The mover's access to the plan of the cluster. If the node that it asks restarts, a call waits for it.
public interface MovePlan {

    PlanDocument current() throws CommandFailed, InterruptedException;

    NodeStatus status() throws CommandFailed, InterruptedException;

    /// Proposes a phase, see `membership.epochs.KeyMovePlans`.
    PlanDocument order(List<String> words) throws CommandFailed, InterruptedException;

    /// Asks a node for the addresses of the members, which may have changed with a restart.
    TargetCluster discover() throws CommandFailed, InterruptedException;
}
