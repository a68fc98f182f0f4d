package io.murmur.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that small changes to a tall tree do not rewrite most inner pages, and that ranks stay exact.
final class CountCorrectionsTest {

    private static final Key KEY = Key.of("key");
    private static final int HAS_CORRECTIONS = 0x80;

    private final MemoryKeys keys = new MemoryKeys();
    private final List<Value> model = new ArrayList<>();

    private void change(Consumer<Elements> change) {
        Workspace open = keys.open();
        Elements elements = Elements.of(open, KEY, CollectionType.LIST);
        change.accept(elements);
        elements.save();
        keys.commit(open);
    }

    /// Inserts a random value at `rank`. The values are long, so that few elements give a tree of four levels.
    private void insert(Elements elements, int rank, Random random) {
        Value value = Value.of(random.nextInt() + "x".repeat(random.nextInt(100)));
        elements.insert(rank, value.bytes());
        model.add(rank, value);
    }

    private void fill(int count, Random random) {
        change(list -> IntStream.range(0, count).forEach(_ -> insert(list, random.nextInt(model.size() + 1), random)));
    }

    private void step(Elements elements, boolean grows, Random random) {
        int rank = random.nextInt(model.size() + 1);
        if (random.nextInt(10) < (grows ? 3 : 7)) {
            int to = Math.min(model.size(), rank + (random.nextInt(grows ? 2_000 : 30) == 0 ? 300 : 1));
            elements.remove(rank, to);
            model.subList(rank, to).clear();
        } else {
            insert(elements, rank, random);
        }
    }

    private void assertRanksAreExact(Key key) {
        Elements stored = Elements.of(keys.open(), key, CollectionType.LIST);
        assertEquals(model.size(), stored.size());
        List<Value> found = new ArrayList<>();
        stored.visit(0, stored.size(), false, (rank, one) -> {
            assertEquals(found.size(), rank);
            return found.add(Value.ofOwned(one.value()));
        });
        assertEquals(model, found);
    }

    /// Some commands save twice. Occasionally the leader does not yet know that it may write corrections.
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void keepsRanksExactWhileTheTreeGrowsAndShrinks(int seed) {
        Random random = new Random(seed);
        fill(8_000, random);
        for (int round = 0; round < 4_000; round++) {
            boolean grows = round < 2_000 || round > 3_500;
            keys.correctCounts(random.nextInt(20) > 0);
            change(elements -> {
                for (int steps = 1 + random.nextInt(3); steps > 0; steps--) {
                    step(elements, grows, random);
                    if (random.nextInt(5) == 0) {
                        elements.save();
                    }
                }
            });
            if (round % 100 == 0) {
                assertRanksAreExact(KEY);
                keys.run("DEL", "copy");
                keys.run("COPY", "key", "copy");
                assertRanksAreExact(Key.of("copy"));
                keys.rowsAfterExpiry();
            }
        }
        assertEquals(List.of(), keys.pagesLeftWithoutKeys());
    }

    private long rowsOfRandomAdditions(String key, int count) {
        long rows = 0;
        for (int i = 0; i < count; i++) {
            keys.run("SADD", key, "new " + i);
            rows += keys.last().changes().size();
        }
        return rows;
    }

    private void fillSet(String key) {
        keys.run(
                Stream.concat(Stream.of("SADD", key), IntStream.range(0, 50_000).mapToObj(i -> "member " + i))
                        .toArray(String[]::new));
    }

    @Test
    void writesFewInnerPages() {
        fillSet("key");
        keys.run("COPY", "key", "copy");

        long corrected = rowsOfRandomAdditions("key", 1_000);
        keys.correctCounts(false);
        long exact = rowsOfRandomAdditions("copy", 1_000);

        assertTrue(exact >= 4_000, "the root, two inner pages and a leaf: " + exact);
        assertTrue(corrected < 2_600, "mostly the root and a leaf: " + corrected);
    }

    @Test
    void writesNoCorrectionsWhileANodeCannotReadThem() {
        keys.correctCounts(false);
        fillSet("key");
        for (int i = 0; i < 100; i++) {
            keys.run("SADD", "key", "new " + i);
            keys.last()
                    .changes()
                    .forEach((key, item) -> assertTrue(key.equals(HiddenKeys.LAST_PAGE)
                            || (item.content().value().bytes()[0] & HAS_CORRECTIONS) == 0));
        }
    }
}
