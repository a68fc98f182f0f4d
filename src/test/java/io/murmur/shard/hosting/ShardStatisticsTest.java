package io.murmur.shard.hosting;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.shard.ThreeShards;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the statistics that operators see, on three nodes with real rows.
final class ShardStatisticsTest {

    @AutoClose
    private final ThreeShards shards;

    ShardStatisticsTest(@TempDir Path folder) {
        shards = new ThreeShards(folder);
    }

    /// Sends commands until `isShown` is true. The commands go to all groups, because an unused group has no leader
    /// to fetch rows from.
    private void readUntil(BooleanSupplier isShown) {
        await("the statistics are as expected", () -> {
            for (int partition = 0; partition < ThreeShards.PARTITIONS; partition++) {
                shards.ask(0, partition, 1, "GET", "k").join();
            }
            return isShown.getAsBoolean();
        });
    }

    private long keysAt(int place) {
        return shards.statistics(place).keys().values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    @Test
    void countsKeysOfAllReplicas() {
        long before = System.currentTimeMillis();
        for (int i = 0; i < 10; i++) {
            shards.ask(0, i % 2, 1, "SET", "key" + i, "v").join();
        }
        for (int node = 0; node < 3; node++) {
            int place = node;
            readUntil(() -> keysAt(place) == 10);
            assertTrue(shards.statistics(place).newestMillis() >= before);
        }
        shards.ask(0, 0, 1, "DEL", "key0").join();
        readUntil(() -> keysAt(2) == 9);
        assertEquals(0, shards.statistics(1).fetching());
    }

    /// A node with a blank disk does not count as a replica until it has all rows.
    @Test
    void showsThatRowsAreFetched() throws IOException {
        shards.ask(0, 0, 1, "SET", "key", "v").join();
        shards.kill(2);
        shards.loseDisk(2);
        shards.isWhole = false;
        shards.start(2);
        readUntil(() -> shards.statistics(2).fetching() > 0 || keysAt(2) == 1);
        readUntil(() -> shards.statistics(2).fetching() == 0 && keysAt(2) == 1);
    }
}
