package io.murmur.sim.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.sim.ScriptedCluster;
import io.murmur.sim.World;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Shows why an increment keeps a `SET` that has lost under last-writer-wins. That `SET` has no expiry time, and so
/// keeps a concurrent sum alive after the time of the winner.
class LostDeadlineTest {

    private static final long LIFETIME_MILLIS = 1_000;

    private final World world = new World(1);
    private final TestedKey key = new TestedKey("key", Family.QUOTA, world.stream());

    @Test
    void incrementSurvivesTheTimeOfTheLastWriter() {
        assertEquals("string 576", viewAfterIncrement(Safeguards.ALL));
    }

    @Test
    void withoutSafeguardAcknowledgedIncrementExpires() {
        assertEquals("none", viewAfterIncrement(Safeguards.without(Safeguard.LOST_VALUE_KEEPS_DEADLINE)));
    }

    /// Three isolated replicas get an increment, a `SET`, and a later `SET` with an expiry time. After the heal and
    /// that time, the key gets another increment.
    private String viewAfterIncrement(Safeguards safeguards) {
        var shape = new ScriptedCluster.Shape(true, ConflictRule.LAST_WRITER, false, false, false);
        var cluster = new ScriptedCluster(world, shape, safeguards);
        var client = new Connection(cluster, 1, false);
        // Both increments execute at this replica, so that they form one sum.
        int first = cluster.firstReplicaOf(key.key());

        cluster.split(node -> node);
        cluster.pass(ScriptedCluster.DETECTION_MILLIS);
        assertEquals("64", write(client, first, Verb.INCRBY, 64));
        assertEquals("OK", write(client, (first + 1) % cluster.size(), Verb.SET, 5));
        cluster.pass(ScriptedCluster.DETECTION_MILLIS);
        assertEquals("OK", write(client, (first + 2) % cluster.size(), Verb.SET_PXAT, 7));

        cluster.split(_ -> 0);
        cluster.pass(LIFETIME_MILLIS);
        assertTrue(cluster.converge(_ -> true));
        assertEquals("string 64", String.valueOf(client.read(0, key)));

        assertEquals("576", write(client, first, Verb.INCRBY, 512));
        assertTrue(cluster.converge(_ -> true));
        assertEquals(List.of(), cluster.violations());
        return String.valueOf(client.read(0, key));
    }

    private String write(Connection client, int node, Verb verb, long number) {
        var command = new Command(verb, List.of(), number, world.wallMillis() + LIFETIME_MILLIS);
        return client.write(node, key, List.of(command), Connection.Route.PLAIN).toString();
    }
}
