package io.murmur.engine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.Pages;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.testing.Tier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Compares a collection of named elements with a sorted map, while its tree grows to four levels and shrinks to one.
/// Lookups, scans, changes and saves are mixed within one command, because [Elements] remembers its last search and
/// modifies its own copies of pages in place.
final class PageSplicingTest {
    private static final Key KEY = Key.of("key");

    private final MemoryKeys keys = new MemoryKeys();
    private final List<Value> names = new ArrayList<>();
    private final Map<Value, Value> values = new TreeMap<>();

    /// Each array that was ever saved, with a copy of its content at that time.
    private final IdentityHashMap<byte[], byte[]> savedRows = new IdentityHashMap<>();

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Tier.choose(1, 3));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void matchesASortedMapAndNeverModifiesASavedRow(int seed) {
        Random random = new Random(seed);
        int levelsMax = 0;
        for (int round = 0; round < 1_500 || !names.isEmpty(); round++) {
            keys.correctCounts(random.nextInt(20) > 0);
            Workspace workspace = keys.open();
            Elements elements = Elements.of(workspace, KEY, CollectionType.SET);
            for (int steps = random.nextInt(30) == 0 ? 300 : 1 + random.nextInt(3); steps > 0; steps--) {
                step(elements, round < 1_500, random);
                if (steps == 1 || (steps < 5 && random.nextInt(3) == 0)) {
                    save(elements, workspace);
                }
            }
            keys.commit(workspace);
            if (round % 100 == 0 && !names.isEmpty()) {
                levelsMax = Math.max(levelsMax, Pages.levelsBelow(Objects.requireNonNull(workspace.find(KEY))));
                keys.rowsAfterExpiry();
                assertRange(Elements.of(keys.open(), KEY, CollectionType.SET), 0, names.size(), random.nextBoolean());
            }
        }
        assertTrue(levelsMax >= 3, levelsMax + " levels below the root");
        savedRows.forEach((row, copy) -> assertArrayEquals(copy, row));
        assertEquals(List.of(), keys.pagesLeftWithoutKeys());
    }

    private void save(Elements elements, Workspace workspace) {
        elements.save();
        workspace.changes().values().stream()
                .filter(Objects::nonNull)
                .forEach(
                        item -> savedRows.computeIfAbsent(item.content().value().bytes(), byte[]::clone));
    }

    private void step(Elements elements, boolean grows, Random random) {
        boolean removes = random.nextInt(10) < (grows ? 1 : 8);
        Value name = !names.isEmpty() && random.nextInt(10) < (removes ? 9 : 2)
                ? names.get(random.nextInt(names.size()))
                : Value.of(random.nextInt(100_000) + padding(random));
        int found = Collections.binarySearch(names, name);
        int rank = found < 0 ? -1 - found : found;
        if (random.nextBoolean()) {
            byte[] stored = elements.get(name.bytes());
            assertEquals(values.get(name), stored == null ? null : Value.ofOwned(stored));
            assertEquals(rank, elements.rankOf(name.bytes()));
        }
        if (random.nextInt(4) == 0) {
            int from = random.nextBoolean() ? Math.max(0, rank - 10) : random.nextInt(names.size() + 1);
            assertRange(elements, from, Math.min(names.size(), from + 20), random.nextBoolean());
        }
        if (!removes) {
            Value value = Value.of(random.nextInt(10) + padding(random));
            elements.put(name.bytes(), value.bytes());
            if (values.put(name, value) == null) {
                names.add(rank, name);
            }
        } else if (!grows && random.nextInt(100) == 0) {
            removeMany(elements, rank, random);
        } else {
            assertEquals(found >= 0, elements.remove(name.bytes()));
            if (values.remove(name) != null) {
                names.remove(rank);
            }
        }
        assertEquals(names.size(), elements.size());
    }

    /// Some lengths need a prefix of two bytes, and some elements are longer than a leaf.
    private static String padding(Random random) {
        int kind = random.nextInt(40);
        return "x".repeat(kind == 0 ? 1_100 : kind < 10 ? 120 + random.nextInt(12) : 10);
    }

    private void removeMany(Elements elements, int from, Random random) {
        List<Value> removed;
        if (random.nextInt(4) > 0) {
            int to = Math.min(names.size(), from + random.nextInt(300));
            elements.remove(from, to);
            removed = List.copyOf(names.subList(from, to));
        } else {
            int digit = '0' + random.nextInt(10);
            elements.removeMatching(from, element -> element.name()[1] == digit);
            removed = names.stream()
                    .skip(from)
                    .filter(name -> name.bytes()[1] == digit)
                    .toList();
        }
        removed.forEach(values::remove);
        names.retainAll(values.keySet());
    }

    private void assertRange(Elements elements, int from, int to, boolean isBackward) {
        List<Value> found = new ArrayList<>();
        elements.visit(from, to, isBackward, (rank, element) -> {
            Value name = Value.ofOwned(element.name());
            assertEquals(names.get((int) rank), name);
            assertEquals(values.get(name), Value.ofOwned(element.value()));
            return found.add(name);
        });
        assertEquals(names.subList(from, to), isBackward ? found.reversed() : found);
    }
}
