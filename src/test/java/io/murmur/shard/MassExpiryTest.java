package io.murmur.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.machine.Key;
import io.murmur.resp.Request;
import io.murmur.testing.Full;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MassExpiryTest {
    private static final int GROUPS = 2;
    private static final int TRANSACTIONS_PER_GROUP = 15;
    private static final int KEYS_PER_TRANSACTION = 1_000;

    /// With only the periodic step of each second, the keys would outlast the test's timeout.
    @Full
    @Test
    void continuesStepByStepInAllGroups(@TempDir Path folder) {
        try (ThreeShards shards = new ThreeShards(folder)) {
            int transactions = GROUPS * TRANSACTIONS_PER_GROUP;
            for (int number = 0; number < transactions; number++) {
                Request[] writes = IntStream.range(number * KEYS_PER_TRANSACTION, (number + 1) * KEYS_PER_TRANSACTION)
                        .mapToObj(key -> Request.of("SET", "k" + key, "v", "EX", "3600"))
                        .toArray(Request[]::new);
                shards.ask(0, number % GROUPS, 1, true, List.of(), writes).join();
            }
            Set<Key> deleted = ConcurrentHashMap.newKeySet();
            shards.onChange = deleted::add;

            shards.setWallClocksAhead(3_600_000);

            shards.await(0, _ -> deleted.size() == transactions * KEYS_PER_TRANSACTION);
            assertEquals(List.of(), shards.failures);
        }
    }
}
