package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.RunRequest;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Shows why a fallback node keeps a purge floor: a write can reach it after the key was deleted and purged.
class LateFallbackWriteTest {

    private static final Key KEY = Key.of("key");
    private static final Value VALUE = Value.of("old");
    private static final long WAIT_MILLIS_MAX = 60_000;

    private final World world = new World(1);
    private long operations;

    @Test
    void purgedValueStaysDeleted() {
        assertEquals(List.of(), valuesAtFallbackNodes(Safeguards.ALL));
    }

    @Test
    void withoutSafeguardPurgedValueReturns() {
        assertEquals(List.of(VALUE), valuesAtFallbackNodes(Safeguards.without(Safeguard.FALLBACK_KEEPS_PURGE_FLOOR)));
    }

    /// Writes the key while two replicas are cut off, and delays the messages to the fallback nodes until the key is
    /// purged. Returns what the fallback nodes read in the next outage.
    private List<Value> valuesAtFallbackNodes(Safeguards safeguards) {
        ScriptedCluster cluster = ScriptedCluster.sloppy(world, safeguards);
        List<Integer> replicas = cluster.replicasOf(KEY);
        int fallback = IntStream.range(0, cluster.size())
                .filter(node -> !replicas.contains(node))
                .findFirst()
                .orElseThrow();

        cluster.split(node -> replicas.indexOf(node) > 0 ? 1 : 0);
        cluster.pass(ScriptedCluster.DETECTION_MILLIS);
        cluster.network().hold((to, message) -> !replicas.contains(to) && isWrite(message));
        call(cluster, replicas.getFirst(), put(Mutation.set(VALUE)));
        cluster.pass(ScriptedCluster.DETECTION_MILLIS);
        cluster.network().hold((_, _) -> false);

        cluster.split(_ -> 0);
        assertTrue(cluster.converge(_ -> true));
        assertTrue(cluster.storedAt(replicas.getLast(), KEY).isAlive(), "the value has reached the other replicas");
        cluster.pass(ScriptedCluster.DETECTION_MILLIS);
        assertNotNull(
                call(cluster, replicas.getFirst(), put(new Mutation.Delete())).writtenContext());
        await(
                "the purge",
                () -> IntStream.range(0, cluster.size())
                        .noneMatch(node -> cluster.storedAt(node, KEY).isKnown()));

        // The outage begins at once, so that no handoff can remove the value.
        assertTrue(cluster.network().deliverHeld() > 0, "a write was delayed");
        cluster.split(node -> replicas.contains(node) ? 0 : 1);
        cluster.pass(ScriptedCluster.DETECTION_MILLIS);
        Outcome read = call(cluster, fallback, new ClientOperation.Get(KEY, 0));
        assertEquals(List.of(), cluster.violations());
        return assertInstanceOf(Outcome.Read.class, read).object().siblings().stream()
                .filter(Sibling::isValue)
                .map(sibling -> Objects.requireNonNull(sibling.value()))
                .toList();
    }

    private static boolean isWrite(Message message) {
        return message instanceof ReplicaRequest.Change || message instanceof RunRequest.Changes;
    }

    private ClientOperation put(Mutation mutation) {
        var id = new OperationId(1, OperationId.firstSequenceAt(world.wallMillis()) + ++operations);
        return new ClientOperation.Put(KEY, mutation, null, id, AttemptCount.ONLY, 0);
    }

    private Outcome call(ScriptedCluster cluster, int node, ClientOperation operation) {
        List<Outcome> outcomes = new ArrayList<>();
        cluster.submit(node, operation, outcomes::add);
        await("a reply", () -> !outcomes.isEmpty());
        return outcomes.getFirst();
    }

    private void await(String subject, BooleanSupplier condition) {
        world.runUntil(world.nanos() + WAIT_MILLIS_MAX * World.MILLI, condition);
        assertTrue(condition.getAsBoolean(), "timeout while waiting for " + subject);
    }
}
