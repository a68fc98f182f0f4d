package io.murmur.leaderless.operation;

import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// Combines concurrent writes to one collection, such as `HSET`s from several clients of one node, into a single
/// write of all their elements. The combined write is forwarded, executed and replicated once. No element occurs
/// twice, so any order of the writes has the same result. Mutable.
public final class CombinedWrite {

    /// The reply has a bit for each element.
    private static final int ELEMENTS_MAX = Long.SIZE - 1;

    private static final int BYTES_MAX = 32 << 10;

    private final List<ClientOperation.Put> writes = new ArrayList<>();
    private final SortedMap<Value, PutElements.Entry> entries = new TreeMap<>();
    private long bytes;

    /// Returns whether an operation can be part of a combined write.
    public static boolean isCandidate(ClientOperation operation) {
        return operation instanceof ClientOperation.Put put
                && put.mutation() instanceof PutElements elements
                && elements.expiresAt() == Lifetime.KEPT
                && !elements.marksNew()
                && put.past() == null
                && put.writeQuorum() == 0
                && !put.operation().isDecision();
    }

    /// Adds a [candidate][#isCandidate], or returns false if it does not fit. It must have the same key as the
    /// writes that were added before.
    public boolean add(ClientOperation.Put put) {
        PutElements added = elementsOf(put);
        if ((!writes.isEmpty() && added.type() != elementsOf(writes.getFirst()).type())
                || entries.size() + added.entries().size() > ELEMENTS_MAX
                || bytes + added.addedBytes() > BYTES_MAX
                || added.entries().stream().anyMatch(entry -> entries.containsKey(entry.name()))) {
            return false;
        }
        added.entries().forEach(entry -> entries.put(entry.name(), entry));
        bytes += added.addedBytes();
        return writes.add(put);
    }

    private static PutElements elementsOf(ClientOperation.Put put) {
        return (PutElements) put.mutation();
    }

    /// Returns the combined write. Its operation id belongs to no client, so every client is told that the key has
    /// changed.
    public ClientOperation.Put operation() {
        ClientOperation.Put first = writes.getFirst();
        var all = new PutElements(elementsOf(first).type(), List.copyOf(entries.values()), Lifetime.KEPT, true);
        var id = new OperationId(~first.operation().origin(), first.operation().sequence());
        return new ClientOperation.Put(first.key(), all, null, id, AttemptCount.ONLY, 0);
    }

    /// Returns the outcome of each write, in the order in which they were added. The result is empty if the
    /// combined write failed because of too many elements. Each write must then be retried alone, because it may
    /// fit by itself.
    public List<Outcome> split(Outcome outcome) {
        if (!(outcome instanceof Outcome.Written(var past, var existed, var marks))) {
            return outcome.equals(new Outcome.Failed(Failure.TOO_MANY_ELEMENTS))
                    ? List.of()
                    : Collections.nCopies(writes.size(), outcome);
        }
        List<Value> names = List.copyOf(entries.keySet());
        List<Outcome> outcomes = new ArrayList<>(writes.size());
        for (ClientOperation.Put put : writes) {
            long added = 0;
            for (PutElements.Entry entry : elementsOf(put).entries()) {
                added += marks == 0 ? 0 : marks >>> Collections.binarySearch(names, entry.name()) & 1;
            }
            outcomes.add(new Outcome.Written(past, existed || !outcomes.isEmpty(), added));
        }
        return outcomes;
    }
}
