package io.murmur.leaderless.antientropy.moves;

import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.MoveMark;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The objects that a gateway holds back in one partition. Mutable.
///
/// A pull ends by adopting the dots of superseded events. Some of them may belong to a held object, so an adoption
/// waits for the objects that were held before it.
final class HeldPartition {
    /// The number of states of one key above which a new state replaces the last. Otherwise states are kept apart,
    /// because a key that moves values all the time always has a newest state that must wait.
    private static final int STATES_MAX = 64;

    private final int partition;
    private final long epoch;

    /// The events that the local replica has.
    private final PartitionClock stored;
    /// The stored events, those of the held objects, and those of the waiting adoptions.
    private final PartitionClock received;

    private final TreeMap<Long, HeldObject> byNumber = new TreeMap<>();
    /// The states of the keys with each hash, in the order in which they have arrived and must be stored.
    private final TreeMap<Long, List<HeldObject>> byHash = new TreeMap<>();
    /// The waiting adoptions, by the number of the next object to arrive after them.
    private final TreeMap<Long, PartitionClock> adoptions = new TreeMap<>();

    private long nextNumber;
    private long bytes;
    private boolean isOverdue;

    HeldPartition(int partition, long epoch, PartitionClock stored) {
        this.partition = partition;
        this.epoch = epoch;
        this.stored = stored.copy();
        this.received = stored.copy();
    }

    int partition() {
        return partition;
    }

    long epoch() {
        return epoch;
    }

    long bytes() {
        return bytes;
    }

    /// The caller must not modify the clock.
    PartitionClock stored() {
        return stored;
    }

    /// The caller must not modify the clock.
    PartitionClock received() {
        return received;
    }

    Collection<HeldObject> objects() {
        return byNumber.values();
    }

    boolean isEmpty() {
        return byNumber.isEmpty() && adoptions.isEmpty();
    }

    void checkAge(long millisMax, Now now) {
        isOverdue = !byNumber.isEmpty()
                && now.nanos() - byNumber.firstEntry().getValue().sinceNanos()
                        >= millisMax * MoveSettings.NANOS_PER_MILLI;
    }

    /// Returns whether the last [#checkAge] has found an object that is held for longer than usual.
    boolean isOverdue() {
        return isOverdue;
    }

    boolean holds(Key key) {
        return byHash.containsKey(key.owner().hash());
    }

    void onClockShown(PartitionClock clock) {
        stored.addAll(clock);
        received.addAll(clock);
    }

    void hold(Arrival arrival, Now now) {
        var arrived = new HeldObject(nextNumber++, arrival, received.withoutGaps(), now.nanos());
        List<HeldObject> states = byHash.computeIfAbsent(arrived.owner().hash(), _ -> new ArrayList<>(1));
        HeldObject replacement =
                states.size() < STATES_MAX ? null : states.getLast().replacedBy(arrival);
        if (replacement != null) {
            bytes -= states.removeLast().bytes();
        }
        HeldObject held = replacement == null ? arrived : replacement;
        states.add(held);
        byNumber.put(held.number(), held);
        bytes += held.bytes();
        received.addAll(held.dots());
    }

    void defer(ReplicaRequest.FillVoid adoption) {
        adoptions
                .computeIfAbsent(nextNumber, _ -> new PartitionClock())
                .addRange(adoption.actor(), adoption.from(), adoption.to());
        received.addRange(adoption.actor(), adoption.from(), adoption.to());
    }

    /// Returns the held objects that a source with this mark must wait for.
    List<HeldObject> targetsOf(MoveMark mark) {
        Collection<HeldObject> candidates =
                mark.keyHash() == MoveMark.ANY_KEY ? objects() : byHash.getOrDefault(mark.keyHash(), List.of());
        return candidates.stream().filter(held -> held.mayBeTargetOf(mark)).toList();
    }

    /// Releases the objects that may be stored, unless an earlier state of their key may not.
    ///
    /// @return the objects to send to the replica now
    List<HeldObject> release(Predicate<HeldObject> mayBeStored) {
        List<HeldObject> sendable = new ArrayList<>();
        for (List<HeldObject> states : byHash.values()) {
            states.stream()
                    .filter(held -> !held.isReleased())
                    .takeWhile(mayBeStored)
                    .toList()
                    .forEach(held -> held.state(HeldObject.State.RELEASED));
            sendable.addAll(takeSendable(states));
        }
        return sendable;
    }

    /// Rows are sent only when all earlier states of their key are stored.
    private static List<HeldObject> takeSendable(List<HeldObject> states) {
        long count = Math.max(1, states.stream().takeWhile(HeldObject::isWhole).count());
        List<HeldObject> sendable = states.stream()
                .limit(count)
                .filter(held -> held.state() == HeldObject.State.RELEASED)
                .toList();
        sendable.forEach(held -> held.state(HeldObject.State.SENT));
        return sendable;
    }

    /// Forgets a stored object, and returns those to send to the replica now.
    List<HeldObject> onStored(HeldObject held) {
        byNumber.remove(held.number());
        List<HeldObject> states = Objects.requireNonNull(byHash.get(held.owner().hash()));
        states.remove(held);
        if (states.isEmpty()) {
            byHash.remove(held.owner().hash());
        }
        bytes -= held.bytes();
        stored.addAll(held.dots());
        return takeSendable(states);
    }

    /// Removes and returns the dots that the replica may now adopt.
    PartitionClock takeAdoptions() {
        SortedMap<Long, PartitionClock> due =
                adoptions.headMap(byNumber.isEmpty() ? nextNumber : byNumber.firstKey(), true);
        PartitionClock dots = new PartitionClock();
        due.values().forEach(dots::addAll);
        due.clear();
        return dots;
    }
}
