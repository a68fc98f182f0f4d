package io.murmur.cluster.bootstrap.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Message;
import io.murmur.machine.Value;

/// Carries a message about the epochs of a cluster. The package `consensus.steward` encodes and decodes the content.
public record EpochFrame(Value content) implements Message {

    public void writeTo(BytesWriter out) {
        out.bytes(content.bytes());
    }

    public static EpochFrame readFrom(BytesReader in) {
        return new EpochFrame(Value.ofOwned(in.bytes()));
    }
}
