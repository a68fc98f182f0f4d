package io.murmur.consensus.paxos;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.rows.Row;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Value;
import org.jspecify.annotations.Nullable;

/// A value of a register together with its ballot. An acceptor stores the last proposal that it accepted as the row
/// of the key.
///
/// @param version the number of proposals that have led to this one. It is shown to operators, and Paxos does not
///     order proposals by it
/// @param expiresAt the expiry time of the client's key, or 0 if the key does not exist
/// @param dueMillis the time at which something in the register expires, or at which an empty register may be purged
/// @param state the encoded rows of the key, and the replies that callers may request again
record Proposal(Ballot ballot, long version, long expiresAt, long dueMillis, Value state) {

    static final Proposal NONE = new Proposal(Ballot.NONE, 0, 0, Item.NEVER, Value.EMPTY);

    private static final int HEADER_BYTES = 48;

    boolean exists() {
        return version > 0;
    }

    /// Returns whether the register holds the client's key, which may have expired.
    boolean hasKey() {
        return expiresAt != 0;
    }

    /// Returns this proposal without its state, for a page without values.
    Proposal withoutState() {
        return new Proposal(ballot, version, expiresAt, dueMillis, Value.EMPTY);
    }

    /// Returns false if the register exists but [#withoutState] has removed its state.
    boolean isComplete() {
        return !exists() || state.length() > 0;
    }

    Row toRow() {
        BytesWriter out = new BytesWriter(HEADER_BYTES + BytesWriter.copiedLengthOf(state.length()));
        // The row expires at `dueMillis`, so that the expiry index finds the registers that need cleaning.
        return new Row(Item.text(writeTo(out).toByteArray()).withExpiry(dueMillis), version);
    }

    static Proposal fromRow(@Nullable Row row) {
        return row == null
                ? NONE
                : readFrom(new BytesReader(row.item().content().value().bytes()));
    }

    /// Returns the ballot of the proposal in a row, without decoding its value.
    static Ballot ballotOf(@Nullable Row row) {
        return row == null
                ? Ballot.NONE
                : Ballot.readFrom(new BytesReader(row.item().content().value().bytes()));
    }

    /// Encodes this proposal.
    ///
    /// Most keys never expire, so [Item#NEVER] should be short. Adding 1 turns it into `Long.MIN_VALUE`, and
    /// rotating that left gives 1, which takes one byte as a varint.
    BytesWriter writeTo(BytesWriter out) {
        return ballot.writeTo(out)
                .varint(version)
                .varint(Long.rotateLeft(expiresAt + 1, 1))
                .varint(Long.rotateLeft(dueMillis + 1, 1))
                .shared(state.bytes());
    }

    static Proposal readFrom(BytesReader in) {
        return new Proposal(
                Ballot.readFrom(in),
                in.varint(),
                Long.rotateRight(in.varint(), 1) - 1,
                Long.rotateRight(in.varint(), 1) - 1,
                Value.ofOwned(in.bytes()));
    }
}
