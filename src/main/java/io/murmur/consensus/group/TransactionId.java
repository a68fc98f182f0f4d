package io.murmur.consensus.group;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;

/// Names one attempt of a transaction across groups. No two attempts have the same.
///
/// @param coordinator the node of the client
/// @param lineage random, and another one whenever the coordinator may have lost decisions
/// @param start the start number of the coordinator's process, see [Caller]
/// @param number counts the attempts of that process
public record TransactionId(NodeId coordinator, long lineage, long start, long number) {

    /// The row with the last number of the same process that a group refuses.
    Key refusalKey() {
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
