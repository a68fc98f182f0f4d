package io.murmur.consensus.paxos;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Key;

/// Identifies and orders the proposals for a register. No two proposals for a register have the same ballot. Ballots
/// are compared by their components, in the order below.
///
/// @param era is raised before an empty replica is filled with the data of the others. This voids the promises that
///     the replica may have forgotten
/// @param round is raised for each prepare
/// @param proposer a random number that the proposer chooses when it starts, and again in each epoch
/// @param step counts the proposals after one prepare. No ballot of another proposer lies between two steps
record Ballot(long era, long round, long proposer, long step) {

    static final Ballot NONE = new Ballot(0, 0, 0, 0);

    /// The hash multiplier, which is the golden ratio scaled to 64 bits.
    private static final long GOLDEN_RATIO = 0x9E37_79B9_7F4A_7C15L;

    boolean isAfter(Ballot other) {
        if (era != other.era) {
            return era > other.era;
        } else if (round != other.round) {
            return round > other.round;
        }
        return proposer != other.proposer ? proposer > other.proposer : step > other.step;
    }

    Ballot max(Ballot other) {
        return other.isAfter(this) ? other : this;
    }

    Ballot nextStep() {
        return new Ballot(era, round, proposer, step + 1);
    }

    /// Returns a hash of this ballot and a key, or 0 for [#NONE].
    long digestWith(Key key) {
        return equals(NONE) ? 0 : mix(mix(mix(mix(key.hash() + era) + round) + proposer) + step);
    }

    private static long mix(long bits) {
        long product = (bits ^ (bits >>> Integer.SIZE)) * GOLDEN_RATIO;
        return (product ^ (product >>> Integer.SIZE)) * GOLDEN_RATIO;
    }

    BytesWriter writeTo(BytesWriter out) {
        return out.varint(era).varint(round).i64(proposer).varint(step);
    }

    static Ballot readFrom(BytesReader in) {
        return new Ballot(in.varint(), in.varint(), in.i64(), in.varint());
    }
}
