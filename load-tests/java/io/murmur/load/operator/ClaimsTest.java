package io.murmur.load.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.http.status.PlanDocument;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests [Claims] with cluster states that contradict a command or exceed the limit for logs.
final class ClaimsTest {

    private static final List<String> MEMBERS = List.of("a", "b", "c");
    private static final int PARTITIONS = 16;
    private static final PlanDocument.Node A = node("a", "active", true, PARTITIONS);
    private static final PlanDocument.Node B = node("b", "active", true, PARTITIONS);
    private static final PlanDocument.Node C = node("c", "active", true, PARTITIONS);

    @TempDir
    private Path data;

    @Test
    void acceptsFinishedPlan() {
        assertEquals(List.of(), judge(3, null, C));
    }

    @Test
    void rejectsPlanThatStillRuns() {
        PlanDocument.Progress running = new PlanDocument.Progress(List.of(), 1, 1, 0, false, 0, 0, null, 3, List.of());
        assertRejects(judge(3, running, C), "still runs");
    }

    @Test
    void rejectsOtherMembers() {
        assertRejects(judge(3, null, node("d", "active", true, PARTITIONS)), "the members are [a, b, d]");
    }

    @Test
    void rejectsLostMember() {
        assertRejects(judge(3, null, node("c", "lost", true, PARTITIONS)), "c is lost");
    }

    @Test
    void rejectsMissingReplica() {
        assertRejects(judge(3, null, node("c", "active", true, PARTITIONS - 1)), "hold 47 replicas");
    }

    @Test
    void rejectsOtherNumberOfReplicas() {
        assertRejects(judge(1, null, C), "with N = 1");
    }

    @Test
    void rejectsTooFewStewards() {
        assertRejects(judge(3, null, node("c", "active", false, PARTITIONS)), "only 2 of 3");
    }

    @Test
    void rejectsLogAboveItsBound() throws IOException {
        Files.createDirectories(data.resolve("db"));
        Path log = Files.createDirectories(data.resolve("partitions/log"));
        try (RandomAccessFile segment =
                new RandomAccessFile(log.resolve("1.log").toFile(), "rw")) {
            segment.setLength(Claims.LOG_BYTES_MAX);
        }
        assertEquals(List.of(), Claims.ofLogs(data));
        Files.writeString(log.resolve("2.log"), "more");
        assertRejects(Claims.ofLogs(data), "partitions/log has 256 MiB");
    }

    @Test
    void doesNotTakeMissingLogForEmptyOne() {
        assertThrows(IOException.class, () -> Claims.ofLogs(data));
    }

    private static List<String> judge(int replicas, PlanDocument.@Nullable Progress running, PlanDocument.Node third) {
        PlanDocument plan = new PlanDocument(
                1, "id", 2, true, replicas, List.of(A, B, third), null, running, "", true, List.of(), null, null, null);
        return Claims.ofFinishedPlan(plan, MEMBERS, 3, PARTITIONS);
    }

    private static PlanDocument.Node node(String name, String state, boolean isSteward, int replicas) {
        return new PlanDocument.Node(name, "", "", 100, state, true, isSteward, replicas, replicas);
    }

    private static void assertRejects(List<String> wrong, String reason) {
        assertEquals(1, wrong.size(), wrong::toString);
        assertTrue(wrong.getFirst().contains(reason), wrong::toString);
    }
}
