package io.murmur.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that a data directory discards its leaderless data for a rebuilt region, and nothing else.
final class StoreRenewalTest {

    private static final long REBUILD = 7;

    private final SplittableRandom random = new SplittableRandom(1);

    @TempDir
    private Path folder;

    private DataDirectory open(boolean acceptLoss) throws IOException {
        Opening opening = DataDirectory.open(folder, DataDirectories.SMALL, acceptLoss, random, failure -> {
            throw new AssertionError(failure);
        });
        return assertInstanceOf(Opening.Opened.class, opening).dataDirectory();
    }

    /// Writes an event, orders the discard, and returns the identity before it.
    private Identity orderDiscard(long rebuild, boolean countsAsLoss) throws IOException {
        try (DataDirectory data = open(false)) {
            var metadata = new SnapshotStore.Metadata(1, 0);
            new SnapshotStore(data)
                    .save("lane", new SnapshotStore.StoredSnapshot(metadata, new byte[] {1}))
                    .join();
            assertTrue(data.syncedChain() > 0);
            Files.writeString(folder.resolve("links"), "old");
            Files.writeString(folder.resolve("users"), "kept");
            data.discardLeaderlessData(rebuild, countsAsLoss);
            assertNotEquals(rebuild, data.followedRebuild());
            return data.identity();
        }
    }

    private void assertRenewed(Identity old, long rebuild) throws IOException {
        try (DataDirectory data = open(false)) {
            assertEquals(0, data.openedChain());
            assertEquals(rebuild, data.followedRebuild());
            assertEquals(old.node(), data.identity().node());
            assertNotEquals(old.incarnation(), data.identity().incarnation());
            assertEquals(old.incarnation(), data.consensusIncarnation());
            assertFalse(data.isRebuilding());
            assertFalse(Files.exists(folder.resolve("links")));
            assertTrue(Files.exists(folder.resolve("users")));
        }
    }

    @Test
    void consensusKeepsItsIncarnationThroughSeveralRebuilds() throws IOException {
        Identity first = orderDiscard(REBUILD, false);
        assertRenewed(first, REBUILD);
        orderDiscard(REBUILD + 1, false);
        assertRenewed(first, REBUILD + 1);
    }

    @Test
    void nextStartFinishesAfterACrash() throws IOException {
        Identity old = orderDiscard(REBUILD, false);
        byte[] pending = Files.readAllBytes(folder.resolve(StoreRenewal.FILE));
        Files.delete(folder.resolve("db/CURRENT"));
        assertRenewed(old, REBUILD);

        // The process has died before the last step.
        Files.write(folder.resolve(StoreRenewal.FILE), pending);
        assertRenewed(old, REBUILD);
    }

    @Test
    void lateNodeCountsAsOneThatHasLostData() throws IOException {
        orderDiscard(REBUILD, true);
        try (DataDirectory data = open(false)) {
            assertTrue(data.isRebuilding());
            assertEquals(data.identity().incarnation(), data.consensusIncarnation());
        }
    }

    @Test
    void laterLossAlsoConcernsConsensus() throws IOException {
        Identity old = orderDiscard(REBUILD, false);
        assertRenewed(old, REBUILD);
        Directories.delete(folder.resolve("db"));
        try (DataDirectory data = open(true)) {
            assertEquals(data.identity().incarnation(), data.consensusIncarnation());
            assertEquals(REBUILD, data.followedRebuild());
        }
    }

    @Test
    void readsTheFormatOfItsFirstRelease() throws IOException {
        new DurableFile(folder.resolve(StoreRenewal.FILE))
                .write(HexFormat.of()
                        .parseHex("01" + "0000000000000007" + "0000000000000008" + "0000000000000009" + "01"));
        assertEquals(new StoreRenewal(7, 8, 9, true), StoreRenewal.readFrom(folder));
    }
}
