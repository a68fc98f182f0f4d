package io.murmur.consensus.group.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;

/// The unique id of one attempt of a transaction across groups. A retry gets a new id.
///
/// @param coordinator the client's node, which coordinates the transaction
/// @param lineage a random id of the coordinator's log of two-phase decisions. It changes whenever the coordinator
///     may have lost decisions
/// @param start the start number of the coordinator's process, which grows with each restart of its node
/// @param number the sequence number of the attempt within that process
public record TransactionId(NodeId coordinator, long lineage, long start, long number) {

    /// Returns the key of the hidden row in which a group stores the highest transaction number that it refuses from
    /// this coordinator process.
    public Key refusalKey() {
        return HiddenKeys.refusedTransactions(
                new BytesWriter(0).i64(coordinator.bits()).varint(start).toByteArray());
    }

    public void writeTo(BytesWriter out) {
        out.i64(coordinator.bits()).i64(lineage).varint(start).varint(number);
    }

    public static TransactionId readFrom(BytesReader in) {
        return new TransactionId(new NodeId(in.i64()), in.i64(), in.varint(), in.varint());
    }

    @Override
    public String toString() {
        return coordinator + "-" + Long.toHexString(start) + "-" + number;
    }
}
