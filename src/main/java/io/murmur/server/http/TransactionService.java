package io.murmur.server.http;

import io.murmur.consensus.commit.Resolution;
import io.murmur.consensus.group.message.TransactionHeader;
import io.murmur.consensus.group.message.TransactionId;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/// Lists and resolves the blocked transactions of the cluster that this node knows about. The `node` package
/// implements this interface. It is thread-safe, and no method blocks.
public interface TransactionService {

    /// A two-phase transaction that is waiting for its coordinator.
    ///
    /// @param ageMillis the time since this node first learned that the transaction is blocked
    record Blocked(TransactionHeader header, String namespace, long ageMillis) {}

    List<Blocked> blocked();

    /// Returns the names of the members, of lost members, and of members that have left since this node started. A
    /// replaced node and its replacement may have the same name.
    Map<NodeId, String> names();

    /// Commits or aborts each blocked transaction of a coordinator, according to the votes of its participants.
    CompletionStage<Map<TransactionId, Resolution>> resolve(NodeId coordinator);
}
