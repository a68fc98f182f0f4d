package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.antientropy.message.Flaw;
import io.murmur.leaderless.audit.AuditReport.Verdict;
import io.murmur.leaderless.operation.ReplicationLimits;
import io.murmur.leaderless.purge.PurgeSettings;
import io.murmur.leaderless.repair.scrub.ScrubSettings;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.testing.Full;
import io.murmur.testing.Tier;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests scrubbing with real actors and data directories. Rows that were changed on disk must be found without a
/// client request.
@Execution(ExecutionMode.CONCURRENT)
final class ScrubPathTest {

    private static final int KEYS = Tier.choose(20, 60);
    private static final Key VICTIM = Key.of("key7");

    @AutoClose
    private ThreeNodes trio;

    private final Clients clients = new Clients();

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        trio = new ThreeNodes(
                folder, ReplicationLimits.DEFAULT, new ScrubSettings(400, 64L << 20, 64 * 1024), PurgeSettings.DEFAULT);
        for (int number = 0; number < KEYS; number++) {
            clients.write(trio, number % 3, Key.of("key" + number), Mutation.set(Value.of("v")));
        }
    }

    /// Scrubbing corrects the Merkle tree to match the rows on disk. Anti-entropy exchanges then notice the missing
    /// row and fetch it. The correction of the tree is written to the journal.
    @Test
    @Full
    void restoresRowLostWithItsIndexRow() throws Exception {
        byte[] row = trio.rowOf(0, VICTIM);
        trio.loseRows(2, VICTIM);
        await("it comes back", () -> trio.rowOf(2, VICTIM) != null);
        assertArrayEquals(row, trio.rowOf(2, VICTIM));
        assertEquals(1, trio.scrub(2).flawCount(Flaw.Kind.INDEX_UNLIKE_TREE));
        trio.restart();
        assertEquals(Verdict.AGREED, trio.verify(0, true).verdict());
    }

    @Test
    void countsAndRestoresCorruptRow() throws Exception {
        byte[] row = trio.rowOf(0, VICTIM);
        trio.corrupt(1, VICTIM);
        await("it is restored", () -> trio.scrub(1).restoredCount() > 0);
        assertTrue(trio.scrub(1).flawCount(Flaw.Kind.OBJECT_UNREADABLE) > 0);
        assertEquals(0, trio.scrub(0).flawCount(Flaw.Kind.OBJECT_UNREADABLE));
        assertArrayEquals(row, trio.rowOf(1, VICTIM));
        assertEquals(0, trio.scrub(1).lostCount());
        trio.restart();
        assertEquals(Verdict.AGREED, trio.verify(0, true).verdict());
    }

    @Test
    @Full
    void restoresTheRowsOfABlockThatFailedACompaction() throws Exception {
        byte[] row = trio.rowOf(0, VICTIM);
        await("the node has all keys", () -> trio.verify(0, true).verdict() == Verdict.AGREED);
        trio.failCompaction(1);
        await("all keys of the only block are restored", () -> trio.scrub(1).restoredCount() >= KEYS);
        assertArrayEquals(row, trio.rowOf(1, VICTIM));
        assertEquals(0, trio.scrub(1).lostCount());
        clients.write(trio, 1, VICTIM, Mutation.set(Value.of("new")));
        await("the replicas agree", () -> trio.verify(0, true).verdict() == Verdict.AGREED);
    }

    @Test
    @Full
    void restoresMissingObject() throws Exception {
        byte[] row = trio.rowOf(0, VICTIM);
        trio.loseObject(1, VICTIM);
        await("it is restored", () -> trio.scrub(1).restoredCount() > 0);
        assertArrayEquals(row, trio.rowOf(1, VICTIM));
        assertEquals(Verdict.AGREED, trio.verify(0, true).verdict());
    }

    /// The object on disk is intact, but is not the one that the index row describes.
    @Test
    @Full
    void restoresObjectReplacedByOlderOne() throws Exception {
        trio.restoreOldObject(1, VICTIM, StoredObject.ABSENT);
        byte[] row = trio.rowOf(0, VICTIM);
        await("it is restored", () -> trio.scrub(1).restoredCount() > 0);
        assertArrayEquals(row, trio.rowOf(1, VICTIM));
    }

    @Test
    @Full
    void restoresMissingIndexRow() throws Exception {
        trio.loseIndexRow(1, VICTIM);
        await("it is there again", () -> trio.isIndexed(1, VICTIM));
        assertEquals(Verdict.AGREED, trio.verify(0, true).verdict());
    }

    @Test
    @Full
    void readsAllRowsRepeatedly() throws Exception {
        await("all rows are read twice", () -> trio.scrub(0).rows() >= 2L * KEYS);
        assertTrue(trio.scrub(0).bytes() > 0);
    }
}
