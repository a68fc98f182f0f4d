package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.murmur.server.redis.fixture.RawClient;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Checks `FLUSHDB` on the leaderless keys of a running cluster, in a database that no other test uses.
final class FlushChecks {

    /// Each kind of key, with each way to expire. `*` stands for enough members to need element rows.
    private static final String EXPIRING = """
        SET @string v PX 50
        INCR @counter
        PEXPIRE @counter 50
        RPUSH @list a
        PEXPIRE @list 50
        HSET @hash f v
        HPEXPIRE @hash 50 FIELDS 1 f
        SADD @large *
        PEXPIRE @large 50
        """;

    private FlushChecks() {}

    static void deletesExpiredKeys(OperatedNodes nodes, String prefix) throws IOException {
        String members = IntStream.range(0, 100).mapToObj(i -> "m" + i).collect(Collectors.joining(" "));
        List<String[]> commands = EXPIRING.replace("@", prefix)
                .replace("*", members)
                .lines()
                .map(line -> line.split(" ", -1))
                .toList();
        try (RawClient client = nodes.connect(1)) {
            assertEquals("OK", client.ask("SELECT", "13"));
            for (String[] command : commands) {
                String reply = client.ask(command);
                assertFalse(reply.startsWith("-"), reply);
            }
            for (String[] command : commands) {
                await(
                        command[1] + " expires",
                        () -> client.ask("EXISTS", command[1]).equals("0"));
            }
            assertEquals("OK", client.ask("FLUSHDB"));
            assertEquals("0", client.ask("DBSIZE"));
        }
    }
}
