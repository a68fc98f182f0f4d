package io.murmur.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.Varints;
import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Content;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares [Item#size] with the sum of the elements of a key.
final class ItemSizeTest {
    private static final Key KEY = Key.of("k");

    private final MemoryKeys keys = new MemoryKeys();

    private Item item() {
        return Objects.requireNonNull(keys.open().find(KEY));
    }

    private long recount() {
        CollectionType type = ((Content.Head) item().content()).type();
        Elements elements = Elements.of(keys.open(), KEY, type);
        return KEY.length()
                + elements.slice(0, elements.size()).stream()
                        .mapToLong(element -> encodedLength(element.name()) + encodedLength(element.value()))
                        .sum();
    }

    private static long encodedLength(byte[] bytes) {
        return Varints.sizeOf(bytes.length) + (long) bytes.length;
    }

    private void run(String line) {
        assertFalse(keys.run(line.split(" ", -1)) instanceof Reply.Failure, line);
    }

    private void push(int count, int bytes) {
        IntStream.range(0, count).forEach(_ -> run("RPUSH k " + "x".repeat(bytes)));
    }

    @Test
    void countsTheNameAndTheValueOfAString() {
        Item item = Item.text(new byte[100]);
        assertEquals(104, item.size(Key.of("name")));
        assertEquals(
                104, item.withExpiry(7).size(Key.inDatabase(3, Value.of("name").bytes())));
    }

    /// In each command, `#` is a random number, and `$` a value of random length.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "RPUSH k $ $ $,LPUSH k $ $,LPOP k 3,LTRIM k 0 1500,LSET k 0 $,LREM k 1 xxxxx,RPUSH k $ $ $",
                "HSET k # $ # $,HDEL k #,HEXPIRE k 900 FIELDS 1 #,HPERSIST k FIELDS 1 #,EXPIRE k 900",
                "ZADD k # m# # m# # $,ZREM k m#,ZPOPMIN k 2,ZREMRANGEBYRANK k 600 700,ZADD k # n# # o# # p#",
                "XADD k * f $,XADD k * f $,XADD k * f $,XADD k MAXLEN 200 * f $",
                "SETRANGE k #00 $,APPEND k $"
            })
    void followsRandomCommandsExactlyUnderALimit(String commands) {
        keys.storeSizes(true);
        Random random = new Random(1);
        List<String> templates = List.of(commands.split(",", -1));
        int checks = 0;
        for (int step = 0; step < 2_000; step++) {
            StringBuilder line = new StringBuilder();
            for (char letter : templates
                    .get(step < 20 ? 0 : random.nextInt(templates.size()))
                    .toCharArray()) {
                line.append(
                        switch (letter) {
                            case '#' -> "" + (1 + random.nextInt(1_000));
                            case '$' -> "x".repeat(1 + random.nextInt(random.nextInt(20) == 0 ? 2_000 : 40));
                            default -> "" + letter;
                        });
            }
            run(line.toString());
            if (step % 20 == 0 && item().content().hasPages()) {
                assertEquals(recount(), item().size(KEY), "step " + step);
                checks++;
            }
        }
        assertTrue(checks > 50, checks + " checks");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void doesNotDriftInAQueueThatIsTrimmedInLargeRanges(boolean isLimited) {
        keys.storeSizes(isLimited);
        for (int round = 0; round < 30; round++) {
            push(400, round < 10 ? 1_000 : 200);
            run("LTRIM k -1000 -1");
        }
        assertEquals((double) recount(), (double) item().size(KEY), recount() / 50.0);
    }

    @Test
    void noticesThatALargeRangeHeldMostBytes() {
        keys.storeSizes(true);
        push(200, 10_000);
        push(5_000, 10);
        run("LTRIM k 200 -1");
        assertEquals((double) recount(), (double) item().size(KEY), recount() / 50.0);
    }

    @Test
    void readsNoFreedLeavesWithoutALimit() {
        keys.storeSizes(false);
        push(100, 10_000);
        run("LTRIM k 50 -1");
        assertTrue(keys.readBytes() < 10_000, keys.readBytes() + " bytes");
        assertEquals(recount(), item().size(KEY));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void measuresTheHeadOfAnEarlierRelease(boolean byWriting) {
        push(3_000, 300);
        measure();
        assertTrue(item().needsMeasuring(), "old nodes cannot read a size");
        keys.storeSizes(false);
        if (byWriting) {
            push(1, 300);
        } else {
            measure();
            assertEquals(List.of(), keys.last().notices());
        }
        assertEquals((double) recount(), (double) item().size(KEY), 100);
    }

    private void measure() {
        Workspace workspace = keys.open();
        Elements.measure(workspace, KEY);
        keys.commit(workspace);
    }

    @Test
    void keepsTheSizeInCopiesAndOnDisk() {
        keys.storeSizes(false);
        push(100, 300);
        long size = item().size(KEY);
        List.of("EXPIRE k 900", "COPY k copy", "RENAME copy k").forEach(this::run);
        assertEquals(size, item().size(KEY));
        BytesWriter out = new BytesWriter(0);
        item().writeTo(out);
        assertEquals(item(), Item.readFrom(new BytesReader(out.toByteArray())));
    }
}
