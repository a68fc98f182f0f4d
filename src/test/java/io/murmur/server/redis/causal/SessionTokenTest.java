package io.murmur.server.redis.causal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.ring.Partitions;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Tests that the format of session tokens does not change, and that damaged tokens and tokens of other clusters are
/// rejected.
class SessionTokenTest {

    private static final String CLUSTER = "0123456789abcdef0123456789abcdef";
    private static final Partitions PARTITIONS = new Partitions(256);
    private static final VersionVector SEEN = VersionVector.of(new Dot(new ActorId(new NodeId(1), 2), 300));
    private static final String GOLDEN =
            "AWQqlJWOcebFgAICAwIAAAAAAAAAAQAAAAAAAAACrAIAAAAAAAAACQAAAAAAAAACAf8BAQAAAAAAAAABAAAAAAAAAAKsAmp8m1E";

    private static CausalSession session() {
        CausalSession session = new CausalSession(PARTITIONS);
        session.observe(255, SEEN);
        session.observe(3, SEEN.with(new Dot(new ActorId(new NodeId(9), 2), 1)));
        return session;
    }

    private static CausalSession decode(byte[] token) {
        return SessionToken.decode(CLUSTER, PARTITIONS, token);
    }

    @Test
    void keepsFormatOfTokens() {
        assertEquals(GOLDEN, new String(SessionToken.encode(CLUSTER, session()), StandardCharsets.US_ASCII));
        assertEquals(
                session().seenEvents(),
                decode(GOLDEN.getBytes(StandardCharsets.US_ASCII)).seenEvents());
    }

    @Test
    void encodesEmptySession() {
        byte[] token = SessionToken.encode(CLUSTER, new CausalSession(PARTITIONS));
        assertEquals(Map.of(), decode(token).seenEvents());
    }

    @Test
    void refusesEveryDamagedOrShortenedToken() {
        byte[] token = SessionToken.encode(CLUSTER, session());
        for (int at = 0; at < token.length - 1; at++) {
            byte[] damaged = token.clone();
            damaged[at] = (byte) (damaged[at] == 'A' ? 'B' : 'A');
            assertThrows(MalformedBytes.class, () -> decode(damaged));
            byte[] shortened = new String(token, 0, at, StandardCharsets.US_ASCII).getBytes(StandardCharsets.US_ASCII);
            assertThrows(MalformedBytes.class, () -> decode(shortened));
        }
    }

    @Test
    void refusesTheTokenOfAnotherCluster() {
        byte[] token = SessionToken.encode("another", session());
        assertEquals(
                "the session token belongs to another cluster",
                assertThrows(MalformedBytes.class, () -> decode(token)).getMessage());
        assertThrows(MalformedBytes.class, () -> SessionToken.decode("another", new Partitions(16), token));
    }
}
