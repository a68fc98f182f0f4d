package io.murmur.cluster.bootstrap.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Message;
import io.murmur.machine.Value;

/// A message about the epochs of a cluster, as `consensus.steward` has encoded it.
public record EpochFrame(Value content) implements Message {

    public void writeTo(BytesWriter out) {
        out.bytes(content.bytes());
    }

    public static EpochFrame readFrom(BytesReader in) {
        return new EpochFrame(Value.ofOwned(in.bytes()));
    }
}
