package io.murmur.server.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.actor.coordinator.ClientOperations;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.server.redis.fixture.MemoryOperations;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.ServerFixture;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/// Tests from how many of three replicas a backup or a move reads the leaderless keys of a page.
final class BackupPageTest {

    private static final Key AGREED = Key.of("{t}agreed");
    private static final Key DISPUTED = Key.of("{t}disputed");

    // A single replica fails to read the first of these keys, and does not find the second.
    private static final Key FAILING = Key.of("{t}failing");
    private static final Key MISSING = Key.of("{t}missing");

    private final MemoryOperations memory = ServerFixture.memory();
    private final Map<Key, List<Integer>> quorums = new ConcurrentHashMap<>();

    private final ClientOperations replicas = (operation, timeoutMillis, receiver) -> memory.submit(
            operation, timeoutMillis, (outcome, trace) -> receiver.onOutcome(vary(operation, outcome), trace));

    private Outcome vary(ClientOperation operation, Outcome outcome) {
        if (outcome instanceof Outcome.Listed(var keys, var nextHash, var isLast, _)) {
            return new Outcome.Listed(keys, nextHash, isLast, List.of(AGREED, FAILING, MISSING));
        } else if (operation instanceof ClientOperation.Query query) {
            quorums.computeIfAbsent(query.key(), _ -> new CopyOnWriteArrayList<>())
                    .add(query.readQuorum());
            if (query.readQuorum() == 1 && query.key().equals(FAILING)) {
                return new Outcome.Failed(Failure.TRY_AGAIN);
            } else if (query.readQuorum() == 1 && query.key().equals(MISSING)) {
                return new Outcome.Read(StoredObject.ABSENT);
            }
        }
        return outcome;
    }

    @Test
    void trustsOneReplicaOnlyWithAKeyOnWhichAllAgree() throws IOException {
        List<Key> keys = List.of(AGREED, DISPUTED, FAILING, MISSING);
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), replicas, 3);
                RawClient client = fixture.connect()) {
            fixture.leaderlessCommands(true);
            for (Key key : keys) {
                assertEquals("OK", client.ask("SET", key.toString(), "value"));
            }
            quorums.clear();

            String partition = Integer.toString(ServerFixture.PARTITIONS.of(AGREED));
            String page = client.ask("KV.BACKUP", "KEYS", "default", partition, "0", "0", "64");

            keys.forEach(key -> assertTrue(page.contains(key.toString()), page));
            assertEquals(
                    Map.of(AGREED, List.of(1), DISPUTED, List.of(3), FAILING, List.of(1, 3), MISSING, List.of(1, 3)),
                    quorums);
        }
    }
}
