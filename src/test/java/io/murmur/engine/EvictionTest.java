package io.murmur.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.access.Users;
import io.murmur.capacity.Evictable;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Notice;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.engine.lock.Eviction;
import io.murmur.engine.lock.LockCommands;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Request;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class EvictionTest {
    private static final Key KEY = Key.of("k");

    private final MemoryKeys keys = new MemoryKeys();

    private boolean evict(Safeguards safeguards) {
        Workspace workspace = keys.open();
        boolean isEvicted = new Eviction(safeguards).evict(workspace, KEY);
        keys.commit(workspace);
        return isEvicted;
    }

    @Test
    void freesThePagesAndPublishesTheEvent() {
        IntStream.range(0, 500).forEach(_ -> keys.run("RPUSH", "k", "x".repeat(300)));
        assertTrue(evict(Safeguards.ALL));
        assertEquals(
                List.of(new Notice.KeyEvent('e', "evicted", KEY)), keys.last().notices());
        assertEquals(Set.of(HiddenKeys.LAST_PAGE), keys.rowsAfterExpiry());
        assertFalse(evict(Safeguards.ALL));
    }

    @ParameterizedTest
    @ValueSource(strings = {"12:30", "1798321500123:a", "1798321500123000", "179832150012300x:a", "0798321500123000:a"})
    void evictsValuesThatOnlyResembleLocks(String value) {
        keys.run("SET", "k", value, "EX", "900");
        assertTrue(evict(Safeguards.ALL));
    }

    @ParameterizedTest
    @CsvSource({"false, 1798321500123, 5", "true, 5, 5", "true, 1798321500123, 200000"})
    void sparesLocks(boolean isUpgraded, long wallMillis, int ownerBytes) throws IOException {
        if (isUpgraded) {
            keys.storeSizes(true);
        }
        keys.setTime(wallMillis);
        Workspace workspace = keys.open();
        new Engine(1 << 20, new LockCommands(Users.readCommands(), Safeguards.ALL))
                .run(Request.of("KV.LOCK", "k", "o".repeat(ownerBytes), "9000"), workspace, Client.forDatabase(0));
        keys.commit(workspace);
        assertFalse(evict(Safeguards.ALL));
        assertTrue(evict(Safeguards.without(Safeguard.EVICTION_SPARES_LOCKS)));
    }

    @Test
    void allowsOnlyTheKeysThatTheLimitIncludes() {
        Eviction eviction = new Eviction(Safeguards.ALL);
        Item item = Item.text(new byte[1]);
        assertTrue(eviction.allows(KEY, item, Evictable.ALL));
        assertTrue(eviction.allows(KEY, item.withExpiry(9), Evictable.EXPIRING));
        assertFalse(eviction.allows(KEY, item, Evictable.EXPIRING));
        assertFalse(eviction.allows(KEY, item.withExpiry(9), Evictable.NONE));
        assertFalse(eviction.allows(HiddenKeys.fence(KEY), item, Evictable.ALL));
    }
}
