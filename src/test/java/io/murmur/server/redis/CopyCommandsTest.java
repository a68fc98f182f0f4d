package io.murmur.server.redis;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.encoding.KeyType;
import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpWriter;
import io.murmur.encoding.rdb.StreamContent;
import io.murmur.encoding.rdb.StreamContent.StreamId;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.MoveMark;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.server.redis.fixture.MemoryOperations;
import io.murmur.server.redis.fixture.ServerFixture;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.params.RestoreParams;
import redis.clients.jedis.resps.Tuple;

/// Tests that `COPY`, `RENAME`, `DUMP` and `RESTORE` keep the type, value and expiry time of a key. If a command
/// fails halfway, its error must describe the remaining state.
class CopyCommandsTest {

    private static final List<String> TYPES = List.of("text", "number", "seen", "set", "hash", "sorted");
    private static final long FAR_OFF = 4_000_000_000_000L;

    private final MemoryOperations store = ServerFixture.memory();
    private ServerFixture fixture;
    private Jedis jedis;

    @BeforeEach
    void start() throws IOException {
        fixture = new ServerFixture(RedisServerSettings.loopback(), store);
        jedis = new Jedis("127.0.0.1", fixture.port());
        jedis.set("text", "value");
        jedis.incrBy("number", 5);
        jedis.incr("number");
        jedis.pfadd("seen", "a", "b", "c");
        jedis.sadd("set", "a", "b");
        jedis.hset("hash", Map.of("field", "value"));
        jedis.hincrBy("hash", "count", 3);
        jedis.zadd("sorted", Map.of("a", 1.5, "b", Double.NEGATIVE_INFINITY));
        jedis.zincrby("sorted", 2, "a");
        TYPES.forEach(key -> jedis.pexpireAt(key, FAR_OFF));
    }

    @AfterEach
    void stop() {
        jedis.close();
        fixture.close();
    }

    /// Returns type, value and expiry of `key`, as clients see them.
    private List<Object> held(String key) {
        String type = jedis.type(key);
        Object held = switch (type) {
            case "set" -> jedis.smembers(key);
            case "hash" -> jedis.hgetAll(key);
            case "zset" -> jedis.zrangeWithScores(key, 0, -1);
            default -> jedis.get(key) + "";
        };
        return List.of(type, held, jedis.pexpireTime(key));
    }

    private void assertFails(String beginning, Runnable command) {
        String message = String.valueOf(
                assertThrows(JedisDataException.class, command::run).getMessage());
        assertTrue(message.startsWith(beginning), message);
    }

    private void fail(Failure with, Predicate<ClientOperation.Put> which) {
        store.fail(with, operation -> operation instanceof ClientOperation.Put put && which.test(put));
    }

    @Test
    void renameMarksItsSourceOnlyInALinkedCluster() {
        jedis.rename("text", "unlinked");
        assertEquals(List.of(), MoveMark.newIn(objectOf(Key.of("text")), new PartitionClock()));
        jedis.rename("unlinked", "text");

        fixture.links(true);
        for (String key : TYPES) {
            jedis.rename(key, "new " + key);
            jedis.set(key, "later");
            Key target = Key.of("new " + key);
            VersionVector written = objectOf(target).context();
            var mark = new MoveMark(
                    ServerFixture.PARTITIONS.of(target),
                    target.hash(),
                    new Dot(written.actorAt(0), written.counterAt(0)));
            assertEquals(List.of(mark), MoveMark.newIn(objectOf(Key.of(key)), new PartitionClock()), key);
        }
    }

    private StoredObject objectOf(Key key) {
        var read = new CompletableFuture<Outcome>();
        store.submit(new ClientOperation.Get(key, 0), 1_000, (outcome, _) -> read.complete(outcome));
        return ((Outcome.Read) read.join()).object();
    }

    @Test
    void copiesEveryTypeWithExpiry() {
        for (String key : TYPES) {
            assertTrue(jedis.copy(key, "copy", true), key);
            assertEquals(held(key), held("copy"));
            assertEquals(FAR_OFF, jedis.pexpireTime("copy"));
        }
        assertEquals(
                List.of(new Tuple("b", Double.NEGATIVE_INFINITY), new Tuple("a", 3.5)),
                held("copy").get(1));
        jedis.copy("seen", "copy", true);
        assertEquals(3, jedis.pfcount("copy"));
    }

    @Test
    void overwritesExistingKeyOnlyWithReplace() {
        assertFalse(jedis.copy("text", "set", false));
        assertEquals(Set.of("a", "b"), jedis.smembers("set"));
        assertFalse(jedis.copy("none", "new", true));
        assertTrue(jedis.copy("hash", "new", false));
        assertEquals(held("hash"), held("new"));
    }

    @Test
    void copyErrorsMatchRedis() {
        assertFails("ERR source and destination objects are the same", () -> jedis.copy("text", "text", true));
        assertFails("ERR DB index is out of range", () -> jedis.copy("text", "new", 1, true));
        assertTrue(jedis.copy("text", "new", 0, true));
    }

    @Test
    void renamesEveryType() {
        for (String key : TYPES) {
            List<Object> before = held(key);
            assertEquals("OK", jedis.rename(key, "new"));
            assertEquals(before, held("new"));
            assertFalse(jedis.exists(key), key);
        }
        assertEquals("OK", jedis.rename("new", "new"));
        assertFails("ERR no such key", () -> jedis.rename("text", "new"));
        assertEquals("zset", jedis.type("new"));
    }

    /// `RENAME` deletes only the versions of the old key that it has read, so a later write survives.
    @Test
    void renameKeepsConcurrentWriteToOldKey() {
        var later = new ClientOperation.Put(
                Key.of("text"), Mutation.set(Value.of("later")), null, new OperationId(1, 1), AttemptCount.ONLY, 0);
        fail(Failure.OVERLOADED, put -> {
            if (put.mutation() instanceof Mutation.Delete) {
                store.submit(later, 1_000, (_, _) -> {});
            }
            return false;
        });
        assertEquals("OK", jedis.rename("text", "new"));
        assertEquals("later", jedis.get("text"));
        assertEquals("value", jedis.get("new"));
    }

    @Test
    void failedRenameReportsRemainingStateDuringAnUpgrade() {
        fixture.contentWrites(false);
        fail(Failure.OVERLOADED, put -> put.mutation() instanceof Mutation.Delete && put.past() != null);
        assertFails("UNKNOWN the new key was written", () -> jedis.rename("text", "new"));
        assertEquals(held("text"), held("new"));

        fail(Failure.OVERLOADED, put -> put.mutation() instanceof PutElements);
        assertFails("UNKNOWN the target key may be empty", () -> jedis.rename("set", "new"));
        assertEquals(Set.of("a", "b"), jedis.smembers("set"));
        assertFalse(jedis.exists("new"));

        fail(Failure.OVERLOADED, _ -> true);
        assertFails("OVERLOADED", () -> jedis.rename("set", "text"));
        assertEquals("value", jedis.get("text"));
    }

    @Test
    void copiedCollectionGetsItsExpiryInTheSameWrite() {
        fail(Failure.OVERLOADED, _ -> true);

        assertTrue(jedis.copy("hash", "set", true));
        assertEquals(held("hash"), held("set"));
    }

    @Test
    void restoredCollectionHasExpiryEvenIfLastStepFailsDuringAnUpgrade() {
        fixture.leaderlessCommands(false);
        fail(Failure.OVERLOADED, put -> put.mutation() instanceof Mutation.Expire);
        for (String key : List.of("set", "hash", "sorted")) {
            assertFails(
                    "UNKNOWN",
                    () -> jedis.restore("new-" + key, FAR_OFF, jedis.dump(key), new RestoreParams().absTtl()));
            assertEquals(FAR_OFF, jedis.pexpireTime("new-" + key));
            assertEquals(held(key), held("new-" + key));
        }
    }

    @Test
    void dumpsAndRestoresEveryType() {
        for (String key : TYPES) {
            byte[] dump = jedis.dump(key);
            assertEquals(
                    "OK",
                    jedis.restore(
                            "new", FAR_OFF, dump, new RestoreParams().replace().absTtl()),
                    key);
            assertEquals(held(key), held("new"));
            assertArrayEquals(dump, jedis.dump("new"));
        }
        assertNull(jedis.dump("none"));
    }

    @Test
    void restoreSupportsRedisOptions() {
        byte[] dump = jedis.dump("text");
        assertFails("BUSYKEY Target key name already exists.", () -> jedis.restore("set", 0, dump));
        assertEquals(
                "OK",
                jedis.restore("new", 0, dump, new RestoreParams().idleTime(5).frequency(3)));
        assertEquals(-1, jedis.pttl("new"));
        assertEquals("OK", jedis.restore("new", 60_000, dump, new RestoreParams().replace()));
        assertTrue(jedis.pttl("new") > 0);
        assertEquals(
                "OK",
                jedis.restore("new", 1, dump, new RestoreParams().replace().absTtl()));
        assertFalse(jedis.exists("new"), "its end had passed");
        assertFails("ERR Invalid TTL value", () -> jedis.restore("new", -1, dump));
        assertFails("ERR Invalid FREQ value", () -> jedis.restore("new", 0, dump, new RestoreParams().frequency(256)));
        dump[3] ^= 1;
        assertFails("ERR DUMP payload version or checksum are wrong", () -> jedis.restore("new", 0, dump));
    }

    @Test
    void restoresAndCopiesAList() {
        byte[] dump = HexFormat.of().parseHex("1201020a0a0000000100816102ff0a0009b9edf594ded995");
        jedis.restore("new", 60_000, dump);
        jedis.rpush("new", "c", "a");
        jedis.lpush("new", "b");
        jedis.rename("new", "renamed");
        jedis.restore("copy", 0, jedis.dump("renamed"));
        assertEquals(List.of("b", "a", "c", "a"), jedis.lrange("copy", 0, -1));
        assertTrue(jedis.pttl("renamed") > 0);
    }

    @Test
    void refusesToRestoreAStream() {
        byte[] dump =
                DumpWriter.write(new StreamContent(List.of(), new StreamId(1, 0), new StreamId(0, 0), 1, List.of()));
        assertFails("NOTSUPPORTED the payload contains a stream", () -> jedis.restore("new", 0, dump));
        assertFalse(jedis.exists("new"));
    }

    /// Returns the payload of a hash with these fields and expiry times.
    private static byte[] expiringHash(Map<String, Long> expiresAt) {
        TreeMap<Value, Value> fields = new TreeMap<>();
        TreeMap<Value, Long> times = new TreeMap<>();
        expiresAt.forEach((field, atMillis) -> {
            fields.put(Value.of(field), Value.of("v"));
            times.put(Value.of(field), atMillis);
        });
        times.values().removeIf(atMillis -> atMillis < 0);
        return DumpWriter.write(new Content.ExpiringHash(fields, times));
    }

    @Test
    void keepsFractionsAndTheExpiryTimesOfFields() {
        jedis.incrByFloat("number", 0.25);
        jedis.copy("number", "fraction", false);
        assertEquals(6.5, jedis.incrByFloat("fraction", 0.25));
        jedis.hincrByFloat("hash", "count", 0.5);
        jedis.hpexpireAt("hash", FAR_OFF - 7, "count");
        List<Object> before = held("hash");

        jedis.restore("restored", FAR_OFF, jedis.dump("hash"), new RestoreParams().absTtl());
        jedis.copy("restored", "text", true);
        jedis.rename("text", "set");
        // The cluster port has no MOVE.
        jedis.close();
        jedis = new Jedis("127.0.0.1", fixture.server(0).singlePort());
        jedis.move("set", 1);
        jedis.select(1);
        assertEquals(before, held("set"));
        assertEquals("3.5", jedis.hget("set", "count"));
        assertEquals(List.of(-1L, FAR_OFF - 7), jedis.hpexpireTime("set", "field", "count"));
    }

    @Test
    void restoreLeavesOutExpiredFields() {
        jedis.restore("new", 0, expiringHash(Map.of("old", 1L, "later", FAR_OFF)));
        assertEquals(List.of(-2L, FAR_OFF), jedis.hpexpireTime("new", "old", "later"));
        assertEquals(-1, jedis.pttl("new"));

        byte[] expired = expiringHash(Map.of("old", 1L));
        assertFails("BUSYKEY", () -> jedis.restore("new", 0, expired));
        assertEquals("OK", jedis.restore("new", 0, expired, new RestoreParams().replace()));
        assertEquals("OK", jedis.restore("new", 0, expired));
        assertFalse(jedis.exists("new"));
    }

    private void merge(String key, byte[] payload) {
        jedis.sendCommand(
                Protocol.Command.RESTORE,
                Value.of(key).bytes(),
                Value.of("0").bytes(),
                payload,
                Value.of("MERGE").bytes());
    }

    @Test
    void mergeAddsFieldsWithTheirExpiryTimesAndCanBeRetried() {
        jedis.hpexpireAt("hash", FAR_OFF - 1, "field");
        merge("hash", expiringHash(Map.of("old", 1L)));
        for (int attempt = 0; attempt < 2; attempt++) {
            merge("hash", expiringHash(Map.of("old", 1L, "later", FAR_OFF - 2, "lasting", -1L)));
            assertEquals(
                    List.of(FAR_OFF - 1, -1L, -2L, FAR_OFF - 2, -1L),
                    jedis.hpexpireTime("hash", "field", "count", "old", "later", "lasting"));
            assertEquals(FAR_OFF, jedis.pexpireTime("hash"));
        }
    }

    @Test
    void writesNoExpiringFieldDuringAnUpgrade() {
        jedis.hpexpireAt("hash", FAR_OFF - 1, "field");
        byte[] dump = jedis.dump("hash");
        fixture.contentWrites(false);
        fixture.leaderlessCommands(false);
        assertFails(
                "NOTSUPPORTED not all members", () -> jedis.restore("text", 0, dump, new RestoreParams().replace()));
        assertFails("NOTSUPPORTED not all members", () -> jedis.rename("hash", "text"));
        assertFails("ERR syntax error", () -> merge("text", dump));
        assertEquals("value", jedis.get("text"));
        assertTrue(jedis.exists("hash"));

        jedis.restore("new", 0, expiringHash(Map.of("old", 1L, "lasting", -1L)));
        assertEquals(Map.of("lasting", "v"), jedis.hgetAll("new"));
    }

    @Test
    void failedCommandsLeaveTheirTarget() {
        List<Object> before = held("hash");
        byte[] dump = jedis.dump("set");
        store.fail(
                Failure.OVERLOADED,
                operation -> operation.isWrite()
                        && !(operation instanceof ClientOperation.Put put
                                && put.mutation().isRemoval()));
        assertFails("OVERLOADED", () -> jedis.rename("set", "hash"));
        assertFails("OVERLOADED", () -> jedis.copy("set", "hash", true));
        assertFails("OVERLOADED", () -> jedis.restore("hash", 0, dump, new RestoreParams().replace()));
        assertEquals(before, held("hash"));
    }

    @Test
    void restoresAndRenamesMoreElementsThanAWriteMayAdd() {
        TreeMap<Value, Value> members = new TreeMap<>();
        IntStream.range(0, 10_001).forEach(i -> members.put(Value.of("m" + i), Value.EMPTY));
        jedis.restore("merged", 0, DumpWriter.write(new Content.Elements(KeyType.SET, members)));

        fixture.contentWrites(false);
        assertFails("TOOMANYELEMENTS", () -> jedis.rename("merged", "text"));
        assertEquals("value", jedis.get("text"));

        fixture.contentWrites(true);
        assertEquals("OK", jedis.rename("merged", "text"));
        assertEquals(10_001, jedis.scard("text"));
        assertEquals(-1, jedis.pttl("text"));
    }
}
