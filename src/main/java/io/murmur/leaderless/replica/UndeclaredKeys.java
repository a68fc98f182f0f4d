package io.murmur.leaderless.replica;

import io.murmur.cluster.namespace.Namespaces;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.rows.RowStore;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Loads the keys that a script uses although its request does not name them, while the script runs.
///
/// The coordinator has not read these keys from a quorum. So the run is only a *trial*, which has no effect, unless
/// this replica has all events that a quorum had. A trial still continues to its end on the local objects. It thus
/// finds all keys at once, even those whose names depend on other such keys.
final class UndeclaredKeys {

    private static final int KEYS_MAX = 10_000;
    private static final long NAME_BYTES_MAX = 2 << 20;

    private final BatchDraft draft;
    private final LargeCollections collections;
    private final ReplicaDraft replica;
    private final ExecuteStep.Context context;
    private final ReplicaRequest.Execute request;
    private final Map<Key, StoredObject> objects;
    private final List<Key> opened = new ArrayList<>(0);
    private long nameBytes;
    private long objectBytes;
    private boolean isTrial;

    /// @param objects the objects of the run, to which this class adds
    UndeclaredKeys(
            BatchDraft draft,
            LargeCollections collections,
            ReplicaDraft replica,
            ExecuteStep.Context context,
            ReplicaRequest.Execute request,
            Map<Key, StoredObject> objects) {
        this.draft = draft;
        this.collections = collections;
        this.replica = replica;
        this.context = context;
        this.request = request;
        this.objects = objects;
    }

    /// See [CommandRunner.Keys#open].
    ///
    /// @param isReady tests whether the elements of a loaded key can be read
    boolean open(Key key, Predicate<Key> isReady) {
        Key first = request.keys().getFirst();
        Namespaces namespaces = context.namespaces().current();
        if (objects.containsKey(key)) {
            return true;
        } else if (key.slot() != first.slot()
                || key.database() != first.database()
                || !namespaces.of(key).name().equals(namespaces.of(first).name())) {
            return false;
        }
        nameBytes += key.length();
        if (opened.size() == KEYS_MAX || nameBytes > NAME_BYTES_MAX || objectBytes > Loaded.PROGRAM_OBJECT_BYTES_MAX) {
            // The program fails, and another run would not help.
            opened.forEach(objects::remove);
            isTrial = false;
            return true;
        }
        isTrial |= opened.isEmpty() && !hasEventsOfQuorum();
        opened.add(key);
        if (namespaces.isReserved(key) || !load(key) || !isReady.test(key)) {
            // The retried request declares this key, so it waits or is refused as for any declared key.
            objects.put(key, StoredObject.ABSENT);
            isTrial = true;
        }
        return true;
    }

    private boolean load(Key key) {
        try {
            StoredObject object = collections.objectOf(replica.state().partition(), key);
            objects.put(key, object);
            objectBytes += object.memoryBytes();
            return true;
        } catch (RowStore.Damaged _) {
            return false;
        }
    }

    /// The clock of a fallback node proves nothing, because it may cover rows that the node has handed off.
    private boolean hasEventsOfQuorum() {
        PartitionClock required = request.quorumEvents();
        return !context.rules().safeguards().has(Safeguard.READ_UNDECLARED_KEYS)
                || (required != null
                        && (required.isEmpty()
                                || (context.batch()
                                                .cluster()
                                                .isReplica(replica.state().partition())
                                        && draft.clockOf(replica).coversAll(required))));
    }

    boolean isTrial() {
        return isTrial;
    }

    List<Key> keys() {
        return opened;
    }
}
