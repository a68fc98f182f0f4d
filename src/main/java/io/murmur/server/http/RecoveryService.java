package io.murmur.server.http;

import io.murmur.server.http.status.RecoveryDocument;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Lets an operator declare which nodes still have their data directories, so that the cluster can recover without
/// the others. [RecoverPage] calls it. Thread-safe.
public interface RecoveryService {

    /// Returns what data this node has left.
    RecoveryDocument remainingData();

    /// Returns the same as [#remainingData], and also what a recovery is still waiting for. Blocks while it tries to
    /// read from all partitions.
    RecoveryDocument progress();

    /// Checks whether all nodes except the given ones may be declared lost, and optionally declares them lost.
    ///
    /// @param survivors the names of the remaining nodes
    /// @param shouldApply true to declare the other nodes lost, false to only check
    /// @return null on success, or else a message that says what prevents it
    @Nullable
    String declareOthersLost(List<String> survivors, boolean shouldApply);

    /// Returns the service that compares the rows of the survivors.
    SurvivingRows rows();
}
