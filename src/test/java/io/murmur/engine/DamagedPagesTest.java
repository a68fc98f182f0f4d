package io.murmur.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.Content;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Pages;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests that a damaged page ends a command with an error, and never with an endless loop or a crash of the node.
final class DamagedPagesTest {
    private static final Key KEY = Key.of("key");

    private final MemoryKeys keys = new MemoryKeys();
    private final Engine engine = new Engine(1 << 20);

    /// The rows from the root down to the leaf of the first member.
    private List<Key> path = List.of();

    @BeforeEach
    void fill() {
        keys.run(Stream.concat(
                        Stream.of("ZADD", "key"),
                        IntStream.range(0, 500).boxed().flatMap(i -> Stream.of("" + i, "member" + i)))
                .toArray(String[]::new));
        // These members leave corrections in the root.
        IntStream.range(0, 3).forEach(i -> keys.run("ZADD", "key", "1", "late" + i));
        assertEquals(2, Pages.levelsBelow(itemOf(KEY)));
        Key inner = Pages.rowsBelow(itemOf(KEY)).getFirst();
        path = List.of(KEY, inner, Pages.rowsBelow(itemOf(inner)).getFirst());
    }

    private Item itemOf(Key row) {
        return Objects.requireNonNull(keys.open().find(row));
    }

    private byte[] bytesOf(Key row) {
        return itemOf(row).content().value().bytes().clone();
    }

    /// Runs a command while one row has other bytes, and discards its changes.
    private Reply run(Key row, byte[] damaged, String command) {
        Workspace workspace = keys.open();
        workspace.write(
                row,
                itemOf(row).content() instanceof Content.Head(var type, _)
                        ? new Item(new Content.Head(type, Value.ofOwned(damaged)), Item.NEVER)
                        : Item.text(damaged));
        try {
            return engine.run(Request.of(command.split(" ", -1)), workspace, Client.forDatabase(0));
        } catch (CommandDefect defect) {
            return defect.reply();
        } catch (Aborted aborted) {
            return aborted.reply();
        }
    }

    @Test
    void rejectsATruncatedPageEvenIfTheElementPrecedesTheDamage() {
        for (Key row : path) {
            byte[] bytes = bytesOf(row);
            for (int length = 0; length < bytes.length; length++) {
                assertInstanceOf(Reply.Failure.class, run(row, Arrays.copyOf(bytes, length), "ZRANK key member0"));
            }
        }
    }

    @Test
    void rejectsALeafThatCountsTooFewElements() {
        byte[] leaf = bytesOf(path.getLast());
        leaf[1]--;
        assertInstanceOf(Reply.Failure.class, run(path.getLast(), leaf, "ZRANK key member0"));
    }

    @Test
    void rejectsAPageThatIsItsOwnDescendant() {
        for (String command : List.of("ZRANK key member0", "ZRANGE key 0 -1", "ZPOPMIN key", "COPY key copy")) {
            assertInstanceOf(Reply.Failure.class, run(path.getLast(), bytesOf(path.get(1)), command));
        }
    }

    /// A changed name or score cannot be detected here; the checksums of the storage do that. The command must still
    /// end, and throw nothing that the leader does not catch.
    @Test
    void endsEveryCommandWhicheverByteIsDamaged() {
        Random random = new Random(1);
        List<String> commands = List.of(
                "ZRANK key member0",
                "ZADD key 0 new",
                "ZREM key member1",
                "ZPOPMIN key 30",
                "ZRANGE key 0 40",
                "ZREMRANGEBYRANK key 1 400");
        for (Key row : path) {
            int errors = 0;
            for (int round = 0; round < 600; round++) {
                byte[] bytes = bytesOf(row);
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
                errors += run(row, bytes, commands.get(round % commands.size())) instanceof Reply.Failure ? 1 : 0;
            }
            assertTrue(errors > 20, errors + " errors");
        }
    }
}
