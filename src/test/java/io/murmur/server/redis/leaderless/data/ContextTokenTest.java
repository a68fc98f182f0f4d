package io.murmur.server.redis.leaderless.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.RandomHistory;
import io.murmur.leaderless.value.Totals;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/// Tests that the format of context tokens does not change, that damaged tokens are rejected, and that operation ids
/// always increase.
class ContextTokenTest {

    private static final Key KEY = Key.of("key");
    private static final VersionVector CONTEXT = VersionVector.of(new Dot(new ActorId(new NodeId(1), 2), 300));
    private static final CausalPast KNOWN = CausalPast.of(CONTEXT);
    private static final String GOLDEN = "AUR3YlYt4UM0AQAAAAAAAAABAAAAAAAAAAKsAlvZWUg";

    @Test
    void keepsFormatOfTokens() {
        assertEquals(GOLDEN, new String(ContextToken.encode(KEY, KNOWN), StandardCharsets.US_ASCII));
        assertEquals(KNOWN, ContextToken.decode(KEY, GOLDEN.getBytes(StandardCharsets.US_ASCII)));
    }

    /// The causal past of a counter holds the counter's totals in addition to the version vector.
    @Test
    void carriesTotalsOfCounters() {
        Dot dot = new Dot(new ActorId(new NodeId(1), 2), 300);
        CausalPast counted = new CausalPast(CONTEXT, Totals.EMPTY.with(new Totals.Entry(dot, -7)));
        assertEquals(counted, ContextToken.decode(KEY, ContextToken.encode(KEY, counted)));
    }

    @Test
    void carriesThePastOfEveryKindOfEvent() {
        for (int seed = 0; seed < 50; seed++) {
            CausalPast past = new RandomHistory(seed, 30).anyReached().object().past();
            assertEquals(past, ContextToken.decode(KEY, ContextToken.encode(KEY, past)), "seed " + seed);
        }
    }

    @Test
    void refusesEveryDamagedOrShortenedToken() {
        byte[] token = ContextToken.encode(KEY, KNOWN);
        for (int at = 0; at < token.length - 1; at++) {
            byte[] damaged = token.clone();
            damaged[at] = (byte) (damaged[at] == 'A' ? 'B' : 'A');
            assertThrows(MalformedBytes.class, () -> ContextToken.decode(KEY, damaged));
            byte[] shortened = new String(token, 0, at, StandardCharsets.US_ASCII).getBytes(StandardCharsets.US_ASCII);
            assertThrows(MalformedBytes.class, () -> ContextToken.decode(KEY, shortened));
        }
    }

    @Test
    void refusesTheTokenOfAnotherKey() {
        byte[] token = ContextToken.encode(Key.of("other"), KNOWN);
        assertNull(ContextToken.decode(KEY, token));
    }

    @Test
    void operationIdsIncreaseEvenIfClockGoesBack() {
        AtomicLong millis = new AtomicLong(1_000_000);
        OperationIds ids = new OperationIds(5, () -> Instant.ofEpochMilli(millis.get()));
        long last = 0;
        for (int i = 0; i < 100; i++) {
            millis.addAndGet(i % 3 == 0 ? -50 : 20);
            long next = ids.next().sequence();
            assertTrue(next > last, "went back");
            last = next;
        }
        assertTrue(last >>> 20 >= 999_900);
    }
}
