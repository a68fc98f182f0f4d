package io.murmur.it;

import static io.murmur.it.KeyMoveCluster.LIMIT;
import static io.murmur.it.KeyMoveCluster.MOVE;
import static io.murmur.it.KeyMoveCluster.SWITCHED;
import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.cluster.namespace.KeyMove.Phase;
import io.murmur.it.KeyMoveCluster.Command;
import io.murmur.lab.local.DevNode;
import io.murmur.lab.proxy.FaultProxy;
import io.murmur.server.http.status.PlanDocument;
import io.murmur.testing.Await;
import io.murmur.testing.Full;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/// Moves a namespace on real processes while clients write, and while the network, a disk, a backup or missing rights
/// get in the way.
@Full
final class KeyMoveFaultIT {

    private static final String RAFT = "murmur.namespaces.m.protocol = raft\n";
    private static final String TO_ACTIVE = "protocol=active conditions=best-effort";
    private static final int VICTIM = 2;

    /// The longest cut. It exceeds the command timeout and the first pause.
    private static final Duration CUT = Duration.ofSeconds(8);

    private static final int MIB = 1 << 20;
    private static final int RESERVE_MIB = 64;
    private static final int DISK_MIB = 384;

    @TempDir
    private Path folder;

    private static void startWithStock(KeyMoveCluster cluster) throws IOException {
        cluster.processes().startAll();
        new KeyMoveStock(cluster).write();
    }

    /// The clients wait until the nodes have started.
    private static KeyMoveWriters startWriters(KeyMoveCluster cluster) {
        return new KeyMoveWriters(cluster, "m:", KeyMoveType.COMMON);
    }

    private static void assertAllKeys(KeyMoveCluster cluster, KeyMoveWriters writers) {
        writers.assertContents();
        new KeyMoveStock(cluster).assertIntact();
    }

    /// The node that is cut off keeps its clients, which must not see the source after the others have switched.
    @Test
    void keepsEveryWriteWhileANodeIsCutOff(TestReporter reporter) throws Exception {
        try (var cluster = new KeyMoveCluster(folder, RAFT, List.of());
                var writers = startWriters(cluster)) {
            startWithStock(cluster);
            try (var history = new KeyMoveHistory(cluster)) {
                history.awaitRound();
                moveAndCut(cluster, "protocol=paxos", Phase.PAUSED, false, reporter);
                history.awaitRound();
                moveAndCut(cluster, "protocol=raft together=off", Phase.COPYING, true, reporter);
                history.awaitRound();
                history.stopAndAssertLinearizable();
            }
            moveAndCut(cluster, TO_ACTIVE, Phase.COPYING, false, reporter);
            writers.awaitRound();
            moveAndCut(cluster, "protocol=raft together=on", Phase.PAUSED, true, reporter);
            writers.awaitRound();
            writers.stop();
            assertAllKeys(cluster, writers);
        }
    }

    /// @param isOneWay whether the messages from the node still arrive
    private static void moveAndCut(
            KeyMoveCluster cluster, String settings, Phase phase, boolean isOneWay, TestReporter reporter)
            throws Exception {
        Command mover = cluster.startMove(settings);
        boolean isInPhase = cluster.awaitPhase(mover, phase);
        FaultProxy proxy = cluster.processes().proxy();
        FaultProxy.Interruptible duringCut = () -> {
            var _ = Await.isReached(CUT, mover::hasEnded);
            reporter.publishEntry(settings + ": the cut began " + (isInPhase ? "in" : "after") + " the phase "
                    + phase.word() + ", and ended " + (mover.output().contains(SWITCHED) ? "after" : "before")
                    + " the switch");
        };
        if (isOneWay) {
            proxy.whileDroppingInbound(VICTIM, duringCut);
        } else {
            proxy.isolate(VICTIM, true);
            duringCut.run();
            proxy.isolate(VICTIM, false);
        }
        cluster.assertMoved(mover);
    }

    @Test
    void continuesAfterItsOwnNodeRestartsAndAPortChanges() throws Exception {
        try (var cluster = new KeyMoveCluster(folder, RAFT, List.of())) {
            startWithStock(cluster);
            moveAndRestart(cluster, TO_ACTIVE, KeyMoveCluster.STABLE, Map.of());
            moveAndRestart(cluster, "protocol=raft", VICTIM, Map.of("MURMUR_PORTS_SINGLE", "0"));
        }
    }

    private static void moveAndRestart(KeyMoveCluster cluster, String settings, int node, Map<String, String> variables)
            throws IOException {
        cluster.draft(settings);
        // The mover looks for another port only after its timeout.
        Command mover = cluster.start("plan commit --move-keys --timeout 40s");
        assertTrue(cluster.awaitPhase(mover, Phase.COPYING), mover::toString);
        mover.setFrozen(true);
        cluster.processes().kill(node);
        cluster.processes().start(node, variables);
        mover.setFrozen(false);
        cluster.assertMoved(mover);
        new KeyMoveStock(cluster).assertIntact();
    }

    /// The pause cannot end without a majority of the stewards, and the hidden copy has lost its majority too.
    @Test
    void recoversFromALostMajorityInThePause() throws Exception {
        try (var cluster = new KeyMoveCluster(folder, RAFT, List.of())) {
            startWithStock(cluster);
            Command mover = cluster.startMove("protocol=paxos");
            assertTrue(cluster.awaitPhase(mover, Phase.PAUSED), mover::toString);
            mover.kill();
            cluster.loseDisks(List.of(1, 2));
            String recover = "recover --accept-loss --nodes " + DevNode.nameOf(KeyMoveCluster.STABLE + 1);
            await("recover succeeds", LIMIT, () -> cluster.start(recover).awaitExit() == 0);
            new KeyMoveStock(cluster).assertIntact();

            PlanDocument.Move move = cluster.plan().move();
            cluster.assertMoved(cluster.start(move != null && move.isRunning() ? MOVE : "plan watch"));
            assertEquals("paxos", protocolIn(cluster));
            new KeyMoveStock(cluster).assertIntact();
        }
    }

    /// Each node has a small file system of its own, which is mounted in a private namespace and ends with the node.
    @Test
    void cancelsTheMoveWhenADiskFills() throws Exception {
        Path disk = Files.createDirectory(folder.resolve("disk"));
        Path unshare = Tools.installed("unshare");
        String mount = "mount -t tmpfs -o size=" + DISK_MIB + "m tmpfs \"$0\" && exec \"$@\"";
        List<String> wrapper = List.of("--map-root-user", "--mount", "sh", "-c", mount, disk.toString());
        var probe = Tools.run(
                60, unshare, Stream.concat(wrapper.stream(), Stream.of("true")).toArray(String[]::new));
        assumeTrue(probe.exitCode() == 0, () -> "private mounts are not allowed here: " + probe.output());
        String settings = RAFT + "murmur.node.data = \"" + disk.resolve("data") + "\"\nmurmur.storage.reserve = "
                + RESERVE_MIB + " MiB\n";
        List<String> starter =
                Stream.concat(Stream.of(unshare.toString()), wrapper.stream()).toList();
        try (var cluster = new KeyMoveCluster(folder, settings, starter);
                var writers = startWriters(cluster)) {
            startWithStock(cluster);
            long pid = Objects.requireNonNull(cluster.processes().child(VICTIM)).pid();
            Path filler = Path.of("/proc/" + pid + "/root" + disk.resolve("filler"));
            Command mover = cluster.startMove(TO_ACTIVE);
            assertTrue(cluster.awaitPhase(mover, Phase.COPYING), mover::toString);
            mover.setFrozen(true);
            // The node frees what it can, so the disk must be filled again.
            await("the node notices", () -> {
                fill(filler);
                return !cluster.status(VICTIM).disk().hasRoom();
            });
            mover.setFrozen(false);
            await(mover::toString, KeyMoveCluster.LIMIT, () -> {
                fill(filler);
                return mover.hasEnded();
            });
            mover.assertFailsWith("(DISKFULL|disk).*The move is cancelled");
            cluster.assertCancelled();
            assertEquals("raft", protocolIn(cluster));
            cluster.draft(TO_ACTIVE);
            await("the check sees the full disk", () -> {
                fill(filler);
                return cluster.start("plan check").awaitExit() != 0;
            });
            cluster.start(MOVE).assertFailsWith("has room for .*--skip-disk-check");
            cluster.start("plan check --skip-disk-check").assertSucceeds();
            cluster.start("plan abort").assertSucceeds();

            Files.delete(filler);
            writers.awaitRound();
            new KeyMoveStock(cluster).assertIntact();
            cluster.assertMoved(cluster.startMove(TO_ACTIVE));
            writers.awaitRound();
            writers.stop();
            assertAllKeys(cluster, writers);
        }
    }

    /// Leaves three quarters of the reserve free.
    private static void fill(Path filler) throws IOException {
        byte[] block = new byte[MIB];
        try (OutputStream out = Files.newOutputStream(filler, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            while (filler.toFile().getUsableSpace() > RESERVE_MIB * 3L / 4 * MIB) {
                out.write(block);
            }
        }
    }

    private static String protocolIn(KeyMoveCluster cluster) throws IOException {
        return Objects.requireNonNull(cluster.status(KeyMoveCluster.STABLE).cluster()).namespaces().stream()
                .filter(namespace -> namespace.name().equals("m"))
                .findFirst()
                .orElseThrow()
                .protocol();
    }

    @Test
    void backupsAcrossAMoveAreRightOrFailClearly(TestReporter reporter) throws Exception {
        Path continuous = folder.resolve("continuous");
        Path single = folder.resolve("single");
        try (var cluster = new KeyMoveCluster(folder, RAFT + "murmur.namespaces.m.changes = 1h\n", List.of());
                var writers = startWriters(cluster)) {
            startWithStock(cluster);
            Command follower = cluster.start("backup follow", continuous);
            await(follower::toString, LIMIT, () -> hasFiles(continuous.resolve("backups")));
            cluster.draft("together=off");
            Command backup = cluster.start("backup create --max-rate 0.02", single);
            await(backup::toString, LIMIT, () -> hasFiles(single));
            Command mover = cluster.start(MOVE + " --drop feed");
            var _ = cluster.awaitPhase(mover, Phase.COPYING);
            backup.setFrozen(true);
            mover.awaitOutput(SWITCHED);
            backup.setFrozen(false);
            cluster.assertMoved(mover);
            writers.awaitRound();
            writers.stop();

            boolean hasBackup = backup.awaitExit() == 0;
            reporter.publishEntry(backup + "\n" + follower);
            if (!hasBackup) {
                backup.assertFailsWith("plan");
            }
            if (follower.hasEnded()) {
                follower.assertFailsWith("plan");
            }
            follower.kill();
            // This continues what the follower has left, and its success promises that the present can be restored.
            cluster.start("backup follow --once", continuous).assertSucceeds();
            restore(cluster, "restore --at latest --from", continuous);
            assertAllKeys(cluster, writers);
            if (hasBackup) {
                restore(cluster, "restore --from", single);
                new KeyMoveStock(cluster).assertIntact();
            }
        }
    }

    private static boolean hasFiles(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return false;
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.findAny().isPresent();
        }
    }

    private static void restore(KeyMoveCluster cluster, String words, Path target) throws IOException {
        assertEquals("OK", cluster.ask("FLUSHALL"));
        cluster.start(words, target).assertSucceeds();
    }

    /// A user who cannot see some keys must not move the others, because the switch would lose the rest.
    @Test
    void userWithoutAllRightsMovesNothing() throws Exception {
        try (var cluster = new KeyMoveCluster(folder, RAFT, List.of())) {
            startWithStock(cluster);
            for (String rules :
                    List.of("+@all ~m:stored:1*", "+@all %R~*", "allkeys +@all -@write", "allkeys +@all -@admin")) {
                assertEquals(
                        "OK", cluster.ask("ACL SETUSER limited reset on >" + KeyMoveCluster.PASSWORD + " " + rules));
                if (cluster.plan().draft() == null) {
                    cluster.draft(TO_ACTIVE);
                }
                Command mover = cluster.start(MOVE + " --user limited");
                mover.assertFailsWith("NOPERM");
                await("no plan is left running", () -> cluster.plan().running() == null);
                assertEquals("raft", protocolIn(cluster));
            }
            new KeyMoveStock(cluster).assertIntact();
        }
    }
}
