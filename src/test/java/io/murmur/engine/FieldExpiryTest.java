package io.murmur.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Notice;
import io.murmur.engine.keyspace.StoredKeys;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the expiry of hash fields in the engine alone, with a clock that the test sets.
final class FieldExpiryTest {

    private static final long START = 1_000_000;

    /// A number of fields so large that several commands do not remove all expired fields.
    private static final int MANY = 20_000;

    private final MemoryKeys keys = new MemoryKeys();

    FieldExpiryTest() {
        keys.setTime(START);
    }

    private Reply reply(String command) {
        return keys.run(command.split(" ", -1));
    }

    private String run(String command) {
        return shown(reply(command));
    }

    private static String shown(Reply reply) {
        return switch (reply) {
            case Reply.Failure(var code, var message) -> "-" + code + " " + message;
            case Reply.Simple(var text) -> text;
            case Reply.Bulk bulk -> Value.ofOwned(bulk.bytes()).toString();
            case Reply.Array(var all) -> shown(all).toString();
            case Reply.Map(var all) -> shown(all).toString();
            case Reply.Int(var number) -> Long.toString(number);
            default -> "nil";
        };
    }

    private static List<String> shown(List<Reply> replies) {
        return replies.stream().map(FieldExpiryTest::shown).toList();
    }

    private List<String> list(String command) {
        return shown(((Reply.Array) reply(command)).elements());
    }

    private String events() {
        return keys.last().notices().stream()
                .map(Notice.KeyEvent.class::cast)
                .filter(one -> one.kind() != Notice.NEW)
                .map(Notice.KeyEvent::event)
                .collect(Collectors.joining(" "));
    }

    private static String fields(int from, int to, String value) {
        return "FIELDS " + (to - from)
                + IntStream.range(from, to).mapToObj(i -> " f" + i + value).collect(Collectors.joining());
    }

    private byte[] row(String key) {
        BytesWriter out = new BytesWriter(0);
        Objects.requireNonNull(keys.open().find(Key.of(key))).writeTo(out);
        return out.toByteArray();
    }

    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "/redis/field-expiry.csv", delimiter = '|', quoteCharacter = '\'')
    void repliesMatchRedis8(String command, String reply, String events, String times) {
        run("SET s x");
        run("HSET h a 1 b 2");
        run("HPEXPIREAT h 4102444800001 FIELDS 1 a");
        assertEquals(reply, run(command));
        assertEquals(events, events());
        assertEquals(times, run("HPEXPIRETIME h FIELDS 3 a b z"));
    }

    @Test
    void removesExpiredFieldsAndDeletesKeyWithLastField() {
        run("HSET h a 1 b 2");
        run("HPEXPIRE h 1500 FIELDS 1 a");
        run("HEXPIRE h 3 FIELDS 1 b");
        keys.setTime(START + 1_499);
        assertEquals("[1, 2]", run("HTTL h FIELDS 2 a b"));
        assertEquals("[1, 1501]", run("HPTTL h FIELDS 2 a b"));
        assertEquals("-1", run("TTL h"));
        keys.setTime(START + 1_500);
        assertEquals("[b, 2]", run("HGETALL h"));
        assertEquals("hexpired", events());
        keys.setTime(START + 3_000);
        assertEquals("[]", run("KEYS *"));
        assertEquals("hexpired del", events());
        assertEquals("none", run("TYPE h"));
        assertEquals(Set.of(), keys.rowsAfterExpiry());
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 500})
    void keepsExpiryTimesWhenTheKeyIsCopiedMovedOrRestored(int count) {
        run("HSETEX h PX 10 " + fields(0, count, " v"));
        run("HSET h stays v");
        run("PEXPIRE h 20");
        run("COPY h copy");
        assertEquals("OK", shown(restore("restored", ((Reply.Bulk) reply("DUMP h")).bytes())));
        run("RENAME h renamed");
        run("COPY copy moved");
        run("MOVE moved 1");
        assertEquals("1", shown(keys.run(Request.of("MOVE", "moved", "0"), Client.forDatabase(1))));
        List<String> names = List.of("copy", "restored", "renamed", "moved");
        names.forEach(name -> assertEquals("[10, -1]", run("HPTTL " + name + " FIELDS 2 f1 stays"), name));
        keys.setTime(START + 10);
        names.forEach(name -> assertEquals("[stays]", run("HKEYS " + name), name));
        assertEquals("10", run("PTTL copy"));
        assertEquals(List.of(), keys.pagesLeftWithoutKeys());
    }

    private Reply restore(String key, byte[] payload) {
        return keys.run(MemoryKeys.restoring(key, payload), Client.forDatabase(0));
    }

    @Test
    void doesNotRestoreExpiredFields() {
        run("HSETEX h PX 10 FIELDS 1 a 1");
        run("HSETEX h PX 20 FIELDS 1 b 2");
        byte[] payload = ((Reply.Bulk) reply("DUMP h")).bytes();
        keys.setTime(START + 10);
        restore("other", payload);
        assertEquals("[b]", run("HKEYS other"));
        keys.setTime(START + 20);
        run("SET other text");
        assertEquals("OK", shown(restore("other", payload)));
        assertEquals("0", run("EXISTS other"));
    }

    @Test
    void hidesExpiredFieldsThatAreStillStored() {
        run("HSETEX h PX 10 " + fields(0, MANY, " 5"));
        run("HSET h x 1 y 2");
        run("RPUSH list h");
        keys.setTime(START + 10);
        assertEquals("2", run("HLEN h"));
        assertEquals("[x, 1, y, 2]", run("HGETALL h"));
        assertEquals("[0, [x, 1, y, 2]]", run("HSCAN h 0 COUNT 100000"));
        assertEquals("[0, [x, y]]", run("HSCAN h 0 NOVALUES COUNT 100000"));
        assertEquals(Set.of("x", "y"), Set.copyOf(list("HRANDFIELD h -50")));
        assertEquals("[nil, 1]", run("SORT list BY nosort GET *->f9999 GET *->x"));
        assertEquals("[-2]", run("HEXPIRE h 5 FIELDS 1 f9998"));
        assertEquals("0", run("HDEL h f9997"));
        assertEquals("1", run("HINCRBY h f9996 1"));
        assertEquals("1", run("HSETNX h f9995 1"));
        assertEquals("[-1, -1]", run("HTTL h FIELDS 2 f9996 f9995"));
        assertEquals("[x, y, f9996, f9995]", run("HKEYS h"));
        assertEquals("4", run("HDEL h x y f9996 f9995"));
        assertEquals("hexpired hdel del", events(), "some expired fields were left until now");
        assertEquals(Set.of(HiddenKeys.LAST_PAGE, Key.of("list")), keys.rowsAfterExpiry());
    }

    /// Cross-group transactions and backups have this read-only view of the rows.
    @Test
    void dumpsOnlyLiveFieldsFromReadOnlyView() {
        run("HSETEX h PX 10 " + fields(0, 500, " v"));
        run("HSETEX h PX 20 FIELDS 1 stays v");
        Workspace before = keys.open();
        StoredKeys readOnly = new StoredKeys() {
            @Override
            public @Nullable Item find(Key key) {
                return before.find(key);
            }

            @Override
            public boolean mayRemoveFields() {
                return false;
            }
        };
        Workspace later = new Workspace(readOnly, START + 10);
        Reply payload = new Engine(1).run(Request.of("DUMP", "h"), later, Client.forDatabase(0));
        assertEquals(Map.of(), later.changes());
        restore("other", ((Reply.Bulk) payload).bytes());
        assertEquals("[stays]", run("HKEYS other"));
        assertEquals("[20]", run("HPTTL other FIELDS 1 stays"));
    }

    @Test
    void freesTheSpaceOfExpiredFieldsInSmallSteps() {
        run("HSETEX h PX 10 " + fields(0, MANY, " v"));
        run("HSET h stays v");
        keys.setTime(START + 10);
        run("EXISTS h");
        assertTrue(keys.last().changedBytes() < 512 << 10, keys.last().changedBytes() + " bytes");
        assertTrue(keys.storedBytes() > 100_000);
        keys.rowsAfterExpiry();
        assertTrue(keys.storedBytes() < 500, keys.storedBytes() + " bytes");
        assertEquals("[stays]", run("HKEYS h"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HLEN h",
                "HTTL h FIELDS 1 f7",
                "HEXPIRE h 9 FIELDS 1 f7",
                "HSET h f7 w",
                "HRANDFIELD h",
                "HSCAN h 0"
            })
    void readsFewPagesOfALargeHash(String command) {
        run("HSETEX h PX 20 " + fields(0, MANY, " v"));
        run("HPEXPIRE h 10 FIELDS 1 f1");
        keys.setTime(START + 10);
        run(command);
        assertTrue(keys.readBytes() < keys.storedBytes() / 40, keys.readBytes() + " of " + keys.storedBytes());
    }

    /// Earlier releases read rows of kind 3, and refuse those of kind 4.
    @Test
    void doesNotWriteNewFormatUntilAllNodesCanReadIt() {
        run("HSETEX source EX 9 FIELDS 1 a 1");
        byte[] payload = ((Reply.Bulk) reply("DUMP source")).bytes();
        run("HSET h a 1");
        keys.expireFields(false);
        for (String command :
                List.of("HEXPIRE h 9 FIELDS 1 a", "HSETEX h EX 9 FIELDS 1 b 1", "HGETEX h EX 9 FIELDS 1 a")) {
            assertTrue(run(command).startsWith("-NOTSUPPORTED not all members"), command);
            assertEquals(Map.of(), keys.last().changes(), command);
        }
        assertTrue(shown(restore("h", payload)).startsWith("-NOTSUPPORTED not all members"));
        byte[] plain = row("h");
        assertEquals(
                "03680d00010601a98c6e5b61020131017fffffffffffffff",
                HexFormat.of().formatHex(plain));

        keys.expireFields(true);
        run("HEXPIRE h 9 FIELDS 1 a");
        assertEquals(
                "04682700020f0000000000000f656801a98c6e5b61000601a98c6e5b610b0000000000000f65680131017fffffffffffffff"
                        + "00000000000f656800000000000f6568",
                HexFormat.of().formatHex(row("h")));
        assertEquals(keys.open().find(Key.of("h")), Item.readFrom(new BytesReader(row("h"))));
        run("HPERSIST h FIELDS 1 a");
        assertEquals(Value.ofOwned(plain), Value.ofOwned(row("h")));
    }

    /// The model maps each field to its expiry time. With long values, a command does not remove all expired
    /// fields.
    @ParameterizedTest
    @ValueSource(ints = {1, 300, 40_000})
    void agreesWithAModel(int valueBytes) {
        Random random = new Random(valueBytes);
        Map<String, Long> model = new LinkedHashMap<>();
        long now = START;
        for (int step = 0; step < 600; step++) {
            long time = now + (random.nextInt(20) == 0 ? random.nextInt(60) : 0);
            now = time;
            keys.setTime(time);
            model.values().removeIf(end -> end <= time);
            change(model, random, time, " " + "v".repeat(valueBytes));
            assertEquals(Integer.toString(model.size()), run("HLEN h"), "step " + step);
            if (step % 10 == 0) {
                assertEquals(new ArrayList<>(model.keySet()), list("HKEYS h"), "step " + step);
                assertTrue(model.keySet().containsAll(list("HRANDFIELD h 3")), "step " + step);
            }
        }
        assertFalse(model.isEmpty());
        model.forEach((name, end) ->
                assertEquals("[" + (end == Item.NEVER ? -1 : end) + "]", run("HPEXPIRETIME h FIELDS 1 " + name)));
        assertEquals(List.of(), keys.pagesLeftWithoutKeys());
    }

    private void change(Map<String, Long> model, Random random, long now, String value) {
        int from = random.nextInt(200);
        int to = from + 1 + random.nextInt(20);
        long end = now + 1 + random.nextInt(100);
        List<String> names = IntStream.range(from, to).mapToObj(i -> "f" + i).toList();
        switch (random.nextInt(6)) {
            case 0 -> {
                run("HSETEX h " + fields(from, to, value));
                names.forEach(name -> model.put(name, Item.NEVER));
            }
            case 1 -> {
                run("HPEXPIREAT h " + end + " " + fields(from, to, ""));
                names.forEach(name -> model.replace(name, end));
            }
            case 2 -> {
                run("HPERSIST h " + fields(from, to, ""));
                names.forEach(name -> model.replace(name, Item.NEVER));
            }
            case 3 -> {
                run("HGETDEL h " + fields(from, to, ""));
                names.forEach(model::remove);
            }
            default -> {
                run("HSETEX h PXAT " + end + " " + fields(from, to, value));
                names.forEach(name -> model.put(name, end));
            }
        }
    }
}
