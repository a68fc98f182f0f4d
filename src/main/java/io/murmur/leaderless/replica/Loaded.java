package io.murmur.leaderless.replica;

import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A change request with the data for deciding it.
///
/// @param from the node that gets the reply
/// @param object the durable object of the key; [StoredObject#ABSENT] if there is none, or the request has no key
/// @param damage what is wrong with the key's rows, or which events still live that are to be declared void; null if
///     nothing is known
public record Loaded(
        NodeId from,
        ReplicaRequest.Change request,
        StoredObject object,
        @Nullable Damage damage) {

    /// For a key without known damage.
    public Loaded(NodeId from, ReplicaRequest.Change request, StoredObject object) {
        this(from, request, object, null);
    }

    /// Inconsistent or unreadable rows of a key, and what is still known about them. Also used for rows of events that
    /// should not exist.
    ///
    /// @param digest of the whole object according to the index; 0 if the index row is missing or unreadable
    /// @param isLiving whether the index says that the key had a visible value
    /// @param dots the live events according to the dot index
    public record Damage(long digest, boolean isLiving, List<Dot> dots) {
        public Damage {
            dots = List.copyOf(dots);
        }
    }
}
