package io.murmur.consensus.group;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import java.util.List;

/// The part of one group in a transaction across groups. It is stored as a hidden row, so the log, snapshots and
/// backups carry it like any other.
///
/// @param keys the locked keys
record Participation(TransactionHeader header, State state, List<Key> keys, StagedChanges changes) {

    /// The order is part of the stored format.
    enum State {
        /// It has not voted, and may still give up.
        LOCKED,
        /// It has voted to commit.
        PREPARED,
        /// The home group has applied it and released its locks. Other participants may still ask for the outcome.
        COMMITTED
    }

    private static final List<State> STATES = List.of(State.values());

    TransactionId id() {
        return header.id();
    }

    Item encoded() {
        BytesWriter out = new BytesWriter(128);
        header.writeTo(out);
        StepFormat.writeKeys(keys, out.u8(STATES.indexOf(state)));
        changes.writeTo(out);
        return Item.text(out.toByteArray());
    }

    static Participation of(Item row) {
        BytesReader in = new BytesReader(row.content().value().bytes());
        return new Participation(
                TransactionHeader.readFrom(in),
                STATES.get(in.count(STATES.size() - 1)),
                StepFormat.readKeys(in),
                StagedChanges.readFrom(in));
    }
}
