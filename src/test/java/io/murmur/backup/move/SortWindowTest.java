package io.murmur.backup.move;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.ring.Partitions;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SortWindowTest {

    private static final Partitions PARTITIONS = new Partitions(256);

    private final SortWindow window = new SortWindow(PARTITIONS);

    private static DumpedKey key(int number, int valueBytes) {
        return new DumpedKey(Key.of("key" + number), DumpedKey.NEVER, Value.ofOwned(new byte[valueBytes]));
    }

    @Test
    void passesEveryKeyOnceAndRarelyChangesThePartition() {
        List<DumpedKey> added =
                IntStream.range(0, 100_000).mapToObj(number -> key(number, 10)).toList();
        List<DumpedKey> taken = new ArrayList<>();
        for (DumpedKey key : added) {
            window.add(key);
            while (window.hasDueKey()) {
                taken.add(window.take());
            }
        }
        while (!window.isEmpty()) {
            taken.add(window.take());
        }
        assertEquals(added.size(), taken.size());
        assertEquals(Set.copyOf(added), Set.copyOf(taken));
        long changes = IntStream.range(1, taken.size())
                .filter(i -> PARTITIONS.of(taken.get(i).key())
                        != PARTITIONS.of(taken.get(i - 1).key()))
                .count();
        assertTrue(changes < added.size() / 64, changes + " changes");
    }

    @Test
    void releasesEveryThirdKeyWhileItFills() {
        for (int round = 0; round < 2; round++) {
            int taken = 0;
            for (int number = 0; number < 1_000; number++) {
                window.add(key(number, 10));
                for (; window.hasDueKey(); taken++) {
                    window.take();
                }
            }
            assertEquals(333, taken);
            while (!window.isEmpty()) {
                window.take();
            }
        }
    }

    @Test
    void doesNotKeepALargeValue() {
        window.add(key(0, 8 << 20));
        assertTrue(window.hasDueKey());
    }
}
