package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.server.redis.fixture.TrackingClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/// Checks pipelines of reads that are long enough for a run, at each of three running nodes. Two of these are
/// followers, which answer from their own rows.
final class ReadRunChecks {

    private static final int READS = 8;

    /// The cluster's time may differ from the wall clock by this much.
    private static final int CLOCK_SPREAD_MILLIS = 50;

    private final OperatedNodes nodes;
    private final String prefix;
    private final List<String> keys;

    /// @param prefix the beginning of unused keys in a `raft` namespace with one group
    ReadRunChecks(OperatedNodes nodes, String prefix) {
        this.nodes = nodes;
        this.prefix = prefix;
        this.keys =
                IntStream.range(0, READS).mapToObj(number -> prefix + number).toList();
    }

    void seeTheLastWriteAndAreTracked() throws Exception {
        for (int node = 1; node <= 3; node++) {
            int writer = 1 + node % 3;
            setAll(writer, "old");
            try (TrackingClient reader = TrackingClient.on(nodes.connect(node), "")) {
                assertEquals(Collections.nCopies(READS, "\"old\""), readAll(reader));

                setAll(writer, "new");

                // A busy machine can reset the tracking, which invalidates everything.
                List<String> invalidations = List.of(keys.getLast(), TrackingClient.EVERYTHING);
                await("the reader is told", () -> !Collections.disjoint(reader.takePushed(), invalidations));
                assertEquals(Collections.nCopies(READS, "\"new\""), readAll(reader));
            }
        }
    }

    void hideExpiredKeys() throws Exception {
        for (int node = 1; node <= 3; node++) {
            setAll(1, "value");
            long endMillis = System.currentTimeMillis() + 50;
            assertEquals("1", nodes.ask(1, "PEXPIREAT", keys.getLast(), Long.toString(endMillis)));
            await("the time has passed", () -> System.currentTimeMillis() > endMillis + CLOCK_SPREAD_MILLIS);
            try (TrackingClient reader = new TrackingClient(nodes.connect(node), 2)) {
                assertEquals(allButLast("nil"), readAll(reader));
            }
        }
    }

    void respectTheRightsOfTheirUser() throws Exception {
        setAll(1, "value");
        String readable = "~" + prefix + "[0-" + (READS - 2) + "]";
        assertEquals("OK", nodes.ask(1, "ACL", "SETUSER", "runs", "on", ">secret", "+get", readable));
        for (int node = 1; node <= 3; node++) {
            try (TrackingClient reader = new TrackingClient(nodes.connect(node), 2)) {
                await(
                        "the node knows the user",
                        () -> reader.ask("AUTH runs secret").equals("OK"));
                assertEquals(allButLast("-NOPERM"), readAll(reader));
            }
        }
        assertEquals("1", nodes.ask(1, "ACL", "DELUSER", "runs"));
    }

    private static List<String> allButLast(String last) {
        List<String> replies = new ArrayList<>(Collections.nCopies(READS - 1, "\"value\""));
        replies.add(last);
        return replies;
    }

    private void setAll(int node, String value) throws IOException {
        for (String key : keys) {
            assertEquals("OK", nodes.ask(node, "SET", key, value));
        }
    }

    /// Returns the replies, with only the codes of errors.
    private List<String> readAll(TrackingClient reader) throws IOException {
        reader.send(String.join("\r\n", keys.stream().map(key -> "GET " + key).toList()));
        List<String> replies = new ArrayList<>();
        while (replies.size() < READS) {
            replies.add(reader.reply().replaceAll("^(-[A-Z]+) .*", "$1"));
        }
        return replies;
    }
}
