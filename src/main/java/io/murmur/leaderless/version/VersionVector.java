package io.murmur.leaderless.version;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Invariant;
import java.util.Arrays;

/// The causal context of a key: the highest event counter that has been seen of each writer ([ActorId]). A vector is
/// immutable and sorted by writer.
///
/// If a context *covers* the dot of an event of this key, its holder either has that event or knows that it was
/// superseded. One counter per writer is enough, because a state that includes one of a writer's events of a key also
/// includes all earlier ones.
public final class VersionVector {

    /// The maximum number of writers in a decoded context. Contexts are never pruned to reduce their size.
    public static final int ACTORS_MAX = 1024;

    public static final VersionVector EMPTY = new VersionVector(new ActorId[0], new long[0]);

    private static final int FEW_ACTORS = 4;

    private final ActorId[] actors;
    private final long[] counters;

    private VersionVector(ActorId[] actors, long[] counters) {
        this.actors = actors;
        this.counters = counters;
    }

    /// Returns the context that covers `dot` and all earlier events of its writer.
    public static VersionVector of(Dot dot) {
        return new VersionVector(new ActorId[] {dot.actor()}, new long[] {dot.counter()});
    }

    /// Returns the context with these counters. `actors` must be sorted.
    static VersionVector of(ActorId[] actors, long[] counters) {
        return actors.length == 0 ? EMPTY : new VersionVector(actors, counters);
    }

    public boolean isEmpty() {
        return actors.length == 0;
    }

    public int size() {
        return actors.length;
    }

    public ActorId actorAt(int index) {
        return actors[index];
    }

    public long counterAt(int index) {
        return counters[index];
    }

    /// Returns the highest counter of `actor`, or 0 if there is none.
    public long counterOf(ActorId actor) {
        int index = indexOf(actor);
        return index >= 0 ? counters[index] : 0;
    }

    @SuppressWarnings("ReferenceEquality") // Decoded ids are shared, and a context has few writers.
    private int indexOf(ActorId actor) {
        for (int i = 0; i < Math.min(actors.length, FEW_ACTORS); i++) {
            if (actors[i] == actor) {
                return i;
            }
        }
        return Arrays.binarySearch(actors, actor);
    }

    public boolean covers(Dot dot) {
        return counterOf(dot.actor()) >= dot.counter();
    }

    /// Returns whether this context covers every event that `other` covers.
    public boolean dominates(VersionVector other) {
        for (int i = 0; i < other.actors.length; i++) {
            if (counterOf(other.actors[i]) < other.counters[i]) {
                return false;
            }
        }
        return true;
    }

    public VersionVector with(Dot dot) {
        int index = indexOf(dot.actor());
        if (index >= 0) {
            if (counters[index] >= dot.counter()) {
                return this;
            }
            long[] raised = counters.clone();
            raised[index] = dot.counter();
            return new VersionVector(actors, raised);
        }
        return merge(of(dot));
    }

    /// Returns the smallest context that covers both this context and `other`.
    public VersionVector merge(VersionVector other) {
        if (other.actors.length == 0 || equals(other)) {
            return this;
        }
        if (actors.length == 0) {
            return other;
        }
        if (Arrays.equals(actors, other.actors)) {
            long[] greater = new long[counters.length];
            for (int i = 0; i < greater.length; i++) {
                greater[i] = Math.max(counters[i], other.counters[i]);
            }
            return new VersionVector(actors, greater);
        }
        ActorId[] mergedActors = new ActorId[actors.length + other.actors.length];
        long[] mergedCounters = new long[mergedActors.length];
        int size = 0;
        int i = 0;
        int j = 0;
        while (i < actors.length || j < other.actors.length) {
            // Merge the two sorted lists. A writer that is in both advances both indexes.
            int order = compareHeads(i, other, j);
            mergedActors[size] = order <= 0 ? actors[i] : other.actors[j];
            long thisCounter = order <= 0 ? counters[i++] : 0;
            long otherCounter = order >= 0 ? other.counters[j++] : 0;
            mergedCounters[size++] = Math.max(thisCounter, otherCounter);
        }
        return new VersionVector(Arrays.copyOf(mergedActors, size), Arrays.copyOf(mergedCounters, size));
    }

    /// Returns this context with the events of `actor` up to `counter`, which may be 0.
    public VersionVector raisedTo(ActorId actor, long counter) {
        return counter == 0 ? this : with(new Dot(actor, counter));
    }

    /// Returns the greatest context that both this context and `other` cover.
    public VersionVector intersect(VersionVector other) {
        if (other.dominates(this)) {
            return this;
        }
        VersionVector common = EMPTY;
        for (int i = 0; i < actors.length; i++) {
            common = common.raisedTo(actors[i], Math.min(counters[i], other.counterOf(actors[i])));
        }
        return common;
    }

    private int compareHeads(int i, VersionVector other, int j) {
        if (i == actors.length) {
            return 1;
        }
        return j == other.actors.length ? -1 : actors[i].compareTo(other.actors[j]);
    }

    /// Returns this vector without the events of `actor` after `counter`.
    public VersionVector loweredTo(ActorId actor, long counter) {
        VersionVector lowered = EMPTY;
        for (int i = 0; i < size(); i++) {
            lowered = lowered.raisedTo(
                    actorAt(i), actorAt(i).equals(actor) ? Math.min(counter, counterAt(i)) : counterAt(i));
        }
        return lowered;
    }

    /// Writes the canonical binary form. Equal vectors have equal bytes.
    public void writeTo(BytesWriter out) {
        out.varint(actors.length);
        for (int i = 0; i < actors.length; i++) {
            actors[i].writeTo(out);
            out.varint(counters[i]);
        }
    }

    /// Decodes a vector.
    ///
    /// @throws MalformedBytes when the bytes are not a vector in canonical form
    public static VersionVector readFrom(BytesReader in) {
        int size = in.count(ACTORS_MAX);
        if (size == 0) {
            return EMPTY;
        }
        ActorId[] actors = new ActorId[size];
        long[] counters = new long[size];
        for (int i = 0; i < size; i++) {
            actors[i] = ActorId.readFrom(in);
            counters[i] = Counters.readPositive(in);
            if (i > 0 && actors[i - 1].compareTo(actors[i]) >= 0) {
                throw new MalformedBytes("the actors of a context are not in order");
            }
        }
        return new VersionVector(actors, counters);
    }

    /// Throws if this vector does not cover `dot`.
    public void requireCovers(Dot dot) {
        Invariant.check(covers(dot), () -> this + " must cover " + dot);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof VersionVector that
                && Arrays.equals(counters, that.counters)
                && Arrays.equals(actors, that.actors);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(actors) + Arrays.hashCode(counters);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("{");
        for (int i = 0; i < actors.length; i++) {
            text.append(i == 0 ? "" : ", ").append(actors[i]).append(':').append(counters[i]);
        }
        return text.append('}').toString();
    }
}
