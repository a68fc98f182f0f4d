package io.murmur.membership.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.actor.membership.BootstrapFile;
import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.durable.BootstrapRecord;
import io.murmur.cluster.bootstrap.recovery.Recovery;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.machine.NodeId;
import io.murmur.storage.DataDirectories;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.Identity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests when the empty node n3 takes the id of a data directory that a recovery has given up.
final class NodeReplacementTest {

    private static final ClusterId CLUSTER = new ClusterId(1, 2);
    private static final NodeId VACANT = new NodeId(3);
    private static final Recovery RECOVERY =
            new Recovery(CLUSTER, 1, 7, new TreeMap<>(Map.of(new NodeId(1), 11L)), new TreeMap<>());

    private final DataDirectories dataDirectories = new DataDirectories();
    private final AtomicInteger restarts = new AtomicInteger();

    @TempDir
    private Path folder;

    /// Starts barred, like a node that has set data aside, and receives the recovery. Returns the resulting id.
    private NodeId startAndReceiveRecovery(Set<NodeId> removedNodes) throws IOException {
        try (DataDirectory data = dataDirectories.opened(folder)) {
            Identity identity = data.identity();
            new BootstrapFile(data.file(BootstrapFile.NAME))
                    .write(new BootstrapRecord("n3", identity.node(), new BootstrapPhase.Barred(CLUSTER, VACANT)));
            Peer self = new Peer(identity.node(), identity.incarnation(), 1);
            new NodeReplacement(data, "n3", self, removedNodes, restarts::incrementAndGet).replaceIfPermitted(RECOVERY);
            return data.identity().node();
        }
    }

    @Test
    void takesVacantIdOnlyOnce() throws IOException {
        assertEquals(VACANT, startAndReceiveRecovery(Set.of()));
        assertEquals(VACANT, startAndReceiveRecovery(Set.of()));
        assertEquals(1, restarts.get());
    }

    @Test
    void neverTakesIdThatAnEpochHasDeclaredLost() throws IOException {
        startAndReceiveRecovery(Set.of(VACANT));
        assertEquals(0, restarts.get());
    }
}
