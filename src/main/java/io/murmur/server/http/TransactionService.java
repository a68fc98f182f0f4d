package io.murmur.server.http;

import io.murmur.consensus.commit.Resolution;
import io.murmur.consensus.group.TransactionHeader;
import io.murmur.consensus.group.TransactionId;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/// The blocked transactions of the cluster, as far as this node has heard of them. Implemented by the node.
/// Thread-safe; no method blocks.
public interface TransactionService {

    /// A two-phase transaction that waits for its coordinator.
    ///
    /// @param ageMillis time since this node first heard of that
    record Blocked(TransactionHeader header, String namespace, long ageMillis) {}

    List<Blocked> blocked();

    /// The names of the members, of lost members, and of those that have left since this node started. A replaced
    /// node and its successor may have the same name.
    Map<NodeId, String> names();

    /// Ends the blocked transactions of a coordinator by their votes.
    CompletionStage<Map<TransactionId, Resolution>> resolve(NodeId coordinator);
}
