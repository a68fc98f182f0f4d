package io.murmur.consensus.group.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.namespace.CommitProtocol;
import java.util.List;

/// Describes a transaction across groups. Each participant stores this header, so that any node can finish the
/// transaction if its coordinator fails.
///
/// @param groups the participating groups, in ascending order
public record TransactionHeader(TransactionId id, CommitProtocol protocol, List<GroupId> groups) {

    private static final int TWO_PHASES = 2;
    private static final int THREE_PHASES = 3;

    public TransactionHeader {
        groups = List.copyOf(groups);
    }

    /// Returns the *home group*, the participant with the lowest number. It ends the transaction before the others
    /// do, and any node can ask it for the outcome.
    public GroupId home() {
        return groups.getFirst();
    }

    public boolean isTwoPhase() {
        return protocol == CommitProtocol.TWO_PHASE;
    }

    public void writeTo(BytesWriter out) {
        id.writeTo(out);
        out.u8(isTwoPhase() ? TWO_PHASES : THREE_PHASES).varint(groups.size());
        groups.forEach(group -> out.varint(group.number()));
    }

    public static TransactionHeader readFrom(BytesReader in) {
        TransactionId id = TransactionId.readFrom(in);
        int phases = in.u8();
        List<GroupId> groups = StepFormat.readList(in, GroupId::readFrom);
        if ((phases != TWO_PHASES && phases != THREE_PHASES) || groups.isEmpty()) {
            throw new MalformedBytes(
                    "invalid transaction header with " + phases + " phases and " + groups.size() + " groups");
        }
        return new TransactionHeader(
                id, phases == TWO_PHASES ? CommitProtocol.TWO_PHASE : CommitProtocol.THREE_PHASE, groups);
    }
}
