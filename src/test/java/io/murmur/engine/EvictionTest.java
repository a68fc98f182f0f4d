package io.murmur.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.access.KnownCommands;
import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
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
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class EvictionTest {
    private static final Key KEY = Key.of("k");
    private static final String LIKE_LOCK = "1798321500123000:page";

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
        new Engine(1 << 20, new LockCommands(KnownCommands.TABLE, Safeguards.ALL))
                .run(Request.of("KV.LOCK", "k", "o".repeat(ownerBytes), "9000"), workspace, Client.forDatabase(0));
        keys.commit(workspace);
        keys.run("PEXPIRE", "k", "8000");
        assertFalse(evict(Safeguards.ALL));
        assertTrue(evict(Safeguards.without(Safeguard.EVICTION_SPARES_LOCKS)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SET k %s", "SET k %s KEEPTTL", "SETEX k 900 %s", "MSET k %s", "APPEND k %s"})
    void evictsAValueThatBeginsWithATime(String command) {
        keys.run(command.formatted(LIKE_LOCK).split(" ", -1));
        keys.run("EXPIRE", "k", "900");
        Item item = Objects.requireNonNull(keys.open().find(KEY));
        BytesWriter out = new BytesWriter(0);
        item.writeTo(out);
        assertEquals(item, Item.readFrom(new BytesReader(out.toByteArray())));
        assertTrue(evict(Safeguards.ALL));
    }

    @Test
    void evictsALargeValueThatBeginsWithATime() {
        keys.run("SET", "k", LIKE_LOCK + "x".repeat(200_000));
        assertTrue(evict(Safeguards.ALL));
    }

    @Test
    void sparesWhatMayBeAnOldOrRestoredLock() {
        keys.markPlainStrings(false);
        keys.run("SET", "k", LIKE_LOCK, "EX", "900");
        keys.markPlainStrings(true);
        assertFalse(evict(Safeguards.ALL));

        Request restore = MemoryKeys.restoring("k", ((Reply.Bulk) keys.run("DUMP", "k")).bytes());
        keys.run(restore, Client.forDatabase(0));
        assertTrue(evict(Safeguards.ALL), "a string without an expiry time is no lock");
        byte[] lifetime = {'9', '0', '0', '0', '0', '0'};
        keys.run(
                Request.ofBytes(restore.bytesAt(0), restore.bytesAt(1), lifetime, restore.bytesAt(3)),
                Client.forDatabase(0));
        assertEquals(Reply.bulk(LIKE_LOCK), keys.run("GET", "k"));
        assertFalse(evict(Safeguards.ALL));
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
