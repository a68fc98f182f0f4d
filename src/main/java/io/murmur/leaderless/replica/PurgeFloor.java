package io.murmur.leaderless.replica;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.NodeId;
import java.util.List;

/// Keeps late messages from putting a purged value on a fallback node.
///
/// A replica recognises such a value by its clock ([PurgeRule]). A fallback node may never have seen it. So when it
/// votes on a purge, it adds the contexts of the deleted keys to its *purge floor*. All replicas have durably applied
/// the events below that floor, and an object with a purged value has no other events.
///
/// An old object that is still live can be below the floor too. The fallback node need not store it for another node,
/// because all replicas have it. Only its own commands need such an object, and only during an outage. It does not
/// vote then.
final class PurgeFloor {
    private PurgeFloor() {}

    /// Returns whether the request is a merge that may bring a purged value, because an object in it has no event
    /// above the floor. The rows of a large collection are purged one by one.
    static boolean covers(PartitionClock floor, ReplicaRequest.Change request) {
        if (floor.isEmpty()) {
            return false;
        } else if (request instanceof ReplicaRequest.MergeRows rows) {
            return covers(floor, rows.delta().head())
                    || rows.delta().rows().values().stream().anyMatch(row -> row.isAlive() && covers(floor, row));
        }
        return request instanceof ReplicaRequest.MergeChange delta
                ? covers(floor, delta.change())
                : request instanceof ReplicaRequest.Merge merge && covers(floor, merge.object());
    }

    private static boolean covers(PartitionClock floor, StoredObject object) {
        VersionVector context = object.context();
        for (int i = 0; i < context.size(); i++) {
            if (!floor.covers(new Dot(context.actorAt(i), context.counterAt(i)))) {
                return false;
            }
        }
        return object.isKnown();
    }

    /// Returns whether this node cannot reach some replica, and may therefore execute commands in its place.
    static boolean isOutage(ClusterState cluster, int partition) {
        List<NodeId> replicas = cluster.replicasOf(partition).nodes();
        return cluster.countReachable(replicas) < replicas.size();
    }
}
