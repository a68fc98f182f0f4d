package io.murmur.engine.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.access.KnownCommands;
import io.murmur.engine.Engine;
import io.murmur.engine.SortedKeys;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Notice;
import io.murmur.engine.keyspace.WorkLimits;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.resp.CommandTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.script.ScriptCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LockCommandsTest implements CommandEnvironment {

    private final CommandTable table = KnownCommands.TABLE;
    private final TreeMap<Key, Item> rows = new TreeMap<>();
    private final List<String> events = new ArrayList<>();
    private Safeguards safeguards = Safeguards.ALL;
    private long millis = 5;
    private boolean hasLocks = true;

    @Override
    public boolean hasLocks() {
        return hasLocks;
    }

    @Override
    public boolean wantsEvents(char kind) {
        return kind != Notice.NEW;
    }

    private String run(String line) {
        return runWords(line.split(" ", -1));
    }

    private String runWords(String... words) {
        Engine engine = new Engine(1 << 20, (commands, own) -> {
            new ScriptCommands(table, WorkLimits.DEFAULT).addTo(commands, own);
            new LockCommands(table, safeguards).addTo(commands, own);
        });
        Workspace keys = new Workspace(new SortedKeys(rows), millis, this, () -> 0, 1 << 20);
        Reply reply = engine.run(Request.of(words), keys, Client.forDatabase(0));
        keys.changes().forEach((key, item) -> rows.compute(key, (_, _) -> item));
        keys.notices().forEach(notice -> events.add(((Notice.KeyEvent) notice).event()));
        return switch (reply) {
            case Reply.Int(var number) -> Long.toString(number);
            case Reply.Failure(var code, var sentence) -> code + " " + sentence;
            case Reply.Simple(var text) -> text;
            case Reply.Bulk bulk -> Value.ofOwned(bulk.bytes()).toString();
            default -> reply.equals(Replies.NULL) ? "nil" : reply.toString();
        };
    }

    private void assertStarts(String start, String reply) {
        assertTrue(reply.startsWith(start), reply);
    }

    @Test
    void givesALockToOneOwnerUntilItIsReleasedOrExpires() {
        assertEquals("5000", run("KV.LOCK door ann 100"));
        assertEquals("nil", run("KV.LOCK door bob 100"));
        assertEquals("5000:ann", run("GET door"));
        assertEquals("0", run("KV.UNLOCK door 4999"));
        assertEquals("1", run("KV.UNLOCK door 5000"));
        assertEquals("5001", run("KV.LOCK door bob 100"));
        millis += 100;
        assertEquals("0", run("KV.RENEW door 5001 100"));
        assertEquals("105000", run("KV.LOCK door bob 100"));
        assertEquals(List.of("set", "expire", "del", "set", "expire", "expired", "set", "expire"), events);
    }

    @Test
    void renewsForTheOwnerAndForTheToken() {
        run("KV.LOCK door a:n\nn 100");
        millis += 50;
        assertEquals("5000", run("KV.LOCK door a:n\nn 200"));
        assertEquals("200", run("PTTL door"));
        assertEquals("0", run("KV.RENEW door 5001 900"));
        assertEquals("1", run("KV.RENEW door 5000 300"));
        assertEquals("300", run("PTTL door"));
    }

    @Test
    void doesNotChangeValuesThatAreNotLocks() {
        run("SET door ann");
        assertEquals("nil", run("KV.LOCK door ann 100"));
        assertEquals("0", run("KV.UNLOCK door 1"));
        run("RPUSH list a");
        assertStarts("WRONGTYPE", run("KV.LOCK list ann 100"));
        assertFalse(rows.containsKey(HiddenKeys.LAST_TOKEN));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "KV.LOCK door ann 0",
                "KV.LOCK door ann soon",
                "KV.LOCK door ann 9223372036854775807",
                "KV.LOCK door  100",
                "KV.RENEW door 1 -1",
                "KV.UNLOCK door 0",
                "KV.FENCE 9007199254740992 SET k v",
                "KV.FENCE x SET k v",
                "KV.FENCE 1 SET k",
                "KV.FENCE 1 SET k v NEVER",
                "KV.FENCE 1 ECHO k",
                "KV.FENCE 1 NOTHING k",
                "KV.FENCE 1 KV.FENCE 1 SET k v"
            })
    void refusesBadArgumentsAndChangesNothing(String line) {
        assertStarts("ERR", run(line));
        assertEquals(Map.of(), rows);
    }

    private boolean growsWhenTheClockGoesBack() {
        long first = Long.parseLong(run("KV.LOCK door ann 100"));
        run("FLUSHALL");
        run("DEL door");
        millis = 1;
        return Long.parseLong(run("KV.LOCK door bob 100")) > first;
    }

    private boolean growsAfterDataLoss() {
        long first = Long.parseLong(run("KV.LOCK door ann 100"));
        rows.clear();
        millis++;
        return Long.parseLong(run("KV.LOCK door bob 100")) > first;
    }

    private boolean refusesAStaleWriter() {
        run("KV.FENCE 8 SET k new");
        run("KV.FENCE 7 SET k stale");
        return run("GET k").equals("new");
    }

    private void assertNeeds(Safeguard safeguard, BooleanSupplier holds) {
        assertTrue(holds.getAsBoolean());
        rows.clear();
        millis = 5;
        safeguards = Safeguards.without(safeguard);
        assertFalse(holds.getAsBoolean(), "without " + safeguard);
    }

    @Test
    void tokensIncreaseEvenIfClockGoesBack() {
        assertNeeds(Safeguard.TOKEN_EXCEEDS_LAST, this::growsWhenTheClockGoesBack);
    }

    @Test
    void tokensIncreaseAfterDataLoss() {
        assertNeeds(Safeguard.TOKEN_FOLLOWS_TIME, this::growsAfterDataLoss);
    }

    @Test
    void refusesLowerTokens() {
        assertNeeds(Safeguard.REFUSE_STALE_TOKEN, this::refusesAStaleWriter);
    }

    @Test
    void tokensFitInADoubleEvenIfClockIsFarAhead() {
        millis = Long.MAX_VALUE / 2;
        long token = Long.parseLong(run("KV.LOCK a ann 100"));
        assertTrue(token < 1L << 53);
        assertEquals(token + 1, Long.parseLong(run("KV.LOCK b ann 100")));
    }

    @Test
    void keepsAFenceWhenItsKeyIsGone() {
        for (String removal : List.of("DEL k", "PEXPIRE k 0", "RENAME k other")) {
            assertEquals("OK", run("KV.FENCE 8 SET k new"));
            run(removal);
            assertStarts("FENCED the key 'k' has seen the token 8", run("KV.FENCE 7 SET k stale"));
        }
        assertEquals("OK", run("KV.FENCE 7 SET other v"), "a fence belongs to a name");
        assertEquals("8", run("KV.UNFENCE k"));
        assertEquals("0", run("KV.UNFENCE k"));
        assertEquals("OK", run("KV.FENCE 7 SET k v"));
    }

    @Test
    void raisesTheFencesOfAllKeysOrOfNone() {
        assertEquals("nil", run("KV.FENCE 8 GET b"));
        assertStarts("FENCED the key 'b'", run("KV.FENCE 7 MSET a 1 b 1"));
        assertEquals("0", run("KV.UNFENCE a"));
        assertEquals("OK", run("KV.FENCE 9 MSET a 1 b 1"));
        assertEquals("OK", run("KV.FENCE 9 XGROUP CREATE c group 0 MKSTREAM"));
        assertEquals(
                List.of("9", "9", "9"),
                Stream.of("a", "b", "c").map(key -> run("KV.UNFENCE " + key)).toList());
    }

    @Test
    void fencesAScriptThatFailsAfterItHasWritten() {
        assertStarts("NOSCRIPT", run("KV.ONCE id KV.FENCE 8 EVALSHA " + "0".repeat(40) + " 1 k"));
        assertEquals(Map.of(), rows);
        assertStarts("ERR", runWords("KV.FENCE", "8", "EVAL", "redis.call('set', KEYS[1], 1) error('x')", "1", "k"));
        assertStarts("FENCED", run("KV.FENCE 7 DEL k"));
        assertTrue(runWords("EVAL", "return redis.call('kv.fence', 9, 'del', 'k')", "0")
                .contains("not allowed"));
    }

    @Test
    void executesAFencedCommandOnce() {
        assertEquals("1", run("KV.ONCE id KV.FENCE 7 INCR k"));
        assertEquals("2", run("KV.FENCE 8 INCR k"));
        assertEquals("1", run("KV.ONCE id KV.FENCE 7 INCR k"));
        assertEquals("2", run("GET k"));
    }

    @Test
    void rejectsLocksUntilAllNodesSupportThem() {
        hasLocks = false;
        assertStarts("NOTSUPPORTED not all members", run("KV.LOCK door ann 100"));
        assertStarts("NOTSUPPORTED not all members", run("KV.FENCE 1 SET k v"));
    }
}
