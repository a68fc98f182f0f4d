package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.membership.rejoin.ClusterNote;
import io.murmur.testing.Full;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests a cluster that has grown from one node, when that founder loses its disk. The founder's configuration still
/// lists no other node.
@Execution(ExecutionMode.CONCURRENT)
@Full
final class WipedFounderPathTest {

    @Test
    void wipedFounderNeverServesEmptyStore(@TempDir Path folder) throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(folder).acceptingLoss()) {
            nodes.grow();
            nodes.writeAll(1, "kept");
            String line =
                    "murmur.cluster.nodes = [" + nodes.entry(1) + ", " + nodes.entry(2) + ", " + nodes.entry(3) + "]";
            nodes.status(2).assertIs(0, line);
            await("plan names the line", () -> nodes.plan(2, "").output().contains(line));

            // No member can reach the founder while it starts.
            nodes.stop(1);
            await("the others warn in its place", () -> nodes.status(3).output().contains(line));
            nodes.stop(2, 3);
            nodes.wipe(1);
            nodes.start(1);
            Path note = ClusterNote.pathFor(nodes.data(1));
            nodes.awaitSaid(1, "start afresh, delete " + note);
            assertEquals(0, nodes.node(1).redisPort());

            // The whole machine is lost, and the note with it.
            nodes.stop(1);
            Files.delete(note);
            nodes.start(1);
            nodes.awaitInTouch(1);
            nodes.start(2, 3);
            await("it stops", () -> !nodes.stops.isEmpty());
            assertTrue(nodes.stops.getFirst().contains("as a founder of cluster"), nodes.stops::toString);
            nodes.stop(1);
            String refusal = String.valueOf(
                    assertThrows(StartRefused.class, () -> nodes.start(1)).getMessage());
            assertTrue(refusal.contains("Move " + nodes.data(1) + " away"), refusal);
            nodes.stops.clear();

            // The members send the founder no heartbeats after this commit.
            nodes.awaitInTouch(2, 3);
            nodes.plan(2, "replace n1").assertIs(0, "Draft");
            nodes.plan(2, "commit --no-watch").assertIs(0, "replace n1");
            nodes.wipe(1);
            nodes.configure(1, 1, "murmur.formation.founder-wait = 10 minutes");
            nodes.start(1);
            nodes.plan(2, "watch").assertIs(0, "The last plan is done");
            nodes.awaitInTouch(1, 2, 3);
            nodes.awaitAll(1, "kept");

            nodes.stop(1);
            nodes.configure(1, 1, line);
            nodes.start(1);
            nodes.awaitInTouch(1, 2, 3);
            assertFalse(Files.exists(note));
            assertFalse(nodes.status(2).output().contains("names no other member"));
            assertFalse(nodes.plan(2, "").output().contains("names no other member"));
            assertEquals(List.of(), nodes.stops);
        }
    }
}
