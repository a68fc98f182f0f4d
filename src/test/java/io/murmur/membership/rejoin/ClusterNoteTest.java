package io.murmur.membership.rejoin;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.plan.Orders;
import io.murmur.cluster.plan.Viewpoint;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests when the note beside a data directory exists.
final class ClusterNoteTest {

    private static final NodeId SELF = new NodeId(1);
    private static final ClusterTerms ALONE = new ClusterTerms(List.of("n1"), List.of(), 1, 4, "w=1");
    private static final ClusterTerms BOTH = new ClusterTerms(List.of("n1", "n2"), List.of(), 1, 4, "w=1");
    private static final FormedCluster FIRST =
            FormedCluster.firstEpoch(new ClusterId(1, 1), ALONE, List.of(new FormedCluster.Member("n1", SELF)));
    private static final FormedCluster GROWN = Orders.admit(
            FIRST,
            new Viewpoint(_ -> true, _ -> false, Map.of("n1", "one:1"), 0),
            new Orders.Applicant("n2", new NodeId(2), "two:1", true, false));

    @TempDir
    private Path folder;

    private ClusterNote read(ClusterTerms configured) {
        return new ClusterNote(folder.resolve("data"), "n1", configured);
    }

    @Test
    void namesTheMembersAndItselfOnceTheClusterHasGrown() {
        read(ALONE).update(SELF, FIRST);
        assertNull(read(ALONE).reasonToWait());
        read(ALONE).update(SELF, GROWN);
        String reason = String.valueOf(read(ALONE).reasonToWait());
        assertTrue(reason.contains("\"n2=two:1\""), reason);
        assertTrue(reason.contains("delete " + folder.resolve("data.cluster/formation")), reason);
    }

    @Test
    void endsWhenTheNodeIsAloneHasLeftOrNamesOthers() {
        List<Runnable> changes = List.of(
                () -> read(ALONE).update(SELF, FIRST),
                () -> read(ALONE).update(new NodeId(9), GROWN),
                () -> read(BOTH).update(SELF, GROWN));
        for (Runnable change : changes) {
            read(ALONE).update(SELF, GROWN);
            assertTrue(read(ALONE).exists());
            change.run();
            assertFalse(read(ALONE).exists());
        }
    }

    @Test
    void doesNotConcernOtherDirectoriesOrNames() {
        read(ALONE).update(SELF, GROWN);
        assertFalse(new ClusterNote(folder.resolve("other"), "n1", ALONE).exists());
        assertFalse(new ClusterNote(folder.resolve("data"), "other", ALONE).exists());
    }

    @Test
    void nodeRunsWithoutANoteThatItCannotWriteOrRead() throws IOException {
        Path obstacle = Files.createFile(folder.resolve("data.cluster"));
        read(ALONE).update(SELF, GROWN);
        assertFalse(read(ALONE).exists());
        Files.delete(obstacle);
        Files.writeString(Files.createDirectory(obstacle).resolve("formation"), "damaged");
        assertFalse(read(ALONE).exists());
    }
}
