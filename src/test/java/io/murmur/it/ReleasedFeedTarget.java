package io.murmur.it;

import static io.murmur.it.GoldenNodes.GOLDEN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A copy of the target into which release 0.7.0 has backed up the region east of `golden/volume/feeds.sh`. It has two
/// backups, and the changes since the first one. This class uses it only through the commands of `bin/murmur`.
final class ReleasedFeedTarget {

    /// The namespaces of the backups. A cluster that is restored needs no feeds.
    static final String NAMESPACES = """
        murmur.namespaces {
          default { protocol = raft }
          spread { protocol = raft, together = off, commit = three-phase }
          busy { protocol = raft, together = off, commit = two-phase }
          active { protocol = active }
          passive { protocol = passive }
        }
        """;

    private static final Pattern RECORDING = Pattern.compile("6-feeds-at-(\\d+)\\.txt");
    private static final Pattern TIME = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)[ T](\\d\\d:\\d\\d:\\d\\d)");

    private final GoldenNodes nodes;
    private final String path;

    ReleasedFeedTarget(GoldenNodes nodes, Path directory) throws IOException {
        this.nodes = nodes;
        this.path = GoldenNodes.unpack("6-feeds-backups", directory)
                .resolve("plain")
                .toString();
    }

    /// Returns the three times whose values were recorded. The first is between the backups, and the second is after
    /// the second backup and a `FLUSHALL`. The third is after the end of the target, so only the cluster has it.
    static List<Long> recordedMoments() throws IOException {
        try (Stream<Path> files = Files.list(GOLDEN)) {
            return files.flatMap(file -> RECORDING.matcher(file.toString()).results())
                    .map(name -> Long.valueOf(name.group(1)))
                    .sorted()
                    .toList();
        }
    }

    /// Checks that the target is intact, and that one line of its list has a period with the first two moments.
    void assertOffersItsMoments() throws IOException {
        nodes.run("backup", "verify", path);
        List<Long> moments = recordedMoments();
        String list = nodes.run("backup", "list", path);
        assertTrue(
                list.lines()
                        .map(ReleasedFeedTarget::secondsIn)
                        .anyMatch(times -> times.size() >= 2
                                && times.getFirst() <= moments.get(0) / 1000
                                && times.getLast() >= moments.get(1) / 1000),
                list);
    }

    private static List<Long> secondsIn(String line) {
        return TIME.matcher(line)
                .results()
                .map(time -> LocalDateTime.parse(time.group(1) + "T" + time.group(2))
                        .atZone(ZoneId.systemDefault())
                        .toEpochSecond())
                .sorted()
                .toList();
    }

    void follow(SingleNode source) throws IOException {
        nodes.run("backup", "follow", path, "--once", source.addressOption());
    }

    /// Restores a recorded moment into an empty node, compares the replies, and empties the node again.
    void assertRestoresMoment(long millis, SingleNode node, int plainPort) throws Exception {
        restore("--at=" + millis, node);
        assertRepliesAndFlush("6-feeds-at-" + millis + ".txt", plainPort);
    }

    void assertRestoresStateBeforeFlush(SingleNode node, int plainPort) throws Exception {
        restore("--before-flush", node);
        assertRepliesAndFlush("6-feeds-before-flush.txt", plainPort);
    }

    void restore(String moment, SingleNode node) throws IOException {
        nodes.run("restore", "--from=" + path, moment, node.addressOption());
    }

    private static void assertRepliesAndFlush(String recording, int plainPort) throws Exception {
        Dialogue.assertMatches(GOLDEN.resolve(recording), List.of(plainPort));
        assertEquals("yes\n", Dialogue.ask(plainPort, "GET active:backed-up"), "a key without a feed");
        assertEquals("OK\n", Dialogue.ask(plainPort, "FLUSHALL"));
    }
}
