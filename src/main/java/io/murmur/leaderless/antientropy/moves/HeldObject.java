package io.murmur.leaderless.antientropy.moves;

import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.value.MoveMark;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A fetched object, or a head with rows, that is not stored yet. Mutable, owned by one [HeldPartition].
final class HeldObject {
    /// An estimate of the memory that the request and the bookkeeping need.
    private static final int OVERHEAD_BYTES = 800;

    enum State {
        WAITING,
        /// It may be stored, but follows another state of its key.
        RELEASED,
        SENT
    }

    private final long number;
    private final ReplicaRequest.KeyChange request;
    private final List<MoveMark> marks;
    private final PartitionClock dots;
    private final boolean holdsValue;
    private final VersionVector receivedBefore;
    private final long bytes;
    private final long sinceNanos;
    private State state = State.WAITING;

    /// @param number counts the arrivals in the partition
    /// @param receivedBefore the events of the partition that had arrived before this object
    HeldObject(long number, Arrival arrival, VersionVector receivedBefore, long sinceNanos) {
        this.sinceNanos = sinceNanos;
        this.number = number;
        this.request = arrival.request();
        this.marks = arrival.marks();
        this.dots = arrival.dots().get();
        this.holdsValue = arrival.holdsValue();
        this.receivedBefore = receivedBefore;
        this.bytes = Arrival.objectsOf(request)
                .mapToLong(object -> OVERHEAD_BYTES + request.key().length() + object.memoryBytes())
                .sum();
    }

    long number() {
        return number;
    }

    Key owner() {
        return request.key().owner();
    }

    List<MoveMark> marks() {
        return marks;
    }

    long bytes() {
        return bytes;
    }

    /// Returns the events that storing this object adds to the clock.
    PartitionClock dots() {
        return dots;
    }

    boolean holdsValue() {
        return holdsValue;
    }

    /// Returns whether this may be the first state of a mark's target that includes the write.
    boolean mayBeTargetOf(MoveMark mark) {
        return mark.mayName(owner().hash()) && !receivedBefore.covers(mark.written());
    }

    long sinceNanos() {
        return sinceNanos;
    }

    /// Returns whether this is the last of several pages of a large collection.
    boolean endsSpool() {
        return request instanceof ReplicaRequest.SpoolRows rows && rows.index() > 0;
    }

    /// Returns `later` in the place of this object, or null if it does not include this one.
    @Nullable
    HeldObject replacedBy(Arrival later) {
        return state == State.WAITING
                        && request instanceof ReplicaRequest.Merge old
                        && later.request() instanceof ReplicaRequest.Merge next
                        && old.key().equals(next.key())
                        && next.object().context().dominates(old.object().context())
                ? new HeldObject(number, later, receivedBefore, sinceNanos)
                : null;
    }

    /// Returns whether the order of merges does not matter for this object. Rows build on the earlier ones.
    boolean isWhole() {
        return request instanceof ReplicaRequest.Merge && !request.key().isElementRow();
    }

    boolean isReleased() {
        return state != State.WAITING;
    }

    State state() {
        return state;
    }

    void state(State next) {
        state = next;
    }

    /// Returns the request that stores the object.
    ReplicaRequest toRequest(long correlation) {
        var routing = new Routing(
                correlation, request.routing().partition(), request.routing().epoch());
        if (request instanceof ReplicaRequest.MergeRows rows) {
            return new ReplicaRequest.MergeRows(routing, rows.key(), rows.step(), rows.delta(), rows.askedAt());
        } else if (request instanceof ReplicaRequest.SpoolRows rows) {
            return new ReplicaRequest.SpoolRows(
                    routing, rows.key(), rows.spool(), rows.index(), rows.page(), rows.askedAt());
        }
        var merge = (ReplicaRequest.Merge) request;
        return new ReplicaRequest.Merge(routing, merge.key(), merge.object(), merge.applied(), merge.askedAt());
    }
}
