package io.murmur.leaderless.replica.message;

import io.murmur.bytes.ByteSlice;
import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.type.DataTypes;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Key;
import java.util.List;

/// A [ReplicaRequest.Merge] of a run. It is encoded once for all replicas. The receiver decodes it only when its lane
/// executes it, because the many objects of a waiting request would leave the CPU's cache and burden the collector.
///
/// @param body the key, the object and the applied dots
public record EncodedMerge(Routing routing, ByteSlice body) {

    public static EncodedMerge of(Routing routing, Key key, StoredObject object, List<Dot> applied) {
        byte[] encoded = object.encoded();
        BytesWriter out = new BytesWriter(8 + key.length() + encoded.length + 24 * applied.size());
        out.bytes(key.bytes()).bytes(encoded).varint(applied.size());
        for (Dot dot : applied) {
            dot.writeTo(out);
        }
        return new EncodedMerge(routing, ByteSlice.ofOwned(out.buffer(), 0, out.size()));
    }

    /// Returns the hash of the key, or 0 if the body is not valid.
    long keyHash() {
        try {
            BytesReader in = body.reader();
            return in.slice(in.count(in.remaining())).xxHash64();
        } catch (MalformedBytes _) {
            return 0;
        }
    }

    /// Returns the request.
    ///
    /// @throws MalformedBytes if the body is not valid
    public ReplicaRequest.Merge decode() {
        BytesReader in = body.reader();
        Key key = Key.ofOwned(in.bytes());
        StoredObject object = DataTypes.readObject(in.bytes());
        Dot[] applied = new Dot[in.count(in.remaining() / ActorId.BYTES)];
        for (int i = 0; i < applied.length; i++) {
            applied[i] = Dot.readFrom(in);
        }
        in.expectEnd();
        return new ReplicaRequest.Merge(routing, key, object, List.of(applied));
    }
}
