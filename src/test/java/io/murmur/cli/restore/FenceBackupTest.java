package io.murmur.cli.restore;

import static io.murmur.cli.restore.CommandRuns.assertSays;
import static io.murmur.cli.restore.CommandRuns.run;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.backup.export.Layout;
import io.murmur.backup.load.TargetCommand;
import io.murmur.backup.load.TargetSession;
import io.murmur.backup.load.Targets;
import io.murmur.cli.backup.BackupCommand;
import io.murmur.node.OperatedNodes;
import io.murmur.resp.Reply;
import io.murmur.testing.Full;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// Backs up the fences and tokens of one real node, and restores them into another.
@Timeout(300)
final class FenceBackupTest {

    private static final List<String> PREFIXES = List.of("", "spread:", "paxos:");

    /// A fencing token from a clock that is decades ahead.
    private static final long AHEAD = 4_000_000_000_000_000L;

    /// A number of fences that exceeds one page within a single group.
    private static final int MANY = 1_100;

    @TempDir
    private Path folder;

    @Test
    @Full
    void restoresFencesAndNeverLowersThem() throws Exception {
        try (OperatedNodes source = Targets.start(folder.resolve("source"));
                TargetSession client = Targets.cluster(source.plainPort(1)).session()) {
            backUpTwice(source, client);
        }
        try (OperatedNodes target = Targets.start(folder.resolve("target"));
                TargetSession client = Targets.cluster(target.plainPort(1)).session()) {
            for (String prefix : PREFIXES) {
                client.sendOrThrow(0, "KV.FENCE", 99, "GET", prefix + "higher");
            }
            restore(target, "--dry-run");
            assertEquals(0, removeFence(client, 0, "raised"));
            assertSays("Restored " + (2 * MANY + 6) + " fences; 3 more are higher", restore(target, "--replace"));
            for (String prefix : PREFIXES) {
                assertSays("FENCED", Resp.text(client.send(0, "KV.FENCE", 77, "SET", prefix + "raised", "stale")));
                assertEquals(78, removeFence(client, 0, prefix + "raised"));
                assertEquals(77, removeFence(client, 3, prefix + "absent"));
                assertEquals(0, removeFence(client, 0, prefix + "removed"));
                assertEquals(99, removeFence(client, 0, prefix + "higher"));
                assertEquals(Reply.number(AHEAD + 2), client.send(0, "KV.LOCK", prefix + "new-lock", "me", 1000));
            }
            restore(target, "--prefix", "spread:r", "--as", "paxos:moved-r");
            assertEquals(78, removeFence(client, 0, "paxos:moved-raised"));
            assertEquals(0, removeFence(client, 3, "spread:absent"));
            assertSays("1 x a fence that is lost", restore(target, "--key", "raised", "--as", "active:raised"));
        }
    }

    @Test
    void restoresTheFenceOfADeletedKey() throws Exception {
        try (OperatedNodes node = Targets.start(folder.resolve("node"));
                TargetSession client = Targets.cluster(node.plainPort(1)).session()) {
            client.sendOrThrow(0, "SET", "other", "value");
            client.sendOrThrow(0, "KV.FENCE", 77, "SET", "deleted", "value");
            client.sendOrThrow(0, "KV.FENCE", 77, "DEL", "deleted");
            backUp(node);
            assertEquals(77, removeFence(client, 0, "deleted"));

            String output = restore(node, "--key", "deleted");
            assertSays("The backup has only fences for this selection", output);
            assertSays("Restored 1 fence.", output);
            assertEquals(77, removeFence(client, 0, "deleted"));
        }
    }

    private void backUpTwice(OperatedNodes source, TargetSession client) throws Exception {
        assertSays("format 1", backUp(source));
        for (String prefix : PREFIXES) {
            for (String name : List.of("raised", "removed", "higher")) {
                client.sendOrThrow(0, "KV.FENCE", 77, "SET", prefix + name, "value");
            }
            client.sendOrThrow(3, "KV.FENCE", 77, "GET", prefix + "absent");
        }
        client.sendAll(IntStream.range(0, 2 * MANY)
                .mapToObj(i ->
                        new TargetCommand(0, Resp.request("KV.FENCE", 5, "GET", (i < MANY ? "" : "paxos:{one}") + i)))
                .toList());
        assertSays("format 2", backUp(source));
        for (String prefix : PREFIXES) {
            client.sendOrThrow(0, "KV.FENCE", 78, "GET", prefix + "raised");
            client.sendOrThrow(0, "KV.UNFENCE", prefix + "removed");
        }
        for (Layout.Namespace space :
                Layout.parse(client.sendOrThrow(0, "KV.BACKUP", "LAYOUT")).namespaces()) {
            for (long group : space.groups()) {
                client.sendOrThrow(0, "KV.BACKUP", "RAISE", group, AHEAD);
            }
        }
        client.sendOrThrow(0, "KV.LOCK", "paxos:lock", "me", 1000);
        client.sendOrThrow(0, "DEL", "paxos:lock");
        backUp(source);
        run(BackupCommand.create(Map.of(), false), "--prune", archive(), "--keep", "1");
        assertSays("intact: 9 keys", run(BackupCommand.create(Map.of(), false), "--verify", archive()));
    }

    private static long removeFence(TargetSession client, int database, String key) throws Exception {
        return Resp.number(client.sendOrThrow(database, "KV.UNFENCE", key), -1);
    }

    private String archive() {
        return folder.resolve("backups").toString();
    }

    /// Makes a backup, and returns the content of the file that records the format of the backup target.
    private String backUp(OperatedNodes node) throws IOException {
        run(BackupCommand.create(Map.of(), false), "create", archive(), "--address", node.httpAddress(1));
        return Files.readString(Path.of(archive(), "murmur-backups"));
    }

    private String restore(OperatedNodes node, String... options) {
        return run(
                new CommandLine(new RestoreCommand(Map.of(), false)),
                Stream.concat(Stream.of("--from", archive(), "--address", node.httpAddress(1)), Stream.of(options))
                        .toArray(String[]::new));
    }
}
