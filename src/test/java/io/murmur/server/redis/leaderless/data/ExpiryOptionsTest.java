package io.murmur.server.redis.leaderless.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.engine.keyspace.Expiry;
import io.murmur.resp.Request;
import io.murmur.server.redis.cluster.ClusterSnapshot;
import io.murmur.server.redis.cluster.ClusterView;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// Tests expiry times when two clocks are 90 s apart and either may be right.
class ExpiryOptionsTest {

    private static final long EARLIER = 1_700_000_000_000L;
    private static final long LATER = EARLIER + 90_000;

    private final ExpiryOptions expiryOptions = new ExpiryOptions(new ClusterView() {
        @Override
        public ClusterSnapshot current() {
            throw new AssertionError("only the time is asked for");
        }

        @Override
        public void setChangeListener(Consumer<ClusterSnapshot> listener) {
            throw new AssertionError("only the time is asked for");
        }

        @Override
        public boolean acceptsLargeValues() {
            throw new AssertionError("only the time is asked for");
        }

        @Override
        public boolean hasSequencedOnce() {
            return true;
        }

        @Override
        public boolean hasFenceBackups() {
            return true;
        }

        @Override
        public boolean hasExpiringElements() {
            return true;
        }

        @Override
        public boolean hasPipelinedRemovals() {
            return true;
        }

        @Override
        public boolean hasConditionalScores() {
            return true;
        }

        @Override
        public boolean hasLeaderlessCommands() {
            return true;
        }

        @Override
        public boolean hasLinks() {
            return false;
        }

        @Override
        public boolean hasStagedCopies() {
            return hasContentWrites() && hasLeaderlessCommands();
        }

        @Override
        public boolean hasContentWrites() {
            return true;
        }

        @Override
        public boolean hasLocks() {
            return true;
        }

        @Override
        public boolean hasConditionalCommands() {
            return true;
        }

        @Override
        public boolean hasLocalReads() {
            return true;
        }

        @Override
        public boolean hasDatabases() {
            throw new AssertionError("only the time is asked for");
        }

        @Override
        public long wallMillis() {
            return EARLIER;
        }

        @Override
        public long latestMillis() {
            return LATER;
        }
    });

    private long at(String number, Expiry unit) {
        return expiryOptions.parse(Request.of("EXPIRE", "k", number), 2, unit);
    }

    @Test
    void countsLifetimesFromLaterClock() {
        assertEquals(LATER + 60_000, at("60", Expiry.EX));
        assertEquals(LATER + 60, at("60", Expiry.PX));
        assertEquals(60_000, expiryOptions.millisUntil(at("60", Expiry.EX)), "what TTL answers");
        assertEquals(
                0, expiryOptions.millisUntil(EARLIER + 1), "shown by the earlier clock, and over by the later one");
    }

    @Test
    void keepsAbsoluteTimesOfClients() {
        assertEquals(1_700_000_060_000L, at("1700000060", Expiry.EXAT));
        assertFalse(expiryOptions.isPast(EARLIER + 1, Expiry.PXAT));
        assertTrue(expiryOptions.isPast(EARLIER, Expiry.PXAT));
    }

    @Test
    void expiresAtOnceWithoutPositiveLifetime() {
        assertTrue(expiryOptions.isPast(at("0", Expiry.EX), Expiry.EX));
        assertTrue(expiryOptions.isPast(at("-5", Expiry.PX), Expiry.PX));
        assertFalse(expiryOptions.isPast(at("1", Expiry.PX), Expiry.PX));
    }
}
