package io.murmur.consensus.group.locks;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.message.StepFormat;
import io.murmur.consensus.group.message.TransactionHeader;
import io.murmur.consensus.group.message.TransactionId;
import io.murmur.consensus.group.state.StagedChanges;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import java.util.List;

/// The state of a transaction across groups in one participating group: its locks and its prepared changes. It is
/// stored as a hidden row, so the log, snapshots and backups include it like any other row.
///
/// @param keys the locked keys
/// @param changes the changes to apply on commit. They are empty unless the state is [State#PREPARED]
public record Participation(TransactionHeader header, State state, List<Key> keys, StagedChanges changes) {

    /// The progress of the transaction in this group. The order of the constants is part of the stored format.
    public enum State {
        /// The group has locked the keys but has not voted, so it may still abort.
        LOCKED,
        /// The group has voted to commit, and waits for the decision.
        PREPARED,
        /// The home group has applied the changes and released its locks. It keeps the row because other participants
        /// may still ask for the outcome.
        COMMITTED
    }

    private static final List<State> STATES = List.of(State.values());

    public TransactionId id() {
        return header.id();
    }

    Item toItem() {
        BytesWriter out = new BytesWriter(128);
        header.writeTo(out);
        StepFormat.writeKeys(keys, out.u8(STATES.indexOf(state)));
        changes.writeTo(out);
        return Item.text(out.toByteArray());
    }

    static Participation fromItem(Item row) {
        BytesReader in = new BytesReader(row.content().value().bytes());
        return new Participation(
                TransactionHeader.readFrom(in),
                STATES.get(in.count(STATES.size() - 1)),
                StepFormat.readKeys(in),
                StagedChanges.readFrom(in));
    }
}
