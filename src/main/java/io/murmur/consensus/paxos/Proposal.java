package io.murmur.consensus.paxos;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.Row;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Value;
import org.jspecify.annotations.Nullable;

/// A value of a register with its ballot. An acceptor stores the last one that it accepted as the row of the key.
///
/// @param version counts the proposals that lead to this one. Only operators look at it
/// @param expiresAt the expiry time of the client's key; 0 if the key does not exist
/// @param dueMillis when something in the register expires, or when an empty register may be purged
/// @param state the encoded rows of the key and the replies that callers may ask for again
record Proposal(Ballot ballot, long version, long expiresAt, long dueMillis, Value state) {

    static final Proposal NONE = new Proposal(Ballot.NONE, 0, 0, Item.NEVER, Value.EMPTY);

    private static final int HEAD_BYTES = 48;

    boolean exists() {
        return version > 0;
    }

    /// The same for a page without values.
    Proposal withoutState() {
        return new Proposal(ballot, version, expiresAt, dueMillis, Value.EMPTY);
    }

    /// False if it exists and comes from [#withoutState].
    boolean isComplete() {
        return !exists() || state.length() > 0;
    }

    Row toRow() {
        BytesWriter out = new BytesWriter(HEAD_BYTES + BytesWriter.copiedOf(state.length()));
        return new Row(Item.text(writeTo(out).toByteArray()).until(dueMillis), version);
    }

    static Proposal of(@Nullable Row row) {
        return row == null
                ? NONE
                : readFrom(new BytesReader(row.item().content().value().bytes()));
    }

    /// Adding 1 turns [Item#NEVER] into the least number, which takes one byte after the rotation.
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
