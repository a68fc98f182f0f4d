package io.murmur.machine.dialogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PollTest {

    private static final Path TRANSCRIPT = Path.of("src/test/resources/scenarios/dialogue/polls.txt");
    private static final Seeds SEEDS = Seeds.of(400, 2_000);

    private record Question() implements Message {}

    /// Runs the commands of the transcript on a poll and returns the poll's outputs.
    private static final class Stage {
        private final RecordedOutputs<Void> out = new RecordedOutputs<>();
        private Poll poll = new Poll(List.of(), 0, RetryPolicy.fixedInterval(0, 0));
        private long millis;

        private Now now() {
            return new Now(millis * 1_000_000, 0);
        }

        List<String> carryOut(String command) {
            String[] words = command.split(" ", -1);
            switch (words[0]) {
                case "poll" -> {
                    var patience = new RetryPolicy(
                            Long.parseLong(words[3]), Long.parseLong(words[4]), Integer.parseInt(words[5]));
                    poll = new Poll(nodes(words[1]), Integer.parseInt(words[2]), patience);
                    poll.send(new Question(), now(), out);
                }
                case "agree" -> nodes(words[1]).forEach(poll::agree);
                case "decline" -> nodes(words[1]).forEach(poll::decline);
                case "pass" -> {
                    millis += Long.parseLong(words[1]);
                    if (poll.tick(now())) {
                        poll.send(new Question(), now(), out);
                    }
                }
                default -> throw new IllegalArgumentException(command);
            }
            List<String> lines = new ArrayList<>();
            for (Output<Void> output : out.drain()) {
                if (output instanceof Output.Send<Void>(var to, _, _)) {
                    lines.add("  asks " + (char) to.bits());
                }
            }
            lines.add("  " + poll.status().name().toLowerCase(Locale.ROOT));
            return lines;
        }

        private static List<NodeId> nodes(String letters) {
            return letters.chars().mapToObj(NodeId::new).toList();
        }
    }

    @Test
    void matchesTranscript() throws IOException {
        Stage stage = new Stage();
        List<String> actual = new ArrayList<>();
        for (String line : Files.readAllLines(TRANSCRIPT)) {
            if (!line.startsWith("  ")) {
                actual.add(line);
            }
            if (line.startsWith("> ")) {
                actual.addAll(stage.carryOut(line.substring(2)));
            }
        }
        assertEquals(Files.readString(TRANSCRIPT), String.join("\n", actual) + "\n");
    }

    /// Replies are randomly lost, duplicated and delayed. A poll must succeed exactly when the required number of
    /// different nodes has agreed. It must end after its last attempt at the latest, and it must not resend
    /// requests to nodes that have agreed.
    @Test
    void countsEachNodeOnceAndEnds() {
        for (long seed : SEEDS.stream().toArray()) {
            SplittableRandom random = new SplittableRandom(seed);
            List<NodeId> nodes = IntStream.range(0, 1 + random.nextInt(7))
                    .mapToObj(NodeId::new)
                    .toList();
            int needed = 1 + random.nextInt(nodes.size());
            RetryPolicy patience = new RetryPolicy(1 + random.nextInt(50), 100, 1 + random.nextInt(5));
            Poll poll = new Poll(nodes, needed, patience);
            RecordedOutputs<Void> out = new RecordedOutputs<>();
            TreeSet<NodeId> agreed = new TreeSet<>();
            poll.send(new Question(), new Now(0, 0), out);
            for (long millis = 0; millis <= 100L * patience.attemptsMax(); millis++) {
                Now now = new Now(millis * 1_000_000, 0);
                NodeId from = new NodeId(random.nextInt(nodes.size() + 2));
                if (random.nextInt(40) == 0) {
                    assertEquals(nodes.contains(from) && agreed.add(from), poll.agree(from), "seed " + seed);
                    agreed.retainAll(nodes);
                } else if (random.nextInt(80) == 0) {
                    poll.decline(from);
                }
                assertEquals(agreed.size() >= needed, poll.status() == Poll.Status.ENOUGH, "seed " + seed);
                out.drain();
                if (poll.tick(now)) {
                    poll.send(new Question(), now, out);
                }
                for (Output<Void> output : out.drain()) {
                    assertTrue(output instanceof Output.Send<Void>(var to, _, _) && !agreed.contains(to));
                }
            }
            for (long later = 1; later <= 1 + patience.attemptsMax(); later++) {
                Now now = new Now(later << 40, 0);
                if (poll.tick(now)) {
                    poll.send(new Question(), now, out);
                }
            }
            assertFalse(poll.status() == Poll.Status.OPEN, "seed " + seed);
        }
    }

    /// N - W + 1 replicas overlap with any W replicas, and no smaller number does.
    @Test
    void quorumsOverlap() {
        for (int replicas = 1; replicas <= 9; replicas++) {
            for (int quorum = 1; quorum <= replicas; quorum++) {
                assertEquals(replicas + 1, Quorums.intersecting(replicas, quorum) + quorum);
            }
            assertTrue(Quorums.intersecting(replicas, Quorums.majorityOf(replicas)) <= Quorums.majorityOf(replicas));
        }
    }

    @Test
    void dialoguesNeverShareCorrelations() {
        DialogueTable table = new DialogueTable(0xABCDE);
        Correlations kept = table.openPermanent();
        Correlations first = table.open();
        Correlations second = table.open();
        TreeSet<Long> numbers = new TreeSet<>();
        for (int i = 0; i < 100; i++) {
            for (Correlations each : List.of(kept, first, second)) {
                long number = each.next(1 << i % 3);
                assertEquals(0, number % (1 << i % 3));
                assertTrue(table.isOwn(number) && numbers.add(number));
            }
        }
        assertFalse(new DialogueTable(0xABCDF).isOwn(first.next()));
    }
}
