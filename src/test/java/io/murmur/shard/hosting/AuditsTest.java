package io.murmur.shard.hosting;

import static io.murmur.testing.Await.awaitValue;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.audit.ComparedReplicas;
import io.murmur.consensus.audit.ComparedReplicas.DifferingKey;
import io.murmur.consensus.audit.ComparedReplicas.State;
import io.murmur.consensus.audit.ShownKey;
import io.murmur.consensus.group.rows.Row;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.shard.ThreeShards;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests the comparison of replicas on three nodes with real rows.
@Execution(ExecutionMode.CONCURRENT)
final class AuditsTest {

    private static final int KEYS = 2_500;
    private static final int PARTITION = 1;

    @AutoClose
    private final ThreeShards shards;

    AuditsTest(@TempDir Path folder) {
        shards = new ThreeShards(folder);
    }

    private void write(int from, int count) {
        List<CompletableFuture<Reply>> answers = new ArrayList<>();
        for (int i = from; i < from + count; i++) {
            answers.add(shards.ask(0, PARTITION, i % 50, "SET", "key" + i % KEYS, "v" + i));
        }
        answers.forEach(CompletableFuture::join);
    }

    @org.junit.jupiter.api.AfterEach
    void nothingFailed() {
        assertEquals(List.of(), shards.failures);
    }

    private static void assertAgreed(ComparedReplicas found, long rows) {
        assertEquals(List.of(), found.differing());
        assertTrue(
                found.replicas().values().stream().allMatch(replica -> replica.state() == State.COMPARED),
                found::toString);
        assertTrue(found.isFinished());
        assertEquals(rows, found.rows());
    }

    @Test
    void findsNothingWhereReplicasAgree() {
        write(0, KEYS);
        List<ComparedReplicas> found = shards.compare(2, true, 0, PARTITION, 2, 3);
        assertEquals(4, found.size());
        found.forEach(one -> assertAgreed(one, one.group().number() == PARTITION ? KEYS : 0));
        assertAgreed(shards.compare(2, false, PARTITION).getFirst(), 0);
    }

    /// Replicas that are compared while clients write and delete have applied different entries.
    @Test
    void raisesNoFalseAlarmWhileClientsWrite() {
        write(0, KEYS);
        for (int round = 0; round < 10; round++) {
            List<CompletableFuture<Reply>> answers = new ArrayList<>();
            for (int i = 0; i < KEYS; i++) {
                String[] command =
                        i % 3 == 0 ? new String[] {"DEL", "key" + i} : new String[] {"SET", "key" + i, "round" + round};
                answers.add(shards.ask(i % 3, PARTITION, i % 50, command));
            }
            ComparedReplicas found = shards.compare(round % 3, true, PARTITION).getFirst();
            assertEquals(List.of(), found.differing());
            answers.forEach(CompletableFuture::join);
        }
        assertEquals(List.of(), shards.failures);
    }

    @Test
    void reportsRowsThatDiffer() throws IOException {
        write(0, KEYS);
        Key changed = Key.of("key7");
        Key missing = Key.of("key8");
        shards.spoil(2, PARTITION, changed, new Row(Item.text(new byte[] {1}), 1));
        shards.spoil(1, PARTITION, missing, null);
        ComparedReplicas found = shards.compare(0, true, PARTITION).getFirst();
        assertEquals(
                List.of(changed, missing).stream().sorted().toList(),
                found.differing().stream().map(DifferingKey::key).toList());
        assertEquals(KEYS, found.rows());

        ShownKey shown = shards.explain(0, PARTITION, missing);
        assertTrue(shown.isContradictory());
        assertFalse(shown.rowOf(shards.nodeAt(1)).exists());
        assertEquals("v8", shown.rowOf(shards.nodeAt(2)).start().toString());
        assertFalse(shards.explain(1, PARTITION, Key.of("key9")).isContradictory());
    }

    @Test
    void findsChangeToRowThatWasOnlyInTheLogBeforeARestart() throws IOException {
        shards.restartAll(Integer.MAX_VALUE);
        write(0, 10);
        shards.checkpointMillis = 50;
        shards.spoil(2, PARTITION, Key.of("key7"), null);
        assertEquals(
                1, shards.compare(0, true, PARTITION).getFirst().differing().size());
    }

    @Test
    void reportsSilentReplica() {
        write(0, 10);
        shards.kill(2);
        ComparedReplicas found = shards.compare(0, true, PARTITION).getFirst();
        assertEquals(State.SILENT, found.stateOf(shards.nodeAt(2)));
        assertEquals(10, found.rows(), found::toString);
    }

    @Test
    void continuesComparisonThatHasTicket() {
        write(0, KEYS);
        ComparedReplicas found = shards.compareBriefly(0, PARTITION, 7);
        assertFalse(found.isFinished());
        found = awaitValue(
                "the comparison ends", () -> shards.compareBriefly(0, PARTITION, 7), ComparedReplicas::isFinished);
        assertAgreed(found, KEYS);
        assertFalse(shards.compareBriefly(0, PARTITION, 7).isFinished(), "a ticket is used up with the last report");
    }
}
