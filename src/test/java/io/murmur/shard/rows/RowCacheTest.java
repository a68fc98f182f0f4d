package io.murmur.shard.rows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.rows.Row;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RowCacheTest {

    private record Name(int partition, Key key) {}

    /// Rings of different sizes are overwritten many times.
    @Test
    void showsTheCurrentRowOrNothing() {
        for (int seed = 0; seed < 20; seed++) {
            Random random = new Random(~seed);
            RowCache cache = new RowCache(4_096 + 1_001 * seed);
            Map<Name, Row> stored = new HashMap<>();
            int hits = 0;
            for (int step = 1; step <= 10_000; step++) {
                Name name = new Name(random.nextInt(2) * 32 * seed, Key.of("key" + random.nextInt(50)));
                if (!stored.containsKey(name) || random.nextInt(10) == 0) {
                    byte[] value = new byte[random.nextInt(random.nextInt(20) == 0 ? 3_000 : 100)];
                    random.nextBytes(value);
                    Row row = random.nextInt(5) == 0
                            ? null
                            : new Row(Item.text(value).withExpiry(step), step);
                    stored.compute(name, (_, _) -> row);
                    cache.replace(new GroupId(name.partition()), name.key(), row);
                }
                Row current = stored.get(name);
                Row found = cache.find(new GroupId(name.partition()), name.key());
                if (found != null) {
                    assertEquals(current, found, "seed " + seed);
                    hits++;
                } else if (current != null) {
                    cache.add(new GroupId(name.partition()), name.key(), current);
                }
            }
            assertTrue(hits > 2_000, "seed " + seed + ": " + hits);
        }
    }
}
