package io.murmur.it;

import static io.murmur.it.KeyMoveCluster.MOVE;
import static io.murmur.it.KeyMoveCluster.SWITCHED;
import static io.murmur.testing.Await.await;

import io.murmur.it.KeyMoveCluster.Command;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Moves a namespace with every data type through all protocols on real processes, while clients write and the mover
/// or a node is killed. [KeyMoveFaultIT] has the other faults.
@Full
final class KeyMoveIT {

    private static final String COPIED = "Copied ";

    /// Bitmaps and `APPEND` need this setting in a leaderless namespace.
    private static final String CONDITIONS = " conditions=best-effort";

    @AutoClose
    private KeyMoveCluster cluster;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        cluster = new KeyMoveCluster(
                folder, "murmur.namespaces.m { protocol = active, conditions = best-effort }\n", List.of());
        cluster.processes().startAll();
    }

    /// Seven moves with restarts exceed the default limit beside another drill. Each wait has a limit of its own.
    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void keepsEveryAcknowledgedWrite() throws Exception {
        var stock = new KeyMoveStock(cluster);
        stock.write();
        try (var writers = new KeyMoveWriters(cluster, "m:", KeyMoveType.COMMON)) {
            writers.awaitRound();
            moveAndKillNode("protocol=raft", COPIED, 1);
            writers.awaitRound();

            moveBetweenConsensusProtocols(writers);

            writers.allowStaleReads(true);
            moveAndKillNode("protocol=passive" + CONDITIONS, COPIED, 2);
            writers.awaitRound();
            moveAndKillMover("protocol=raft together=on");
            writers.allowStaleReads(false);
            writers.awaitRound();
            moveAndKillNode("protocol=active write-quorum=majority read-quorum=majority" + CONDITIONS, SWITCHED, 1);
            writers.awaitRound();

            writers.stop();
            writers.assertContents();
        }
        stock.assertIntact();
    }

    /// Only these protocols have streams, and promise a linearizable history.
    private void moveBetweenConsensusProtocols(KeyMoveWriters writers) throws Exception {
        try (var streams = new KeyMoveWriters(cluster, "m:", List.of(KeyMoveType.STREAM));
                var history = new KeyMoveHistory(cluster)) {
            history.awaitRound();
            moveAndKillMover("together=off commit=two-phase");
            awaitRounds(history, writers, streams);
            moveAndKillNode("protocol=paxos", SWITCHED, 2);
            awaitRounds(history, writers, streams);
            moveAndKillNode("protocol=raft together=off commit=three-phase", COPIED, 1);
            awaitRounds(history, writers, streams);

            history.stopAndAssertLinearizable();
            streams.stop();
            streams.assertContents();
            streams.deleteKeys();
        }
    }

    private static void awaitRounds(KeyMoveHistory history, KeyMoveWriters writers, KeyMoveWriters streams)
            throws Exception {
        history.awaitRound();
        writers.awaitRound();
        streams.awaitRound();
    }

    /// @param sign the output of the mover after which the node is killed
    private void moveAndKillNode(String settings, String sign, int node) throws IOException {
        Command mover = startMove(settings);
        mover.awaitOutput(sign);
        cluster.processes().kill(node);
        cluster.processes().start(node);
        finishMove(mover);
    }

    private void moveAndKillMover(String settings) throws IOException {
        Command mover = startMove(settings);
        mover.awaitOutput(COPIED);
        mover.kill();
        // A fast mover may have switched already, and then nothing is left to commit.
        var move = cluster.plan().move();
        finishMove(cluster.start(move != null && move.isRunning() ? MOVE : "plan watch"));
    }

    /// Also writes a key that expires at about the time of the copy.
    private Command startMove(String settings) throws IOException {
        Command mover = cluster.startMove(settings);
        var _ = cluster.ask("SET m:brief value PX 8000");
        return mover;
    }

    private void finishMove(Command mover) throws IOException {
        cluster.assertMoved(mover);
        await("the brief key has expired", () -> cluster.ask("EXISTS m:brief").equals("0"));
    }
}
