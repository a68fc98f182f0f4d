package io.murmur.sim.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.backup.Verification;
import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.BackupWriter;
import io.murmur.backup.archive.ClusterState;
import io.murmur.backup.archive.Inventory;
import io.murmur.backup.archive.Period;
import io.murmur.backup.archive.Retention;
import io.murmur.backup.changes.ClusterChoice;
import io.murmur.backup.changes.Moment;
import io.murmur.backup.changes.MomentSearch;
import io.murmur.backup.changes.Scratch;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Situations that the random steps of [TargetSimulation] do not reach.
final class TargetScenariosTest {

    @TempDir
    Path directory;

    private static void followOnce(SimWorld world) throws IOException, CommandFailed, InterruptedException {
        try (SimFollower follower = new SimFollower(world, _ -> {}, _ -> {})) {
            follower.runOnce();
        }
        world.skip(10);
    }

    private static boolean hasOpenTransaction(SimCluster cluster) {
        return SimCluster.NAMES.stream()
                .flatMap(name -> cluster.streamsOf(name).stream())
                .anyMatch(status -> status.completeMillis() < status.nowMillis() - 1);
    }

    @Test
    void singleRunFailsWhileATransactionIsBlocked() {
        try (SimWorld world = LongStream.range(0, 100)
                .mapToObj(seed -> new SimWorld(seed, Safeguards.ALL))
                .filter(candidate -> candidate.cluster().streamsOf("orders").size() > 1)
                .findFirst()
                .orElseThrow()) {
            world.blocksCommits = true;
            while (!hasOpenTransaction(world.cluster())) {
                world.pass(1_000, true);
            }

            CommandFailed failure = assertThrows(CommandFailed.class, () -> followOnce(world));

            assertTrue(String.valueOf(failure.getMessage()).contains("A transaction is blocked"), failure::getMessage);
        }
    }

    @Test
    void clusterWithoutManifestsIsNotHiddenByItsReplacement() throws Exception {
        try (SimWorld world = new SimWorld(0, Safeguards.ALL)) {
            followOnce(world);
            world.backups.keySet().forEach(name -> world.store.delete(Archive.manifestFile(name)));
            world.replaceCluster();
            followOnce(world);
            Inventory inventory = world.open(Archive.Mode.EXISTING).survey();

            CommandFailed failure = assertThrows(
                    CommandFailed.class,
                    () -> ClusterChoice.forMoment(
                            inventory, new Moment.Latest(), world.cluster().id, ZoneOffset.UTC, Safeguards.ALL));

            assertTrue(
                    String.valueOf(failure.getMessage()).contains("cluster0 has changes, but no backup"),
                    failure::getMessage);
        }
    }

    @Test
    void verifyNoticesATargetThatWasCopiedWithoutItsChanges() throws Exception {
        try (SimWorld world = new SimWorld(0, Safeguards.ALL)) {
            followOnce(world);
            world.store.names().stream()
                    .filter(name -> name.startsWith("changes/") || name.startsWith("followed/"))
                    .forEach(world.store::delete);
            var verification = new Verification(world.open(Archive.Mode.EXISTING), new PrintWriter(new StringWriter()));

            CommandFailed failure = assertThrows(CommandFailed.class, () -> verification.verifyAll(false));

            assertEquals(ExitCode.REFUSED, failure.exitCode());
        }
    }

    @Test
    void flushIsNotUndoneIfALaterOneMayHaveHadNoFeed() throws Exception {
        try (SimWorld world = new SimWorld(0, Safeguards.ALL);
                Scratch scratch = new Scratch(directory)) {
            world.pass(3_000, true);
            followOnce(world);
            world.cluster().flush(false, () -> {});
            followOnce(world);
            world.cluster().namespaces().withFeeds().forEach(world.cluster()::switchFeed);
            Archive archive = world.open(Archive.Mode.EXISTING);
            var _ = world.startBackup(this, archive, false);
            world.pass(30_000, true);
            var wanted = new MomentSearch.Wanted(
                    "cluster0",
                    null,
                    new Moment.BeforeLastFlush(),
                    all -> all,
                    Key.ALL_DATABASES,
                    false,
                    ZoneOffset.UTC);

            CommandFailed failure = assertThrows(
                    CommandFailed.class, new MomentSearch(archive, archive.survey(), wanted, null, scratch)::find);

            assertTrue(
                    String.valueOf(failure.getMessage()).contains("The last flush that is known"), failure::getMessage);
        }
    }

    @Test
    void pruneKeepsTheChangesOfANamespaceThatLaterBackupsSkip() throws Exception {
        try (SimWorld world = new SimWorld(0, Safeguards.ALL)) {
            followOnce(world);
            Archive archive = world.open(Archive.Mode.EXISTING);
            List<Period> before =
                    archive.survey().cluster("cluster0").timeline("orders").periods();
            var skipped = new ClusterState.Namespace("orders", "raft", List.of("orders"), true);
            world.skip(60_000);
            try (BackupWriter writer = archive.beginBackup("cluster0")) {
                writer.commit(new ClusterState(
                        Instant.ofEpochMilli(world.millis()), List.of(skipped), List.of(), List.of(), Map.of()));
            }

            assertEquals(List.of(), archive.prune(Retention.ofCount(1)).deleted());

            assertEquals(
                    before,
                    archive.survey().cluster("cluster0").timeline("orders").periods());
        }
    }
}
