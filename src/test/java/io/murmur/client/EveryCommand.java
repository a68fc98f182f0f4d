package io.murmur.client;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.client.data.BitOperation;
import io.murmur.client.data.ClaimedEntries;
import io.murmur.client.data.ExpiryCondition;
import io.murmur.client.data.GeoArea;
import io.murmur.client.data.GeoMatch;
import io.murmur.client.data.GeoPoint;
import io.murmur.client.data.GeoUnit;
import io.murmur.client.data.ListEnd;
import io.murmur.client.data.PendingEntry;
import io.murmur.client.data.PendingSummary;
import io.murmur.client.data.Popped;
import io.murmur.client.data.ReferencePolicy;
import io.murmur.client.data.ScanOptions;
import io.murmur.client.data.ScanPage;
import io.murmur.client.data.ScoredMember;
import io.murmur.client.data.Script;
import io.murmur.client.data.SetOptions;
import io.murmur.client.data.StreamEntry;
import io.murmur.client.data.StreamTrim;
import io.murmur.client.data.ZAddOption;
import io.murmur.client.data.ZRange;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/// Calls every method of [Commands], and checks its result. The database must be empty.
final class EveryCommand {
    private static final Duration HOUR = Duration.ofHours(1);
    /// A timeout that would mean "forever" if it were rounded down.
    private static final Duration INSTANT = Duration.ofNanos(1);

    private static final Instant FUTURE = Instant.parse("2100-01-01T00:00:00.123Z");
    private static final Map<String, String> FIELDS = Map.of("name", "Ann", "city", "Oslo");
    private static final String LIBRARY = """
        #!lua name=tools
        redis.register_function{
          function_name = 'echo', flags = {'no-writes'}, callback = function(keys, args) return {keys[1], args[1]} end}
        """;

    private final Commands db;

    EveryCommand(Commands db) {
        this.db = db;
    }

    void check() {
        assertAll(
                this::keys,
                this::lifetimes,
                this::strings,
                this::conditions,
                this::hashes,
                this::fieldLifetimes,
                this::lists,
                this::blockingPops,
                this::sets,
                this::sortedSets,
                this::sortedRanges,
                this::streams,
                this::groups,
                this::hyperLogLogsAndBits,
                this::geo,
                this::scripts,
                this::functions);
    }

    private void keys() {
        db.mset(Map.of("k:a", "1", "k:b", "2", "k:c", "3"));
        assertTrue(db.exists("k:a"));
        assertEquals(2, db.existsCount("k:a", "k:b", "k:none"));
        assertEquals(1, db.touch("k:a", "k:none"));
        assertEquals("string", db.type("k:a"));
        assertEquals(3, db.dbSize());
        assertEquals(Set.of("k:a", "k:b"), db.keys("k:[ab]"));
        assertEquals(
                new ScanPage<>("0", List.of("k:c")),
                lastPage(cursor -> db.scan(cursor, ScanOptions.ALL.match("*c").count(100))));
        db.rename("k:c", "k:d");
        assertFalse(db.renamenx("k:d", "k:a"));
        assertFalse(db.copy("k:d", "k:a", false));
        assertTrue(db.copy("k:d", "k:a", true));
        assertEquals("3", db.get("k:a"));
        assertEquals(1, db.del("k:a", "k:c"));
        assertEquals(1, db.unlink("k:b"));
        db.delete("k:d");
        assertFalse(db.exists("k:d"));
    }

    private void lifetimes() {
        db.set("t", 1);
        assertEquals(-1, db.ttl("t"));
        assertEquals(-2, db.pttl("t:none"));
        assertNull(db.expireTime("t"));
        assertFalse(db.expireIf("t", HOUR, ExpiryCondition.XX));
        assertTrue(db.expire("t", HOUR));
        assertHour("t");
        assertTrue(db.expireAt("t", FUTURE));
        assertEquals(FUTURE, db.expireTime("t"));
        assertTrue(db.expireIf("t", HOUR, ExpiryCondition.LT));
        assertTrue(db.persist("t"));
        assertFalse(db.persist("t"));
        db.set("t:set", 1, HOUR);
        db.setex("t:setex", 3_600, "1");
        db.psetex("t:psetex", 3_600_000, "1");
        assertTrue(db.setIfAbsent("t:absent", 1, HOUR));
        assertFalse(db.setIfAbsent("t:absent", 2, HOUR));
        assertEquals("1", db.getEx("t", HOUR));
        List.of("t", "t:set", "t:setex", "t:psetex", "t:absent").forEach(this::assertHour);
    }

    private void strings() {
        assertTrue(db.setnx("s", "Zoë"));
        assertFalse(db.setIfAbsent("s", "other"));
        assertEquals(4, db.strlen("s"));
        assertArrayEquals(new byte[] {'Z', 'o', -61, -85}, db.getBytes("s"));
        assertEquals("Zoë", db.getSet("s", "ab"));
        assertEquals(4, db.append("s", "cd"));
        assertEquals(4, db.setrange("s", 1, "X"));
        assertEquals("Xc", db.getrange("s", 1, -2));
        assertEquals(Arrays.asList("aXcd", null), db.mget("s", "s:none"));
        assertFalse(db.msetnx(Map.of("s", "1", "s:new", "2")));
        assertEquals("aXcd", db.getDel("s"));
        assertNull(db.getDel("s"));
        assertEquals(1, db.incr("s"));
        assertEquals(11, db.incrBy("s", 10));
        assertEquals(13, db.increment("s", 2));
        assertEquals(12, db.decr("s"));
        assertEquals(9, db.decrBy("s", 3));
        assertEquals(9.5, db.incrByFloat("s", 0.5));
        assertEquals(
                "WRONGTYPE",
                assertThrows(NotExecutedException.class, () -> db.llen("s")).errorCode());
        assertEquals("9.5", db.call("GET", "s").asText());
        assertEquals(0, db.publish("nobody", "hello"));
    }

    private void conditions() {
        assertFalse(db.set("c", "1", SetOptions.NONE.xx()));
        assertTrue(db.set("c", "1", SetOptions.NONE.nx().expireAt(FUTURE)));
        assertEquals("1", db.setGet("c", "2", SetOptions.NONE.keepTtl()));
        assertEquals(FUTURE, db.expireTime("c"));
        assertFalse(db.setIfEqual("c", "1", "3"));
        assertTrue(db.setIfEqual("c", "2", "3"));
        assertTrue(db.setIfEqual("c", "3", "4", SetOptions.NONE.expireAfter(HOUR)));
        assertHour("c");
        assertFalse(db.setIfNotEqual("c", "4", "5", SetOptions.NONE));
        assertTrue(db.setIfNotEqual("c", "0", "5", SetOptions.NONE));
        String digest = db.digest("c");
        assertFalse(db.setIfDigestNotEqual("c", digest, "6", SetOptions.NONE));
        assertFalse(db.delIfDigestNotEqual("c", digest));
        assertTrue(db.setIfDigestEqual("c", digest, "6", SetOptions.NONE));
        assertFalse(db.delIfDigestEqual("c", digest));
        assertFalse(db.delIfEqual("c", "5"));
        assertFalse(db.delIfNotEqual("c", "6"));
        assertTrue(db.delIfEqual("c", "6"));
        assertNull(db.digest("c"));
        assertTrue(db.msetex(Map.of("c", "1", "c:2", "2"), SetOptions.NONE.nx().expireAfter(HOUR)));
        assertFalse(db.msetex(Map.of("c", "3"), SetOptions.NONE.nx()));
        assertHour("c:2");
        assertTrue(db.delIfNotEqual("c", "3"));
    }

    private void hashes() {
        assertEquals(2, db.hset("h", Map.of("a", "1", "b", "2")));
        assertEquals(0, db.hset("h", "a", "10"));
        assertFalse(db.hsetnx("h", "a", "0"));
        db.setField("h", "c", 3);
        assertEquals("3", db.getField("h", "c"));
        assertEquals("10", db.hget("h", "a"));
        assertEquals(Arrays.asList(null, "2"), db.hmget("h", "none", "b"));
        assertTrue(db.hexists("h", "a"));
        assertEquals(3, db.hlen("h"));
        assertEquals(2, db.hstrlen("h", "a"));
        assertEquals(Set.of("a", "b", "c"), db.hkeys("h"));
        assertEquals(Set.of("10", "2", "3"), Set.copyOf(db.hvals("h")));
        assertEquals(Set.of("a", "b", "c"), Set.copyOf(db.hrandfield("h", 3)));
        assertEquals(12, db.hincrBy("h", "a", 2));
        assertEquals(2.25, db.hincrByFloat("h", "b", 0.25));
        assertEquals(1, db.hdel("h", "c", "none"));
        assertEquals(Map.of("a", "12", "b", "2.25"), db.hgetAll("h"));
        assertEquals(Map.of(), db.hgetAll("h:none"));
        assertEquals(
                new ScanPage<>("0", List.of(Map.entry("a", "12"))),
                db.hscan("h", ScanPage.START, ScanOptions.ALL.match("a")));
        assertEquals(Arrays.asList("12", null), db.hgetdel("h", "a", "none"));
    }

    private void fieldLifetimes() {
        db.hset("f", Map.of("a", "1", "b", "2", "c", "3"));
        assertEquals(List.of(1L, -2L), db.hexpire("f", HOUR, "a", "none"));
        assertEquals(List.of(0L), db.hexpireIf("f", HOUR, ExpiryCondition.NX, "a"));
        assertEquals(List.of("2"), db.hgetex("f", HOUR, "b"));
        db.hsetex("f", Map.of("d", "4"), HOUR);
        db.httl("f", "a", "b", "d").forEach(seconds -> assertTrue(seconds > 3_000 && seconds <= 3_600));
        assertTrue(db.hpttl("f", "a").getFirst() > 3_000_000);
        assertEquals(List.of(1L, -1L), db.hpersist("f", "a", "c"));
        assertEquals(List.of(2L), db.hexpireAt("f", Instant.ofEpochSecond(1), "c"));
        assertEquals(List.of(1L), db.hexpireAt("f", FUTURE, "a"));
    }

    private void lists() {
        assertEquals(0, db.lpushx("l", "x") + db.rpushx("l", "x"));
        assertEquals(3, db.rpush("l", "c", "d", "e"));
        assertEquals(5, db.lpush("l", "b", "a"));
        assertEquals(6, db.linsertBefore("l", "c", "x"));
        assertEquals(7, db.linsertAfter("l", "c", "x"));
        db.lset("l", -1, "E");
        assertEquals(List.of("a", "b", "x", "c", "x", "d", "E"), db.lrange("l", 0, -1));
        assertEquals(3L, db.lpos("l", "c"));
        assertNull(db.lpos("l", "none"));
        assertEquals(2, db.lrem("l", 0, "x"));
        assertEquals("b", db.lindex("l", 1));
        assertEquals("a", db.lpop("l"));
        assertEquals("E", db.rpop("l"));
        assertEquals("d", db.lmove("l", "l", ListEnd.RIGHT, ListEnd.LEFT));
        db.ltrim("l", 0, 1);
        assertEquals(2, db.llen("l"));
        assertEquals(List.of("d"), db.lpop("l", 1));
        assertEquals(List.of("b"), db.rpop("l", 5));
        assertEquals(List.of(), db.lpop("l", 5));
        assertNull(db.lmpop(ListEnd.LEFT, 1, "l"));
    }

    private void blockingPops() {
        db.rpush("q", "1", "2", "3", "4", "5", "6");
        assertEquals(new Popped<>("q", "1"), db.blpop(HOUR, "q:none", "q"));
        assertEquals(new Popped<>("q", "6"), db.brpop(Duration.ZERO, "q"));
        assertEquals("2", db.blmove("q", "q:to", ListEnd.LEFT, ListEnd.RIGHT, HOUR));
        assertEquals(new Popped<>("q", List.of("5", "4")), db.blmpop(HOUR, ListEnd.RIGHT, 2, "q:none", "q"));
        assertEquals(new Popped<>("q", List.of("3")), db.lmpop(ListEnd.LEFT, 2, "q", "q:to"));
        assertNull(db.blpop(INSTANT, "q"));
        db.zadd("q", Map.of("low", 1.0, "high", 2.0));
        assertEquals(new Popped<>("q", new ScoredMember<>("high", 2)), db.bzpopmax(HOUR, "q"));
        assertEquals(new Popped<>("q", new ScoredMember<>("low", 1)), db.bzpopmin(HOUR, "q"));
        assertNull(db.bzpopmin(INSTANT, "q"));
    }

    private void sets() {
        assertEquals(3, db.sadd("x", "a", "b", "c"));
        assertEquals(2, db.sadd("y", "c", "d"));
        assertTrue(db.sismember("x", "a"));
        assertEquals(List.of(true, false), db.smismember("x", "a", "d"));
        assertEquals(Set.of("c"), db.sinter("x", "y"));
        assertEquals(1, db.sintercard("x", "y"));
        assertEquals(Set.of("a", "b", "c", "d"), db.sunion("x", "y"));
        assertEquals(Set.of("a", "b"), db.sdiff("x", "y"));
        assertEquals(4, db.sunionstore("x:to", "x", "y"));
        assertEquals(2, db.sdiffstore("x:to", "x", "y"));
        assertEquals(1, db.sinterstore("x:to", "x", "y"));
        assertEquals("c", db.srandmember("x:to"));
        assertEquals(List.of("c", "c"), db.srandmember("x:to", -2));
        assertEquals(new ScanPage<>("0", List.of("c")), db.sscan("x:to", ScanPage.START, ScanOptions.ALL));
        assertEquals("c", db.spop("x:to"));
        assertTrue(db.smove("x", "y", "a"));
        assertEquals(1, db.srem("x", "b", "none"));
        assertEquals(Set.of("c"), db.smembers("x"));
        assertEquals(3, db.scard("y"));
        assertEquals(Set.of("a", "c", "d"), db.spop("y", 5));
    }

    private void sortedSets() {
        assertEquals(3, db.zadd("z", Map.of("a", 1.0, "b", 2.5, "c", 3.0)));
        assertEquals(0, db.zadd("z", 0, "c", ZAddOption.GT, ZAddOption.CH));
        assertEquals(1, db.zadd("z", Double.POSITIVE_INFINITY, "d"));
        assertEquals(1.5, db.zincrby("z", 0.5, "a"));
        assertEquals(4, db.zcard("z"));
        assertEquals(Double.POSITIVE_INFINITY, db.zscore("z", "d"));
        assertEquals(Arrays.asList(2.5, null), db.zmscore("z", "b", "none"));
        assertEquals(1L, db.zrank("z", "b"));
        assertEquals(2L, db.zrevrank("z", "b"));
        assertNull(db.zrank("z", "none"));
        assertEquals(2, db.zcount("z", 2, 3));
        assertEquals(
                new ScanPage<>("0", List.of(new ScoredMember<>("b", 2.5))),
                db.zscan("z", ScanPage.START, ScanOptions.ALL.match("b")));
        assertEquals(4, db.zrandmember("z", 9).size());
        assertEquals(4, db.zrangestore("z:copy", "z", ZRange.byRank(0, -1)));
        assertEquals(new ScoredMember<>("a", 1.5), db.zpopmin("z:copy"));
        assertEquals("d", db.zpopmax("z:copy").member());
        assertEquals(List.of(new ScoredMember<>("c", 3)), db.zpopmax("z:copy", 1));
        assertEquals(List.of(new ScoredMember<>("b", 2.5)), db.zpopmin("z:copy", 5));
        assertNull(db.zpopmin("z:copy"));
        assertEquals(1, db.zrem("z", "d", "none"));
        assertEquals(1, db.zremrangeByRank("z", 0, 0));
        assertEquals(1, db.zremrangeByScore("z", Double.NEGATIVE_INFINITY, 2.5));
    }

    private void sortedRanges() {
        db.zadd("r", Map.of("a", 1.0, "b", 2.0, "c", 3.0));
        List<ScoredMember<String>> lastTwo = List.of(new ScoredMember<>("b", 2), new ScoredMember<>("c", 3));
        assertEquals(List.of("a", "b"), db.zrange("r", 0, 1));
        assertEquals(List.of("c", "b"), db.zrevrange("r", 0, 1));
        assertEquals(lastTwo, db.zrangeWithScores("r", 1, -1));
        assertEquals(lastTwo.reversed(), db.zrevrangeWithScores("r", 0, 1));
        assertEquals(List.of("b", "c"), db.zrangeByScore("r", 2, 1e300));
        assertEquals(lastTwo, db.zrangeByScoreWithScores("r", 1.5, 3));
        assertEquals(List.of("b", "a"), db.zrevrangeByScore("r", 2, 0));
        assertEquals(lastTwo, db.zrangeWithScores("r", ZRange.byScore("(1", "+inf")));
        assertEquals(
                List.of("b"),
                db.zrange(
                        "r",
                        ZRange.byScore(2, Double.POSITIVE_INFINITY).reversed().limit(1, 5)));
        assertEquals(List.of("c"), db.zrange("r", ZRange.byRank(0, 0).reversed()));
        db.zadd("r:lex", Map.of("b", 0.0, "c", 0.0, "d", 0.0));
        assertEquals(
                List.of("d", "c"), db.zrange("r:lex", ZRange.byLex("(b", "+").reversed()));
        assertEquals(2, db.zlexcount("r:lex", "-", "[c"));
        assertEquals(List.of("d", "a", "b", "c"), db.zunion("r", "r:lex"));
        assertEquals(List.of("b", "c"), db.zinter("r", "r:lex"));
        assertEquals(List.of("a"), db.zdiff("r", "r:lex"));
        assertEquals(4, db.zunionstore("r:to", "r", "r:lex"));
        assertEquals(2, db.zinterstore("r:to", "r", "r:lex"));
        assertEquals(1, db.zdiffstore("r:to", "r", "r:lex"));
        assertEquals(2, db.zremrangeByLex("r:lex", "[c", "+"));
    }

    private void streams() {
        IntStream.rangeClosed(1, 6).forEach(id -> assertEquals(id + "-0", db.xadd("e", id + "-0", FIELDS)));
        assertEquals(entries(2, 3), db.xrange("e", "(1-0", "3"));
        assertEquals(entries(1), db.xrange("e", "-", "+", 1));
        assertEquals(entries(6, 5), db.xrevrange("e", "+", "-", 2));
        assertEquals(Map.of("e", entries(5)), db.xread(Map.of("e", "4-0", "e:none", "0"), 1));
        assertEquals(Map.of("e", entries(6)), db.xread(Map.of("e", "5-0"), 9, HOUR));
        assertEquals(Map.of(), db.xread(Map.of("e", "$"), 9, INSTANT));
        assertEquals(1, db.xdel("e", "1-0", "9-0"));
        assertEquals(List.of(1L, -1L), db.xdelex("e", ReferencePolicy.KEEPREF, "2-0", "9-0"));
        assertEquals(1, db.xtrim("e", StreamTrim.minId("4")));
        assertEquals(0, db.xtrim("e", StreamTrim.maxLength(3).approximately()));
        assertEquals(3, db.xlen("e"));
        String id = db.xadd("e", FIELDS);
        assertEquals(id, db.xinfoStream("e").get("last-generated-id").asText());
        String onlyId = db.xadd("e", FIELDS, StreamTrim.maxLength(1));
        assertEquals(List.of(new StreamEntry<>(onlyId, FIELDS)), db.xrange("e", "-", "+"));
    }

    private void groups() {
        db.xgroupCreate("g", "team", "$", true);
        IntStream.rangeClosed(1, 4).forEach(id -> db.xadd("g", id + "-0", FIELDS));
        assertEquals(new PendingSummary(0, null, null, Map.of()), db.xpending("g", "team"));
        db.xgroupSetId("g", "team", "1-0");
        assertTrue(db.xgroupCreateConsumer("g", "team", "ann"));
        assertEquals(Map.of("g", entries(2, 3)), db.xreadGroup("team", "ann", Map.of("g", ">"), 2));
        assertEquals(Map.of("g", entries(4)), db.xreadGroup("team", "bob", Map.of("g", ">"), 2, HOUR));
        assertEquals(new PendingSummary(3, "2-0", "4-0", Map.of("ann", 2L, "bob", 1L)), db.xpending("g", "team"));
        assertEquals(entries(2), db.xclaim("g", "team", "bob", Duration.ZERO, "2-0"));
        PendingEntry pending = db.xpending("g", "team", "-", "+", 1).getFirst();
        assertEquals(new PendingEntry("2-0", "bob", pending.idle(), 2), pending);
        db.xdel("g", "3-0");
        assertEquals(
                Map.of("g", List.of(new StreamEntry<>("3-0", Map.of()))),
                db.xreadGroup("team", "ann", Map.of("g", "0"), 9));
        assertEquals(
                new ClaimedEntries<>("0-0", entries(2, 4), List.of("3-0")),
                db.xautoclaim("g", "team", "ann", Duration.ZERO, "0-0", 9));
        assertEquals(2, db.xinfoGroups("g").getFirst().get("pending").asLong());
        assertEquals(
                "ann", db.xinfoConsumers("g", "team").getFirst().get("name").asText());
        assertEquals(1, db.xack("g", "team", "2-0", "3-0"));
        assertEquals(List.of(1L, -1L), db.xackdel("g", "team", ReferencePolicy.ACKED, "4-0", "2-0"));
        assertEquals(0, db.xgroupDelConsumer("g", "team", "ann"));
        assertTrue(db.xgroupDestroy("g", "team"));
    }

    private void hyperLogLogsAndBits() {
        assertTrue(db.pfadd("p", "a", "b"));
        assertFalse(db.pfadd("p", "a"));
        db.pfmerge("p:to", "p");
        assertEquals(2, db.pfcount("p:to"));
        assertFalse(db.setbit("b", 9, true));
        assertTrue(db.getbit("b", 9));
        assertEquals(9, db.bitpos("b", true));
        assertEquals(2, db.bitop(BitOperation.NOT, "b:not", "b"));
        assertEquals(15, db.bitcount("b:not"));
        assertEquals(7, db.bitcount("b:not", 1, 1));
        assertEquals(
                Arrays.asList(64L, null),
                db.bitfield("b", "GET", "u8", "8", "OVERFLOW", "FAIL", "INCRBY", "u8", "8", "200"));
    }

    private void geo() {
        GeoPoint palermo = new GeoPoint(13.361389, 38.115556);
        assertEquals(1, db.geoadd("geo", Map.of("Palermo", palermo)));
        assertEquals(1, db.geoadd("geo", 15.087269, 37.502669, "Catania"));
        List<GeoPoint> positions = db.geopos("geo", "Palermo", "none");
        assertEquals(palermo.longitude(), positions.getFirst().longitude(), 1e-5);
        assertEquals(palermo.latitude(), positions.getFirst().latitude(), 1e-5);
        assertNull(positions.getLast());
        assertEquals(Arrays.asList("sqc8b49rny0", null), db.geohash("geo", "Palermo", "none"));
        assertEquals(166.2742, db.geodist("geo", "Palermo", "Catania", GeoUnit.KM));
        assertNull(db.geodist("geo", "Palermo", "none", GeoUnit.M));
        assertEquals(
                List.of(new GeoMatch<>("Palermo", 0.0001, positions.getFirst())),
                db.geosearch("geo", palermo, GeoArea.circle(200, GeoUnit.KM).limit(1)));
        assertEquals(
                List.of(0.0, 166.2742),
                db.geosearchFromMember("geo", "Catania", GeoArea.box(400, 400, GeoUnit.KM)).stream()
                        .map(GeoMatch::distance)
                        .toList());
        assertEquals(1, db.geosearchStore("geo:to", "geo", palermo, GeoArea.circle(100, GeoUnit.MI)));
    }

    private void scripts() {
        Script echo = Script.of("return {KEYS[1], ARGV[1], ARGV[2]}");
        List<String> keys = List.of("k");
        List<Object> arguments = List.of(1, new byte[] {'b'});
        assertEquals("[k, 1, b]", db.eval(echo.source(), keys, arguments).toString());
        db.scriptFlush();
        assertEquals(List.of(false), db.scriptExists(echo.sha1()));
        assertEquals("[k, 1, b]", db.eval(echo, keys, arguments).toString());
        assertEquals("[k, 1, b]", db.evalReadonly(echo, keys, arguments).toString());
        assertEquals(echo.sha1(), db.scriptLoad(echo.source()));
        assertEquals("[k, 1, b]", db.evalsha(echo.sha1(), keys, arguments).toString());
    }

    private void functions() {
        assertEquals("tools", db.functionLoad(LIBRARY));
        assertEquals("tools", db.functionLoadReplace(LIBRARY));
        assertEquals("tools", db.functionList().getFirst().get("library_name").asText());
        assertEquals("[k, 1]", db.fcall("echo", List.of("k"), List.of(1)).toString());
        assertEquals(
                "[k, 2]", db.fcallReadonly("echo", List.of("k"), List.of(2)).toString());
        db.functionDelete("tools");
        db.functionLoad(LIBRARY);
        db.functionFlush();
        assertEquals(List.of(), db.functionList());
    }

    private void assertHour(String key) {
        assertEquals(3_600.0, (double) db.ttl(key), 600, key);
    }

    private static List<StreamEntry<String>> entries(int... ids) {
        return IntStream.of(ids)
                .mapToObj(id -> new StreamEntry<>(id + "-0", FIELDS))
                .toList();
    }

    /// Returns the last page of a scan, with the elements of all pages.
    private static ScanPage<String> lastPage(Function<String, ScanPage<String>> scan) {
        List<String> elements = new ArrayList<>();
        ScanPage<String> page = new ScanPage<>(ScanPage.START, List.of());
        do {
            page = scan.apply(page.cursor());
            elements.addAll(page.elements());
        } while (!page.isLast());
        return new ScanPage<>(page.cursor(), elements);
    }
}
