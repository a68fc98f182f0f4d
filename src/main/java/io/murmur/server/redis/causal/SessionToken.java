package io.murmur.server.redis.causal;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.bytes.TokenFormat;
import io.murmur.bytes.XxHash64;
import io.murmur.cluster.ring.Partitions;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.shard.SessionIndexes;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/// Encodes a [CausalSession] as a text token. With the token, a client can continue its session on another connection
/// to any node. The token contains a hash of the cluster's id and a checksum. See "Session token" in
/// `src/main/java/io/murmur/server/redis/FORMATS.md` for the layout.
///
/// The checksum detects corruption, but not forgery. Forgery is harmless: a client that claims to have seen events
/// that do not exist only makes its own requests wait for them.
public final class SessionToken {

    private static final TokenFormat FORMAT = new TokenFormat(1, "the session token", "KV.SESSION TOKEN");

    private SessionToken() {}

    /// Returns the token for a session.
    public static byte[] encode(String clusterId, CausalSession session) {
        BytesWriter out = FORMAT.begin().i64(hashOf(clusterId));
        out.varint(session.partitions().count()).varint(session.seenEvents().size());
        for (Map.Entry<Integer, VersionVector> entry : session.seenEvents().entrySet()) {
            out.varint(entry.getKey());
            entry.getValue().writeTo(out);
        }
        SessionIndexes indexes = session.localIndexes();
        if (indexes != null) {
            indexes.writeTo(out);
        }
        return FORMAT.finish(out);
    }

    /// Decodes a token that a client has sent.
    ///
    /// @throws MalformedBytes if the token is invalid or belongs to another cluster
    public static CausalSession decode(String clusterId, Partitions partitions, byte[] token) {
        BytesReader in = FORMAT.read(token);
        if (in.i64() != hashOf(clusterId) || in.varint() != partitions.count()) {
            throw new MalformedBytes("the session token belongs to another cluster");
        }
        CausalSession session = new CausalSession(partitions);
        // `in.count(max)` reads a number and rejects it if it exceeds `max`.
        int entryCount = in.count(partitions.count());
        for (int i = 0; i < entryCount; i++) {
            int partition = in.count(partitions.count() - 1);
            session.observe(partition, VersionVector.readFrom(in));
        }
        // Only the token of a local session continues here.
        if (in.remaining() > 0) {
            session.setLocalIndexes(SessionIndexes.readFrom(in));
        }
        in.expectEnd();
        return session;
    }

    /// Returns whether a cluster has issued the token.
    ///
    /// @throws MalformedBytes if the token is invalid
    public static boolean isOf(String clusterId, byte[] token) {
        return FORMAT.read(token).i64() == hashOf(clusterId);
    }

    private static long hashOf(String clusterId) {
        byte[] bytes = clusterId.getBytes(StandardCharsets.UTF_8);
        return XxHash64.hash(bytes, 0, bytes.length, 0);
    }
}
