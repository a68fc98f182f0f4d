package io.murmur.actor.replica;

import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.rows.ElementLookup;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguards;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Serves [ReplicaRequest.ReadElement]. The reads of one run share the head of their collection. Not thread-safe.
final class ElementReader {

    private final ReplicaDependencies dependencies;
    private final ObjectLoader objects;
    private final boolean mayBlock;

    private @Nullable ElementLookup lookup;
    /// The key whose head was read after the current requests had arrived, or null.
    private @Nullable Key current;

    private boolean isPossible;

    ElementReader(ReplicaDependencies dependencies, ObjectLoader objects, boolean mayBlock) {
        this.dependencies = dependencies;
        this.objects = objects;
        this.mayBlock = mayBlock;
    }

    /// Must be called before each message.
    void beginMessage() {
        current = null;
    }

    /// Returns the reply, or null if that needs the disk and this reader must not block.
    @Nullable
    ReplicaReply read(ReplicaRequest.ReadElement request, Now now) {
        int partition = request.routing().partition();
        if (!Objects.equals(request.key(), current)) {
            current = null;
            VersionVector applied = dependencies.statistics().applied(partition);
            byte[] cached = objects.cachedRow(partition, request.key());
            if (lookup == null || cached == null || !lookup.hasHead(cached)) {
                StoredObject head = load(partition, request.key());
                if (head == null) {
                    return unreadable(request);
                }
                lookup = new ElementLookup(head);
            }
            isPossible = lookup.isPossible(applied, Safeguards.ALL);
            current = request.key();
        }
        if (!isPossible) {
            return request.refusal();
        }
        ElementLookup known = Objects.requireNonNull(lookup);
        StoredObject row = load(partition, request.row());
        return row == null
                ? unreadable(request)
                : request.replyWith(known.find(request.element(), row, now.wallMillis()), known.head());
    }

    private @Nullable StoredObject load(int partition, Key key) {
        return mayBlock ? objects.load(partition, key) : objects.loadCached(partition, key);
    }

    private @Nullable ReplicaReply unreadable(ReplicaRequest.ReadElement request) {
        return mayBlock ? request.refusal() : null;
    }
}
