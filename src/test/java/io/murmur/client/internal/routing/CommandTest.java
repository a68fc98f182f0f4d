package io.murmur.client.internal.routing;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Key;
import io.murmur.resp.CommandError;
import io.murmur.resp.CommandFacts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Tests that the client finds the same keys and slots in a command as the server does.
final class CommandTest {

    private static final List<String> ARGUMENTS =
            List.of("0", "1", "2", "3", "a", "b", "c", "STREAMS", "group", "STORE", "storedist", "BY", "GET");

    private final RandomGenerator random = new SplittableRandom(1);

    private static List<CommandFacts> rows() throws IOException {
        try (InputStream in = Objects.requireNonNull(CommandFacts.class.getResourceAsStream("commands.txt"))) {
            return io.murmur.resp.CommandTable.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                    .all();
        }
    }

    @Test
    void slotsMatchTheServer() {
        for (int i = 0; i < 20_000; i++) {
            byte[] key = new byte[random.nextInt(12)];
            for (int at = 0; at < key.length; at++) {
                key[at] = (byte) (random.nextInt(3) == 0 ? "{}".charAt(random.nextInt(2)) : random.nextInt(256));
            }
            assertEquals(Key.inDatabase(0, key).slot(), Slots.of(key), () -> Arrays.toString(key));
        }
    }

    @Test
    void namesAndReadOnlyFlagsMatchCommandTable() throws IOException {
        for (CommandFacts row : rows()) {
            Command command = Command.of((Object[]) row.name().split(" ", -1));
            assertEquals(row.name(), command.name());
            if (row.flags().contains("readonly") || row.flags().contains("write")) {
                assertEquals(row.flags().contains("readonly"), command.effect() == Command.Effect.READS, row.name());
            }
        }
    }

    /// Shard channels are in the argument positions of keys, but the client does not need to route by them.
    @Test
    void keysMatchTheServer() throws IOException {
        for (CommandFacts row : rows()) {
            if (row.keys().hasKeys() && !row.group().equals("pubsub")) {
                assertTrue(
                        IntStream.range(0, 500).filter(_ -> comparesKeys(row)).count() > 0, row.name());
            }
        }
    }

    /// Returns false if the server finds the random arguments malformed. The client must not fail on them either.
    private boolean comparesKeys(CommandFacts row) {
        List<String> words = new ArrayList<>(List.of(row.name().split(" ", -1)));
        random.ints(random.nextInt(10), 0, ARGUMENTS.size())
                .mapToObj(ARGUMENTS::get)
                .forEach(words::add);
        List<String> found = Command.of(words.toArray()).keys().stream()
                .map(key -> new String(key, StandardCharsets.UTF_8))
                .toList();
        if (!row.acceptsArgumentCount(words.size())) {
            return false;
        }
        try {
            List<Integer> positions = row.keys().positionsIn(io.murmur.resp.Request.of(words.toArray(String[]::new)));
            assertEquals(positions.stream().map(words::get).toList(), found, words::toString);
            return true;
        } catch (CommandError _) {
            return false;
        }
    }

    @Test
    void fencedReadIsAWriteOnTheKeysOfItsCommand() {
        Command fenced = Command.of("GET", "key").fenced(7);

        assertEquals(Command.Effect.WRITES, fenced.effect());
        assertArrayEquals(Command.bytes("key"), fenced.keys().getFirst());
    }
}
