package io.murmur.actor.replica;

import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.replica.Loaded;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.replica.message.RunRequest;
import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.type.collection.ElementRule;
import io.murmur.machine.Key;
import io.murmur.machine.LookupTable;
import io.murmur.machine.NodeId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Collects change requests for one batch, and loads the object of each key once. Not thread-safe.
final class BatchGatherer {

    private static final Logger LOG = LoggerFactory.getLogger(BatchGatherer.class);

    private static final Loaded.Damage NO_INDEX_ROW = new Loaded.Damage(0, false, List.of());

    /// Total size of loaded objects that ends a batch. Until the batch is durable each object is in memory several
    /// times: before and after the change, in the journal record, and in the database write.
    private static final long BYTES_MAX = 2 << 20;

    /// The largest object does not count up to this size. Otherwise it would be decoded, encoded and synced again for
    /// each of its requests.
    private static final long UNCOUNTED_BYTES_MAX = 8 << 20;

    /// Each further request for a key makes a copy of its object. The copy shares the siblings, and needs only a list
    /// of them. That is about this fraction of an object with short elements.
    private static final int COPY_DIVISOR = 32;

    private final ObjectLoader objects;
    private final LaneOutputs outputs;
    private final LookupTable<Key, StoredObject> loaded = new LookupTable<>();
    private List<Loaded> batch = new ArrayList<>();
    private long batchBytes;
    private long largestObjectBytes;

    BatchGatherer(ObjectLoader objects, LaneOutputs outputs) {
        this.objects = objects;
        this.outputs = outputs;
    }

    /// Adds a request. If the object of its key is damaged, the request is refused, unless it repairs the object.
    void add(NodeId from, ReplicaRequest.Change request) {
        if (request instanceof ReplicaRequest.Restore restore) {
            addRestore(from, restore);
            return;
        }
        if (request instanceof ReplicaRequest.VoidVote vote) {
            addVote(from, vote);
            return;
        }
        if (request instanceof ReplicaRequest.BatchChange keys) {
            batch.add(Loaded.ofBatch(from, keys, key -> load(keys.routing().partition(), key)));
            return;
        }
        if (request instanceof ReplicaRequest.Execute execute) {
            addProgram(from, execute);
            return;
        }
        batchBytes += weightOf(request);
        StoredObject object = request instanceof ReplicaRequest.KeyChange keyChange
                ? load(request.routing().partition(), keyChange.key())
                : StoredObject.ABSENT;
        // The stored object is damaged.
        if (object == null) {
            refuse(from, request);
        } else {
            batch.add(new Loaded(from, request, object, isUnindexed(request, object) ? NO_INDEX_ROW : null));
        }
    }

    /// Prepares the calls that add the requests of a run.
    void prefetch(RunRequest.Changes run) {
        objects.prefetch(run);
    }

    /// Adds one request of a run. A request that cannot be decoded is dropped, as its frame would have been.
    void add(NodeId from, RunRequest.Changes run, int index) {
        try {
            add(from, run.changeAt(index));
        } catch (MalformedBytes malformed) {
            LOG.warn("A write from node {} is malformed and was dropped: {}", from, malformed.getMessage());
        }
    }

    /// Estimates the memory that the request's own data needs in the batch.
    private static long weightOf(ReplicaRequest.Change request) {
        if (request instanceof ReplicaRequest.Merge merge) {
            return merge.object().memoryBytes();
        }
        if (request instanceof ReplicaRequest.MergeChange delta) {
            return delta.change().memoryBytes();
        }
        if (request instanceof ReplicaRequest.MergeRows rows) {
            return rows.delta().memoryBytes();
        }
        if (request instanceof ReplicaRequest.SpoolRows rows) {
            return rows.page().memoryBytes();
        }
        if (request instanceof ReplicaRequest.ExecuteWrite change) {
            Mutation write = change.mutation();
            return 2 * write.addedBytes()
                    + RowDelta.ROW_OVERHEAD_BYTES
                            * (write instanceof ElementRule rule ? rule.names().size() : write.events());
        }
        return request instanceof ReplicaRequest.CreateEvent create
                ? 2 * create.mutation().addedBytes()
                : 0;
    }

    /// Returns whether the requests so far have needed only one object, so that the batch costs one read.
    boolean hasSingleKey() {
        return loaded.size() == 1;
    }

    /// Returns whether further requests should wait for the next batch.
    boolean isFull() {
        return batchBytes - Math.min(largestObjectBytes, UNCOUNTED_BYTES_MAX) >= BYTES_MAX;
    }

    private void addProgram(NodeId from, ReplicaRequest.Execute request) {
        batchBytes += 2L * request.program().length();
        Loaded program =
                Loaded.ofProgram(from, request, key -> load(request.routing().partition(), key));
        if (program == null) {
            refuse(from, request);
        } else {
            batch.add(program);
        }
    }

    private void addRestore(NodeId from, ReplicaRequest.Restore request) {
        batchBytes += request.object().memoryBytes();
        try {
            Loaded.Damage damage = objects.damageOf(request.routing().partition(), request.key());
            batch.add(new Loaded(from, request, StoredObject.ABSENT, damage));
        } catch (IOException corrupt) {
            LOG.error("Key \"{}\" cannot be restored: the index of events is damaged, too", request.key(), corrupt);
            refuse(from, request);
        }
    }

    private void addVote(NodeId from, ReplicaRequest.VoidVote request) {
        try {
            batch.add(new Loaded(from, request, StoredObject.ABSENT, objects.firstLiveEvent(request)));
        } catch (IOException corrupt) {
            LOG.error(
                    "The live events of {} cannot be listed: the index of events is damaged", request.actor(), corrupt);
            refuse(from, request);
        }
    }

    private void refuse(NodeId from, ReplicaRequest.Change request) {
        if (request.routing().correlation() != Routing.NO_REPLY) {
            outputs.refuse(from, new ReplicaReply.Refused(request.routing().correlation(), Refusal.ROTTEN));
        }
    }

    /// Returns whether the object exists but its index row is missing. Anti-entropy may have fetched the object for
    /// that reason alone. A merge that brings a new event writes the index row anyway, like a pushed one, so the
    /// row is not read for it.
    private boolean isUnindexed(ReplicaRequest.Change request, StoredObject object) {
        return object.isKnown()
                && request instanceof ReplicaRequest.Merge merge
                && merge.askedAt() != ReplicaRequest.Merge.UNASKED
                && !bringsNewEvent(merge, object)
                && objects.indexRow(merge.routing().partition(), merge.key()) == null;
    }

    private static boolean bringsNewEvent(ReplicaRequest.Merge merge, StoredObject stored) {
        return merge.object().siblings().stream()
                .anyMatch(sibling ->
                        !stored.holds(sibling.dot()) && !stored.context().covers(sibling.dot()));
    }

    private @Nullable StoredObject load(int partition, Key key) {
        StoredObject object = loaded.get(key);
        if (object == null) {
            object = objects.load(partition, key);
            if (object != null) {
                loaded.put(key, object);
                batchBytes += object.memoryBytes();
                largestObjectBytes = Math.max(largestObjectBytes, object.memoryBytes());
            }
        } else {
            batchBytes += object.memoryBytes() / COPY_DIVISOR;
        }
        return object;
    }

    /// Returns the batch and starts a new one.
    List<Loaded> takeBatch() {
        List<Loaded> completed = batch;
        batch = new ArrayList<>();
        loaded.clear();
        batchBytes = 0;
        largestObjectBytes = 0;
        return completed;
    }
}
