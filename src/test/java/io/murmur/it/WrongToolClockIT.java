package io.murmur.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.backup.load.TargetSession;
import io.murmur.backup.load.Targets;
import io.murmur.load.scene.ShiftedClock;
import io.murmur.node.OperatedNodes;
import io.murmur.resp.Reply;
import io.murmur.testing.Full;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Restores and imports keys that have expired by the clock of `bin/murmur`, but not by that of the cluster.
@Full
final class WrongToolClockIT {

    private static final List<String> PREFIXES = List.of("", "spread:", "paxos:", "active:");
    private static final Duration TIME_TO_LIVE = Duration.ofMinutes(30);
    private static final Duration CLOCK_LEAD = Duration.ofHours(1);

    @TempDir
    private Path folder;

    @Test
    void loadsKeysByTheClockOfTheCluster() throws Exception {
        assumeTrue(ShiftedClock.isPossible(), "needs faketime");
        String backups = folder.resolve("backups").toString();
        String dump = folder.resolve("dump.rdb").toString();
        try (OperatedNodes node = Targets.start(folder.resolve("node"));
                TargetSession client = Targets.cluster(node.plainPort(1)).session()) {
            long expiresAt = client.nowMillis() + TIME_TO_LIVE.toMillis();
            for (String prefix : PREFIXES) {
                client.sendOrThrow(0, "SET", prefix + "text", "value", "PXAT", expiresAt);
                client.sendOrThrow(0, "HSET", prefix + "hash", "field", "value");
                client.sendOrThrow(0, "HPEXPIREAT", prefix + "hash", expiresAt, "FIELDS", 1, "field");
            }
            runWithClockAhead(node, "backup", "--to", backups);
            runWithClockAhead(node, "export", dump);

            client.sendOrThrow(0, "FLUSHALL");
            runWithClockAhead(node, "restore", "--from", backups);
            assertKeysExpireAt(expiresAt, client);

            runWithClockAhead(node, "restore", "--from", backups, "--namespace", "spread", "--exact", "--replace");
            assertKeysExpireAt(expiresAt, client);

            client.sendOrThrow(0, "FLUSHALL");
            runWithClockAhead(node, "import", dump, "--use-namespaces");
            assertKeysExpireAt(expiresAt, client);
        }
    }

    private static void assertKeysExpireAt(long expiresAt, TargetSession client) throws Exception {
        for (String prefix : PREFIXES) {
            assertEquals(Reply.number(expiresAt), client.send(0, "PEXPIRETIME", prefix + "text"), prefix);
            assertEquals(
                    Reply.array(Reply.number(expiresAt)),
                    client.send(0, "HPEXPIRETIME", prefix + "hash", "FIELDS", 1, "field"),
                    prefix);
        }
    }

    private static void runWithClockAhead(OperatedNodes node, String... arguments) throws Exception {
        List<String> command = new ArrayList<>();
        ShiftedClock.startingAt(Instant.now().plus(CLOCK_LEAD))
                .forEach((name, value) -> command.add(name + "=" + value));
        command.add(Tools.MURMUR.toString());
        command.addAll(List.of(arguments));
        command.addAll(List.of("--address", node.httpAddress(1)));
        Tools.output(Path.of("env"), command.toArray(String[]::new));
    }
}
