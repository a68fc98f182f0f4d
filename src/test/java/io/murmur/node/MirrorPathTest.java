package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.client.MurmurClient;
import io.murmur.client.MurmurException;
import io.murmur.examples.mirror.Mirror;
import io.murmur.testing.Full;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Checks that the example [Mirror] ends with the keys and expiry times of its source, however far it was behind.
@Full
@Timeout(600)
final class MirrorPathTest {

    private static final String SOURCE =
            "murmur.namespaces.spread { protocol = raft, together = off, commit = two-phase, changes = 1h }";
    private static final int KEYS = 4;
    private static final int BRIEF_MILLIS = 400;
    private static final Pattern KEY = Pattern.compile("<(\\w+)>");

    private static final List<String> COMMANDS = """
        SET <text> 1 PX BRIEF
        SET <text> 2
        APPEND <text> 3
        PEXPIRE <text> 3600000
        PERSIST <text>
        RENAME <text> <text>
        RPUSH <list> a b
        LSET <list> 0 c
        LPOP <list>
        PEXPIRE <list> BRIEF
        PEXPIRE <list> 3600000
        COPY <list> <list> REPLACE
        HSET <hash> a 1 b 2
        HINCRBY <hash> a 1
        HPEXPIRE <hash> BRIEF FIELDS 1 a
        HPEXPIRE <hash> 3600000 FIELDS 2 a b
        HPERSIST <hash> FIELDS 1 a
        PEXPIRE <hash> BRIEF
        PERSIST <hash>
        RENAME <hash> <hash>
        """.lines().toList();

    @TempDir
    private Path folder;

    @Test
    void keepsACopyInStepAtAnyLag() throws Exception {
        try (OperatedNodes from = new OperatedNodes(folder.resolve("from"), SOURCE).form(1, "");
                OperatedNodes to = new OperatedNodes(folder.resolve("to"), "murmur.namespaces.spread.protocol = raft")
                        .form(1, "");
                MurmurClient source = MurmurClient.connect(from.url(1));
                MurmurClient copy = MurmurClient.connect(to.url(1))) {
            source.call("KV.FENCE", 7, "SET", "spread:fenced", "1");
            // The backlog exceeds what one transaction of the copy can hold.
            for (int i = 0; i < 24; i++) {
                source.set("spread:large" + i, "v".repeat(1_000_000));
            }
            Random random = new Random(1);
            for (int round = 0; round < 10; round++) {
                write(source, random);
                // The copy gets brief lifetimes in time, but their renewals too late.
                catchUp(source, copy);
                write(source, random);
                source.call("SET", "spread:timer", "", "PX", BRIEF_MILLIS);
                await("the brief lifetimes have ended", () -> source.get("spread:timer") == null);
                catchUp(source, copy);
                assertEquals(describe(source), describe(copy), "round " + round);
            }
            assertEquals("1", copy.get("spread:fenced"));
            assertEquals(24, copy.call("KEYS", "spread:large*").asList().size());
        }
    }

    private static void write(MurmurClient source, Random random) {
        for (int i = 0; i < 40; i++) {
            String line = KEY.matcher(COMMANDS.get(random.nextInt(COMMANDS.size())))
                    .replaceAll(type -> "spread:" + type.group(1) + random.nextInt(KEYS))
                    .replace("BRIEF", Integer.toString(BRIEF_MILLIS));
            try {
                source.call((Object[]) line.split(" ", -1));
            } catch (MurmurException refused) {
                assertEquals("ERR", refused.errorCode(), line);
            }
        }
    }

    /// Each call starts the mirror anew.
    private static void catchUp(MurmurClient source, MurmurClient copy) throws InterruptedException {
        Mirror mirror = new Mirror(source, copy, "spread");
        int copied;
        do {
            copied = mirror.copyNext(Duration.ZERO);
        } while (copied > 0);
    }

    /// The payload of a hash has the expiry times of its fields.
    private static List<String> describe(MurmurClient client) {
        return Stream.of("text", "list", "hash")
                .flatMap(type -> IntStream.range(0, KEYS).mapToObj(number -> "spread:" + type + number))
                .map(key -> key + " " + client.call("PEXPIRETIME", key) + " " + client.call("DUMP", key))
                .toList();
    }
}
