package io.murmur.server.redis.connection;

import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.LookupTable;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Keeps the overlapping leaderless reads of one connection and key from going back. Not thread-safe.
///
/// [KeyOrder] lets such reads run at the same time, so that a pipeline on a hot key does not take one round trip per
/// read. A later read may then get older replies from the replicas. Its outcome therefore waits for that of the earlier
/// read, and is merged with it, as if the read had asked those replicas too.
final class ReadOrder {

    /// A read that has started, and whose outcome has not been delivered.
    static final class Read {
        private final Key key;

        /// The next read of the same key.
        private @Nullable Read next;

        private boolean hasPrevious;

        /// What the earlier reads have returned.
        private StoredObject seen = StoredObject.ABSENT;

        /// The events that earlier reads have seen, if one of them has found a large collection.
        private VersionVector seenOfRows = VersionVector.EMPTY;

        /// Sends the read again, or is null if that has been done.
        private @Nullable Runnable retry;

        private @Nullable Finished finished;

        private Read(Key key) {
            this.key = key;
        }
    }

    private record Finished(Outcome outcome, Consumer<Outcome> deliver) {}

    private final Safeguards safeguards;
    private final ObjectMerge objectMerge;
    private final LookupTable<Key, Read> lastReads = new LookupTable<>();

    ReadOrder(Safeguards safeguards) {
        this.safeguards = safeguards;
        this.objectMerge = new ObjectMerge(safeguards);
    }

    /// Records that a read starts. A read that has not started must not delay others, because it may be waiting for
    /// their memory.
    Read begin(Key key) {
        return begin(key, null);
    }

    /// @param retry sends the read again. The replies for a large collection cannot be merged, so a read that has seen
    ///     less than an earlier one is repeated after it
    Read begin(Key key, @Nullable Runnable retry) {
        Read read = new Read(key);
        read.retry = retry;
        Read previous = lastReads.put(key, read);
        if (previous != null && safeguards.has(Safeguard.MERGE_OVERLAPPING_READS)) {
            previous.next = read;
            read.hasPrevious = true;
        }
        return read;
    }

    /// Records the outcome of a read. `deliver` gets the merged outcome once the earlier reads of the key have theirs.
    void finish(Read read, Outcome outcome, Consumer<Outcome> deliver) {
        read.finished = new Finished(outcome, deliver);
        Read first = read;
        while (first != null && !first.hasPrevious && first.finished != null) {
            first = deliver(first, first.finished);
        }
    }

    /// Delivers the outcome of the oldest read of a key, and returns the next read.
    private @Nullable Read deliver(Read read, Finished finished) {
        Outcome outcome = finished.outcome();
        StoredObject seen = read.seen;
        VersionVector seenOfRows = read.seenOfRows;
        VersionVector context = switch (outcome) {
            case Outcome.Read(var object) -> object.context();
            case Outcome.Executed executed -> executed.context();
            case Outcome.LookedUp lookedUp -> lookedUp.context();
            case Outcome.Written _, Outcome.Described _, Outcome.Listed _, Outcome.Counted _, Outcome.Failed _ -> null;
        };
        if (context != null && (!(outcome instanceof Outcome.Read) || seen.hasRows() || !seenOfRows.isEmpty())) {
            Runnable retry = read.retry;
            if (retry != null && !context.dominates(seenOfRows.merge(seen.context()))) {
                read.retry = null;
                read.finished = null;
                retry.run();
                return null;
            }
            seenOfRows = context;
            seen = StoredObject.ABSENT;
        }
        if (outcome instanceof Outcome.Read(var object)) {
            seen = objectMerge.merge(object, seen);
            outcome = new Outcome.Read(seen);
        }
        Read next = read.next;
        if (next == null) {
            lastReads.remove(read.key);
        } else {
            next.seen = seen;
            next.seenOfRows = seenOfRows;
            next.hasPrevious = false;
        }
        finished.deliver().accept(outcome);
        return next;
    }
}
