package io.murmur.consensus.paxos;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Key;

/// Names one proposal for a register. No two proposals for a register have the same ballot.
///
/// @param era raised before a replica is filled, which voids the promises that it may have forgotten
/// @param proposer a random number that a proposer draws at its start and in each epoch
/// @param step counts the proposals after one prepare. No ballot of another proposer lies between two steps
record Ballot(long era, long round, long proposer, long step) {

    static final Ballot NONE = new Ballot(0, 0, 0, 0);

    /// The golden ratio in 64 bits.
    private static final long ODD = 0x9E37_79B9_7F4A_7C15L;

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

    /// A hash of this ballot and a key; 0 for [#NONE].
    long digestWith(Key key) {
        return equals(NONE) ? 0 : mix(mix(mix(mix(key.hash() + era) + round) + proposer) + step);
    }

    private static long mix(long bits) {
        long product = (bits ^ (bits >>> Integer.SIZE)) * ODD;
        return (product ^ (product >>> Integer.SIZE)) * ODD;
    }

    BytesWriter writeTo(BytesWriter out) {
        return out.varint(era).varint(round).i64(proposer).varint(step);
    }

    static Ballot readFrom(BytesReader in) {
        return new Ballot(in.varint(), in.varint(), in.i64(), in.varint());
    }
}
