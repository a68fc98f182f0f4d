package io.murmur.it;

import static io.murmur.it.KeyMoveCluster.STABLE;
import static io.murmur.it.KeyMoveType.withKey;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.it.KeyMoveType.Read;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/// Keys that are written once, before the first move. No later change makes the mover read them again, so they depend
/// on its first pass alone. They also make that pass long enough for a fault.
record KeyMoveStock(KeyMoveCluster cluster) {

    private static final int STRINGS = 2_000;
    private static final int BATCH_KEYS = 100;
    private static final int BATCH_ELEMENTS = 1_000;
    private static final List<Integer> NUMBERS = KeyMoveType.filling(2_000);

    /// Lists are missing, because a retry would push twice.
    private static final List<KeyMoveType> TYPES = List.of(KeyMoveType.SET, KeyMoveType.HASH, KeyMoveType.SORTED_SET);

    private static final String EXPIRY = Long.toString(KeyMoveType.EXPIRY);

    void write() {
        forEachString(key -> List.of("SET", key, key, "PXAT", EXPIRY), _ -> "OK");
        for (KeyMoveType type : TYPES) {
            for (int first = 0; first < NUMBERS.size(); first += BATCH_ELEMENTS) {
                var _ = ask(type, type.fill(NUMBERS.subList(first, first + BATCH_ELEMENTS)));
            }
        }
    }

    void assertIntact() {
        forEachString(key -> List.of("GET", key), key -> key);
        forEachString(key -> List.of("PEXPIRETIME", key), _ -> EXPIRY);
        for (KeyMoveType type : TYPES) {
            for (Read read : type.reads(NUMBERS)) {
                assertTrue(read.accepts(ask(type, read.command())), "the stored " + type + " has changed");
            }
        }
    }

    private String ask(KeyMoveType type, String command) {
        return cluster.ask(STABLE, 0, List.of(withKey(command, "m:stored:" + type)))
                .getFirst();
    }

    private void forEachString(Function<String, List<String>> commandOf, UnaryOperator<String> replyOf) {
        for (int first = 0; first < STRINGS; first += BATCH_KEYS) {
            List<String> keys = IntStream.range(first, first + BATCH_KEYS)
                    .mapToObj(number -> "m:stored:" + number)
                    .toList();
            int database = KeyMoveWriters.DATABASES.get(first / BATCH_KEYS % KeyMoveWriters.DATABASES.size());
            assertEquals(
                    keys.stream().map(replyOf).toList(),
                    cluster.ask(STABLE, database, keys.stream().map(commandOf).toList()));
        }
    }
}
