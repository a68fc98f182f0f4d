package io.murmur.membership.rejoin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.actor.membership.BootstrapFile;
import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.durable.BootstrapRecord;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.machine.NodeId;
import io.murmur.storage.DamagedTables;
import io.murmur.storage.DataDirectories;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.Directories;
import io.murmur.storage.DurableFile;
import io.murmur.storage.Opening;
import io.murmur.storage.rocks.Family;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests when the node n3 sets its data aside, and when it may join again.
final class OldDataTest {

    private record Started(NodeId node, OldData oldData) {}

    private final SplittableRandom random = new SplittableRandom(1);

    @TempDir
    private Path folder;

    private Started start() throws IOException {
        OldData.setAsideIfLost(folder, "n3");
        Opening opening = DataDirectory.open(folder, DataDirectories.SMALL, false, random, failure -> {
            throw new AssertionError(failure);
        });
        try (DataDirectory data =
                assertInstanceOf(Opening.Opened.class, opening).dataDirectory()) {
            return new Started(data.identity().node(), OldData.open(data, "n3"));
        }
    }

    private BootstrapFile file() {
        return new BootstrapFile(new DurableFile(folder.resolve(BootstrapFile.NAME)));
    }

    private void store(String name, NodeId node, FormedCluster formed) throws IOException {
        file().write(new BootstrapRecord(name, node, new BootstrapPhase.Member(formed)));
    }

    private Started loseAndStart(Started running) throws IOException {
        store("n3", running.node(), Epochs.declaringLost(running.node()));
        return start();
    }

    @Test
    void lostNodeStartsBlankAndFormsNoSecondCluster() throws IOException {
        Started old = start();
        Started blank = loseAndStart(old);
        assertNotEquals(old.node(), blank.node());
        FormedCluster lastEpoch = Epochs.declaringLost(old.node());
        assertEquals(lastEpoch, blank.oldData().lastEpoch());
        assertEquals(Set.of(old.node()), blank.oldData().lostNodes());
        assertEquals(
                new BootstrapRecord("n3", blank.node(), new BootstrapPhase.Barred(lastEpoch.cluster(), old.node())),
                file().read("n3", blank.node()));
        assertEquals(blank.node(), start().node());
    }

    @Test
    void damagedDatabaseIsGivenUpOnlyIfOtherDisksHaveItsWrites() throws IOException {
        NodeId node = start().node();
        DamagedTables.failCompaction(folder, Family.META, 0);
        assertFalse(OldData.giveUpIfDamaged(folder, "n3", DataDirectories.SMALL), "not a member");
        for (FormedCluster formed : List.of(
                Epochs.formedWith(node, 2, "default{write-quorum=2}"),
                Epochs.formedWith(node, 3, "default{write-quorum=1}"),
                Epochs.formedWith(node, 3, "default{write-quorum=2,durability=os}"),
                Epochs.declaringLost(node))) {
            store("n3", node, formed);
            assertFalse(OldData.giveUpIfDamaged(folder, "n3", DataDirectories.SMALL), formed::toString);
        }
        store("n3", node, Epochs.formedWith(node, 3, "default{write-quorum=2} cache{write-quorum=1,expendable=on}"));
        assertTrue(OldData.giveUpIfDamaged(folder, "n3", DataDirectories.SMALL));
    }

    @Test
    void keepsDataUnlessItsOwnEpochDeclaresItLost() throws IOException {
        NodeId node = start().node();
        NodeId other = new NodeId(9);
        store("n3", node, Epochs.formedWith(node));
        assertEquals(node, start().node(), "a member");
        store("n3", node, Epochs.formedWith(other));
        assertEquals(node, start().node(), "a node that has left");
        store("n3", other, Epochs.declaringLost(other));
        assertEquals(node, start().node(), "the record of another data directory");
        store("n4", node, Epochs.declaringLost(node));
        assertEquals(node, start().node(), "the data directory of another node");
        assertEquals(List.of(), start().oldData().directories());
    }

    /// `src/docs/operate/self-repair.md` says that no node serves from old data.
    @Test
    void oldDataIsStillLostAsADataDirectory() throws IOException {
        NodeId lost = start().node();
        store("n3", lost, Epochs.declaringLost(lost));
        assertNotEquals(lost, start().node());
        folder = folder.resolve("set-aside-1");
        assertNotEquals(lost, start().node());
        assertTrue(Files.exists(folder.resolve("set-aside-1").resolve(BootstrapFile.NAME)));
    }

    @Test
    void joinsOnlyWithRoomForAsMuchDataAsBefore() throws IOException {
        OldData oldData = loseAndStart(start()).oldData();
        long bytes = oldData.directories().getFirst().bytes();
        assertNull(oldData.obstacleToJoining(bytes));
        assertTrue(String.valueOf(oldData.obstacleToJoining(bytes - 1)).contains("no room"));
        Directories.delete(folder.resolve("set-aside-1"));
        assertNull(oldData.obstacleToJoining(0));
    }

    @Test
    void stopsJoiningAfterThreeLossesUntilOldDataIsDeleted() throws IOException {
        Started running = start();
        for (int losses = 0; losses < OldData.DIRECTORIES_MAX; losses++) {
            assertNull(running.oldData().obstacleToJoining(Long.MAX_VALUE));
            running = loseAndStart(running);
        }
        Path oldest = folder.resolve("set-aside-1");
        assertTrue(String.valueOf(running.oldData().obstacleToJoining(Long.MAX_VALUE))
                .contains("delete " + oldest));
        Directories.delete(oldest);
        assertNull(running.oldData().obstacleToJoining(Long.MAX_VALUE));
    }

    @Test
    void damagedOldDataDoesNotStopTheNode() throws IOException {
        NodeId node = loseAndStart(start()).node();
        Files.writeString(folder.resolve("set-aside-1").resolve(BootstrapFile.NAME), "damaged");
        assertEquals(node, start().node());
    }
}
