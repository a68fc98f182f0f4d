package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.audit.AuditReport.Verdict;
import io.murmur.leaderless.operation.ReplicationLimits;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.purge.PurgeSettings;
import io.murmur.leaderless.repair.scrub.ScrubSettings;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.version.ActorId;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.storage.DataDirectories;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.Directories;
import io.murmur.storage.Opening;
import io.murmur.testing.Full;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests purging with real actors and data directories. A deleted key must leave no row on any disk, but it may be
/// purged only after all replicas have agreed.
@Execution(ExecutionMode.CONCURRENT)
final class PurgePathTest {

    private static final int KEYS = 40;
    private static final PurgeSettings PURGE =
            new PurgeSettings(200, 16, 64, 500, 3, 1_000, 86_400_000, Safeguards.ALL);

    @TempDir
    private Path folder;

    @AutoClose
    private ThreeNodes trio;

    private final Clients clients = new Clients();

    @BeforeEach
    void start() throws Exception {
        trio = new ThreeNodes(folder, ReplicationLimits.DEFAULT, ScrubSettings.DEFAULT, PURGE);
    }

    private static Key key(int number) {
        return Key.of("key" + number);
    }

    private void put(int node, Key key, @Nullable Value value) {
        clients.write(trio, node, key, Mutation.of(value, Lifetime.PLAIN));
    }

    private boolean isAlive(int node, Key key) {
        return assertInstanceOf(Outcome.Read.class, trio.ask(node, new ClientOperation.Get(key, 0)))
                .object()
                .isAlive();
    }

    private boolean isPurged(Key key) throws Exception {
        return trio.rowOf(0, key) == null && trio.rowOf(1, key) == null && trio.rowOf(2, key) == null;
    }

    private void awaitPurged() throws Exception {
        for (int number = 0; number < KEYS; number++) {
            Key key = key(number);
            await(key + " is forgotten", () -> isPurged(key));
        }
    }

    @Test
    void purgesDeletedKeysOnAllReplicas() throws Exception {
        for (int number = 0; number < KEYS; number++) {
            put(number % 3, key(number), Value.of("v"));
            put((number + 1) % 3, key(number), null);
        }
        put(0, Key.of("kept"), Value.of("v"));
        awaitPurged();
        assertFalse(isAlive(1, key(3)));
        put(2, key(3), Value.of("again"));
        assertTrue(isAlive(1, key(3)));
        assertEquals(Verdict.AGREED, trio.verify(0, true).verdict());
        trio.restart();
        assertTrue(isAlive(0, key(3)));
        assertFalse(isAlive(0, key(4)));
        assertEquals(Verdict.AGREED, trio.verify(1, true).verdict());
    }

    @Test
    @Full
    void countsEachExpiredKeyOnce() throws Exception {
        for (int number = 0; number < KEYS; number++) {
            put(number % 3, key(number), Value.of("v"));
            if (number % 2 == 0) {
                put(0, key(number), null);
            } else {
                clients.write(trio, 0, key(number), new Mutation.Set(Value.of("v"), System.currentTimeMillis() + 100));
            }
        }
        awaitPurged();
        await("they are counted", () -> trio.expiredKeys() >= KEYS / 2);
        assertEquals(KEYS / 2, trio.expiredKeys());
    }

    @Test
    void purgesNothingWhileReplicaIsUnresponsive() throws Exception {
        for (int number = 0; number < KEYS; number++) {
            put(0, key(number), Value.of("v"));
        }
        trio.mute(2);
        for (int number = 0; number < KEYS; number++) {
            ClientOperation delete = clients.named(0, key(number), new Mutation.Delete());
            assertInstanceOf(Outcome.Written.class, trio.ask(0, delete));
        }
        await(
                "some are given up",
                () -> trio.purges(0).deferredCount() + trio.purges(1).deferredCount() > 0);
        for (int number = 0; number < KEYS; number++) {
            assertNotNull(trio.rowOf(0, key(number)));
            assertNotNull(trio.rowOf(1, key(number)));
        }
        trio.reconnect();
        awaitPurged();
        assertEquals(Verdict.AGREED, trio.verify(0, true).verdict());
    }

    /// A client reads a value that only one node holds, and deletes it through another node. Then the first node
    /// loses its data directory. The delete now refers to an event that no replica has.
    @Test
    @Full
    void purgesDeletesThatReferToLostEvents() throws Exception {
        Key key = key(0);
        trio.mute(0);
        trio.askBriefly(0, clients.put(0, key, Mutation.of(Value.of("v"), Lifetime.PLAIN)));
        var seen = assertInstanceOf(Outcome.Read.class, trio.ask(0, new ClientOperation.Get(key, 1)));
        assertTrue(seen.object().isAlive());
        ClientOperation.Put delete = clients.put(1, key, new Mutation.Delete());
        var withContext = new ClientOperation.Put(
                key, delete.mutation(), seen.object().past(), delete.operation(), delete.tries(), 0);
        assertInstanceOf(Outcome.Written.class, trio.ask(1, withContext));
        trio.close();
        ActorId before = loseDataDirectory(folder.resolve("n0"));
        trio = new ThreeNodes(folder, ReplicationLimits.DEFAULT, ScrubSettings.DEFAULT, PURGE);
        assertNotEquals(before, trio.actorOf(0));
        await("it is forgotten", () -> isPurged(key));
        assertEquals(Verdict.AGREED, trio.verify(1, true).verdict());
    }

    /// Opens an empty database in place of the old one, as `--accept-loss` does with a new disk.
    private static ActorId loseDataDirectory(Path dataDirectory) throws Exception {
        DataDirectories dataDirectories = new DataDirectories();
        DataDirectory old = dataDirectories.opened(dataDirectory);
        ActorId before = old.identity().actor();
        old.close();
        Directories.delete(dataDirectory.resolve("db"));
        assertInstanceOf(Opening.Opened.class, dataDirectories.open(dataDirectory, true))
                .dataDirectory()
                .close();
        return before;
    }

    /// The node finds deletes from before its start in the index.
    @Test
    @Full
    void purgesDeletesFromBeforeStart() throws Exception {
        trio.close();
        trio = new ThreeNodes(folder.resolve("other"), ReplicationLimits.DEFAULT);
        for (int number = 0; number < KEYS; number++) {
            put(0, key(number), null);
        }
        trio.close();
        trio = new ThreeNodes(folder.resolve("other"), ReplicationLimits.DEFAULT, ScrubSettings.DEFAULT, PURGE);
        awaitPurged();
    }
}
