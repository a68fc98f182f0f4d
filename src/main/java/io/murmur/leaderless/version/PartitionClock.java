package io.murmur.leaderless.version;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.bytes.XxHash64;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The events of one partition that a replica has durably applied, as a set of counters for each writer ([ActorId]).
///
/// A gap in the counters means that the replica has missed events. A *void* counter, which no event will ever use, is
/// added like an applied event, so that such gaps close. A clock is mutable and not thread-safe. It belongs to the
/// state of one replica.
public final class PartitionClock {

    /// A counter that no writer ever reaches. If a clock contains it, the writer creates no more events, and all of
    /// its events that no replica had are void.
    public static final long LAST_COUNTER = 1L << 44;

    private static final int ACTORS_MAX = 1 << 16;
    private static final int SINGLE_DOTS_MAX = 16;

    private static final IntervalSet ALL_COUNTERS = IntervalSet.EMPTY.with(1, LAST_COUNTER);

    private static final int LONGS_PER_WRITER = 3;
    private static final long HAS_GAP = 0;

    /// Three longs for each writer, in the order of [#actors]: its node, its incarnation, and its last counter. That
    /// counter is [#HAS_GAP] unless the clock has all earlier ones too, and only then does [#applied] hold them.
    /// So a write usually touches only this array. That saves cache misses, because consecutive writes go to
    /// different partitions, whose clocks are rarely in the processor's cache.
    private long[] ids = {};

    private ActorId[] actors = {};
    private IntervalSet[] applied = {};
    private int actorCount;

    public void add(Dot dot) {
        int index = indexOf(dot.actor());
        if (index >= 0 && lastAt(index) != HAS_GAP && lastAt(index) == dot.counter() - 1) {
            ids[LONGS_PER_WRITER * index + 2]++;
        } else if (!covers(index, dot.counter())) {
            addRange(dot.actor(), dot.counter(), dot.counter());
        }
    }

    /// Adds the counters `from` to `to` of `actor`, both inclusive.
    public void addRange(ActorId actor, long from, long to) {
        put(actor, appliedOf(actor).with(from, to));
    }

    public boolean covers(Dot dot) {
        return covers(indexOf(dot.actor()), dot.counter());
    }

    private boolean covers(int index, long counter) {
        return index >= 0 && (lastAt(index) == HAS_GAP ? applied[index].contains(counter) : counter <= lastAt(index));
    }

    private long lastAt(int index) {
        return ids[LONGS_PER_WRITER * index + 2];
    }

    private IntervalSet countersAt(int index) {
        return lastAt(index) == HAS_GAP ? applied[index] : IntervalSet.EMPTY.with(1, lastAt(index));
    }

    private void setCountersAt(int index, IntervalSet counters) {
        long last = counters.isContiguous() ? counters.max() : HAS_GAP;
        ids[LONGS_PER_WRITER * index + 2] = last;
        applied[index] = last == HAS_GAP ? counters : IntervalSet.EMPTY;
    }

    public IntervalSet appliedOf(ActorId actor) {
        int index = indexOf(actor);
        return index >= 0 ? countersAt(index) : IntervalSet.EMPTY;
    }

    /// Returns the index of the writer. If the writer is absent, the result is negative as in
    /// [Arrays#binarySearch(long[], long)].
    private int indexOf(ActorId actor) {
        int from = 0;
        int to = actorCount - 1;
        while (from <= to) {
            int middle = (from + to) >>> 1;
            int byNode = Long.compareUnsigned(
                    ids[LONGS_PER_WRITER * middle], actor.node().bits());
            int order = byNode != 0
                    ? byNode
                    : Long.compareUnsigned(ids[LONGS_PER_WRITER * middle + 1], actor.incarnation());
            if (order == 0) {
                return middle;
            }
            from = order < 0 ? middle + 1 : from;
            to = order < 0 ? to : middle - 1;
        }
        return -from - 1;
    }

    /// Returns the counters of each writer that has any, sorted by writer.
    public Map<ActorId, IntervalSet> byActor() {
        Map<ActorId, IntervalSet> countersByActor = new LinkedHashMap<>();
        for (int i = 0; i < actorCount; i++) {
            countersByActor.put(actors[i], countersAt(i));
        }
        return countersByActor;
    }

    public boolean isEmpty() {
        return actorCount == 0;
    }

    /// Returns a version vector that has, for each writer, the last counter before the first gap.
    public VersionVector withoutGaps() {
        ActorId[] writers = new ActorId[actorCount];
        long[] counters = new long[actorCount];
        int size = 0;
        for (int i = 0; i < actorCount; i++) {
            long counter = lastAt(i) == HAS_GAP ? applied[i].contiguousTo() : lastAt(i);
            if (counter > 0) {
                writers[size] = actors[i];
                counters[size++] = counter;
            }
        }
        return size == actorCount
                ? VersionVector.of(writers, counters)
                : VersionVector.of(Arrays.copyOf(writers, size), Arrays.copyOf(counters, size));
    }

    /// Returns the counters of `actor` that this clock lacks, including future counters.
    public IntervalSet missingOf(ActorId actor) {
        return ALL_COUNTERS.minus(appliedOf(actor));
    }

    /// Returns the number of dots. The dots of a writer are not counted if the clock contains its `LAST_COUNTER`,
    /// which means that the writer creates no more events.
    public long size() {
        long size = 0;
        for (int i = 0; i < actorCount; i++) {
            size += countersAt(i).max() < LAST_COUNTER ? countersAt(i).size() : 0;
        }
        return size;
    }

    /// Returns whether this clock contains every dot of `other`.
    public boolean coversAll(PartitionClock other) {
        return other.minus(this).isEmpty();
    }

    /// Adds the counters of `actor`.
    public void addAll(ActorId actor, IntervalSet counters) {
        put(actor, appliedOf(actor).union(counters));
    }

    /// Adds dots in any order. Many dots are joined in halves, which copies fewer intervals.
    public void addAll(List<Dot> dots) {
        if (dots.size() <= SINGLE_DOTS_MAX) {
            for (int i = 0; i < dots.size(); i++) {
                add(dots.get(i));
            }
            return;
        }
        PartitionClock added = new PartitionClock();
        added.addAll(dots.subList(0, dots.size() / 2));
        added.addAll(dots.subList(dots.size() / 2, dots.size()));
        addAll(added);
    }

    /// Adds all dots of `other`.
    public void addAll(PartitionClock other) {
        other.byActor().forEach(this::addAll);
    }

    /// Returns the dots of this clock that are not in `other`.
    public PartitionClock minus(PartitionClock other) {
        PartitionClock remaining = new PartitionClock();
        for (int i = 0; i < actorCount; i++) {
            remaining.put(actors[i], countersAt(i).minus(other.appliedOf(actors[i])));
        }
        return remaining;
    }

    /// Returns the dots up to and including `last`, in the sort order of dots.
    public PartitionClock upTo(Dot last) {
        PartitionClock head = new PartitionClock();
        for (int i = 0; i < actorCount && actors[i].compareTo(last.actor()) <= 0; i++) {
            head.put(actors[i], actors[i].equals(last.actor()) ? countersAt(i).upTo(last.counter()) : countersAt(i));
        }
        return head;
    }

    /// Removes the counters of all other incarnations of the actor's node.
    public void removeOtherIncarnationsOf(ActorId actor) {
        Map<ActorId, IntervalSet> kept = byActor();
        kept.keySet().removeIf(other -> other.node().equals(actor.node()) && !other.equals(actor));
        clear();
        kept.forEach(this::put);
    }

    public void clear() {
        actorCount = 0;
    }

    private void put(ActorId actor, IntervalSet counters) {
        int index = indexOf(actor);
        if (index >= 0) {
            setCountersAt(index, counters);
        } else if (!counters.isEmpty()) {
            // A negative index encodes the insertion point.
            insert(-index - 1, actor, counters);
        }
    }

    private void insert(int index, ActorId actor, IntervalSet counters) {
        if (actorCount == actors.length) {
            actors = Arrays.copyOf(actors, 2 * actorCount + 1);
            applied = Arrays.copyOf(applied, actors.length);
            ids = Arrays.copyOf(ids, LONGS_PER_WRITER * actors.length);
        }
        System.arraycopy(actors, index, actors, index + 1, actorCount - index);
        System.arraycopy(applied, index, applied, index + 1, actorCount - index);
        int at = LONGS_PER_WRITER * index;
        System.arraycopy(ids, at, ids, at + LONGS_PER_WRITER, LONGS_PER_WRITER * actorCount - at);
        actors[index] = actor;
        ids[at] = actor.node().bits();
        ids[at + 1] = actor.incarnation();
        setCountersAt(index, counters);
        actorCount++;
    }

    public PartitionClock copy() {
        PartitionClock copy = new PartitionClock();
        copy.ids = ids.clone();
        copy.actors = actors.clone();
        copy.applied = applied.clone();
        copy.actorCount = actorCount;
        return copy;
    }

    public void writeTo(BytesWriter out) {
        out.varint(actorCount);
        for (int i = 0; i < actorCount; i++) {
            actors[i].writeTo(out);
            countersAt(i).writeTo(out);
        }
    }

    /// Returns a hash of this clock. Equal clocks have equal hashes.
    public long digest() {
        BytesWriter out = new BytesWriter(128);
        writeTo(out);
        return XxHash64.hash(out.buffer(), 0, out.size(), 0);
    }

    /// Decodes a clock.
    ///
    /// @throws MalformedBytes when the bytes are not a clock in canonical form
    public static PartitionClock readFrom(BytesReader in) {
        PartitionClock clock = new PartitionClock();
        int size = in.count(ACTORS_MAX);
        for (int i = 0; i < size; i++) {
            clock.append(ActorId.readFrom(in), IntervalSet.readFrom(in));
        }
        return clock;
    }

    private void append(ActorId actor, IntervalSet counters) {
        if (counters.isEmpty()) {
            throw new MalformedBytes("a clock lists the actor " + actor + " without any counters");
        }
        if (actorCount > 0 && actors[actorCount - 1].compareTo(actor) >= 0) {
            throw new MalformedBytes("the actors of a clock are not in order");
        }
        put(actor, counters);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PartitionClock that && byActor().equals(that.byActor());
    }

    @Override
    public int hashCode() {
        return byActor().hashCode();
    }

    @Override
    public String toString() {
        return byActor().toString();
    }
}
