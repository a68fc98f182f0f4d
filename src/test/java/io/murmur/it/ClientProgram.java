package io.murmur.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.client.ClientSettings;
import io.murmur.client.MurmurClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// The application of [PackagedClusterIT]. It runs in its own JVM with the client's jar, and keeps one client open.
///
/// Each line of its input is a task and a round, such as `write 1`. It prints `done` and the line after each task, and
/// exits with an exception if a reply is wrong.
final class ClientProgram {

    private static final List<String> PREFIXES = List.of("raft:", "paxos:", "active:");
    private static final List<String> TRANSACTION_PREFIXES = List.of("two:", "three:");
    private static final int KEYS = 10;

    private ClientProgram() {}

    /// Takes the cluster's URL and the file of its certificate authority.
    public static void main(String[] arguments) {
        String origin = MurmurClient.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath();
        assertTrue(origin.endsWith(ClientJarIT.JAR), origin);
        ClientSettings settings = ClientSettings.builder()
                .url(arguments[0])
                .tlsCa(Path.of(arguments[1]))
                .timeout(Duration.ofSeconds(60))
                .build();
        try (MurmurClient db = MurmurClient.connect(settings)) {
            for (String line = IO.readln(); line != null; line = IO.readln()) {
                String[] words = line.split(" ", -1);
                switch (words[0]) {
                    case "write" -> write(db, words[1]);
                    case "find" -> check(db, words[1], true);
                    case "miss" -> check(db, words[1], false);
                    case "flush" -> db.call("FLUSHALL");
                    default -> throw new IllegalArgumentException(line);
                }
                IO.println("done " + line);
            }
        }
    }

    private static void write(MurmurClient db, String round) {
        for (int index = 1; index <= KEYS; index++) {
            String name = round + "-" + index;
            PREFIXES.forEach(prefix -> db.set(prefix + name, name));
            TRANSACTION_PREFIXES.forEach(prefix -> db.call("MSET", prefix + name, name, prefix + name + "-copy", name));
            // A retried increment must take effect once.
            assertEquals(index, db.incr("raft:count-" + round));
        }
    }

    private static void check(MurmurClient db, String round, boolean exists) {
        for (int index = 1; index <= KEYS; index++) {
            String name = round + "-" + index;
            String expected = exists ? name : null;
            PREFIXES.forEach(prefix -> assertEquals(expected, db.get(prefix + name), prefix + name));
            for (String prefix : TRANSACTION_PREFIXES) {
                assertEquals(expected, db.get(prefix + name), prefix + name);
                assertEquals(expected, db.get(prefix + name + "-copy"), prefix + name);
            }
        }
        assertEquals(exists ? Integer.toString(KEYS) : null, db.get("raft:count-" + round));
    }
}
