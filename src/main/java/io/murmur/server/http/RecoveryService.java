package io.murmur.server.http;

import io.murmur.server.http.status.RecoveryDocument;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Lets an operator declare which data directories are left. Thread-safe.
public interface RecoveryService {

    /// What data this node has left.
    RecoveryDocument remains();

    /// The same, with what a recovery still waits for. Blocks while it tries to read from all partitions.
    RecoveryDocument progress();

    /// Checks whether all nodes except the given ones may be declared lost, and does so if requested.
    ///
    /// @param left names of the remaining nodes
    /// @param isMeant false to check only
    /// @return null on success; otherwise a sentence that says what prevents it
    @Nullable
    String declare(List<String> left, boolean isMeant);
}
