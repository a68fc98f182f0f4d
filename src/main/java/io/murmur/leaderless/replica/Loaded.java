package io.murmur.leaderless.replica;

import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A request that may change a replica, together with the data that the lane has loaded from disk to decide it.
///
/// @param from the node that gets the reply
/// @param object the stored object of the key, or [StoredObject#ABSENT] if there is none or the request has no key
/// @param damage describes the key's rows if they are damaged. For a [ReplicaRequest.VoidVote], it names a stored
///     event in the range that is to be declared void. Null if no problem is known
/// @param objects the stored objects of a [ReplicaRequest.BatchChange] or a [ReplicaRequest.Execute]. If they are
///     large, the list covers only the first keys
public record Loaded(
        NodeId from,
        ReplicaRequest.Change request,
        StoredObject object,
        @Nullable Damage damage,
        List<StoredObject> objects) {

    /// The size of the objects at which the loading for one request ends. Expired keys still have their values.
    private static final long OBJECT_BYTES_MAX = 2 << 20;

    /// The same limit for a program, which fails if it needs a key that was not loaded.
    static final long PROGRAM_OBJECT_BYTES_MAX = 64 << 20;

    /// Creates a request with at most one key.
    public Loaded(NodeId from, ReplicaRequest.Change request, StoredObject object, @Nullable Damage damage) {
        this(from, request, object, damage, List.of());
    }

    /// Creates a request for a key without known damage.
    public Loaded(NodeId from, ReplicaRequest.Change request, StoredObject object) {
        this(from, request, object, null);
    }

    /// Loads the objects of a request with several keys.
    ///
    /// @param loader returns the stored object of a key, or null if it is damaged. Such a key counts as absent, so
    ///     it gets no vote and is not purged
    public static Loaded ofBatch(
            NodeId from, ReplicaRequest.BatchChange request, Function<Key, @Nullable StoredObject> loader) {
        List<StoredObject> objects = new ArrayList<>(request.keys().size());
        for (long bytes = 0; objects.size() < request.keys().size() && bytes < OBJECT_BYTES_MAX; ) {
            StoredObject object =
                    loader.apply(request.keys().get(objects.size()).key());
            objects.add(object == null ? StoredObject.ABSENT : object);
            bytes += objects.getLast().memoryBytes();
        }
        return new Loaded(from, request, StoredObject.ABSENT, null, objects);
    }

    /// Loads the objects of a program. Returns null if one of them is damaged.
    ///
    /// @param loader returns the stored object of a key, or null if it is damaged
    public static @Nullable Loaded ofProgram(
            NodeId from, ReplicaRequest.Execute request, Function<Key, @Nullable StoredObject> loader) {
        List<StoredObject> objects = new ArrayList<>(request.keys().size());
        for (long bytes = 0; objects.size() < request.keys().size() && bytes < PROGRAM_OBJECT_BYTES_MAX; ) {
            StoredObject object = loader.apply(request.keys().get(objects.size()));
            if (object == null) {
                return null;
            }
            objects.add(object);
            bytes += object.memoryBytes();
        }
        return new Loaded(from, request, StoredObject.ABSENT, null, objects);
    }

    /// The facts that are still known about a key whose rows are inconsistent or unreadable. This record also
    /// describes rows of events that should not exist.
    ///
    /// @param digest the digest of the whole object according to the index row, or 0 if that row is missing or
    ///     unreadable
    /// @param isLiving whether the key had a visible value according to the index row
    /// @param dots the events that the key holds according to the dot index
    public record Damage(long digest, boolean isLiving, List<Dot> dots) {
        public Damage {
            dots = List.copyOf(dots);
        }
    }
}
