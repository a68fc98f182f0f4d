package io.murmur.server.redis.move;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.access.KnownCommands;
import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.cluster.namespace.KeyMove;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.ReadRepair;
import io.murmur.cluster.namespace.ReplicationProtocol;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Request;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// Tests [ChangedKeys] and [CommandGate] while the namespace `m` moves from `raft` to `active`.
final class ChangedKeysTest {

    private static final long TICKET = 7;
    private static final Key KEY = Key.of("m:key");
    private static final Namespace OTHER = Namespace.raft("default", 2, true);

    private Namespaces namespaces = in(KeyMove.Phase.COPYING);
    private long nanos;
    private final ChangedKeys changes = new ChangedKeys(() -> namespaces, 250, Safeguards.ALL);
    private final CommandGate gate =
            new CommandGate(() -> namespaces, KnownCommands.TABLE, () -> nanos, Safeguards.ALL);

    private static Namespaces in(KeyMove.Phase phase) {
        var target = new Namespace(
                "m", 2, 2, ConflictRule.SIBLINGS, true, ReplicationProtocol.ACTIVE, ReadRepair.BLOCKING, false);
        return new Namespaces(OTHER, List.of(Namespace.raft("m", 2, true)))
                .whileMoving(new KeyMove("m", true, phase, 1, 1), new Namespaces(OTHER, List.of(target)), 3);
    }

    @Test
    void notesOnlyTheSourceAndRepeatsAPageWhoseReplyWasLost() {
        changes.begin(TICKET);
        changes.onGroupRowChanged(KEY);
        changes.onGroupRowChanged(Key.of("other"));
        changes.onLeaderlessRowChanged(Key.of("m:copied"));

        var page = new ChangedKeys.Page(List.of(KEY), true);
        assertEquals(page, changes.take(TICKET, 1));
        assertEquals(page, changes.take(TICKET, 1));
        assertEquals(new ChangedKeys.Page(List.of(), true), changes.take(TICKET, 2));
        assertNull(changes.take(TICKET + 1, 3));
    }

    @Test
    void endsTheTicketInsteadOfExceedingItsMemory() {
        changes.begin(TICKET);
        List.of("m:1", "m:2", "m:3").forEach(name -> changes.onGroupRowChanged(Key.of(name)));
        assertNull(changes.take(TICKET, 1));
    }

    private boolean admits(String command) {
        return gate.admits(Request.of(command.split(" ", -1)), true);
    }

    @Test
    void holdsEveryCommandThatCanUseTheNamespace() {
        namespaces = in(KeyMove.Phase.PAUSED);
        for (String command : List.of(
                "GET m:k",
                "MSET a 1 m:k 2",
                "KV.ONCE id SEQ 1 KV.FENCE 5 INCR m:k",
                "SCAN 0",
                "FLUSHALL",
                "EVAL script 0",
                "MULTI",
                "EXEC",
                "XINFO STREAM m:k",
                "WATCH m:k")) {
            assertFalse(admits(command), command);
        }
        for (String command : List.of(
                "GET k", "EVAL script 1 k", "PING", "PUBLISH m:k hello", "KV.MOVE SETTLE 1", "GET", "NOSUCH m:k")) {
            assertTrue(admits(command), command);
        }
    }

    @Test
    void reportsTheMeanLatencyOfEachWriteOnce() {
        gate.writeLatency().add(TimeUnit.MILLISECONDS.toNanos(2), 3);
        gate.writeLatency().add(TimeUnit.MILLISECONDS.toNanos(10), 1);
        assertEquals(4_000, gate.writeLatency().takeMeanMicros());
        assertEquals(0, gate.writeLatency().takeMeanMicros());
    }

    @Test
    void slowsOnlyWritesAndOnlyWhileTheMoverLives() {
        gate.renew(0, 1);
        assertTrue(admits("SET m:k v"));
        assertFalse(admits("SET m:k v"));
        assertTrue(admits("GET m:k"));
        assertTrue(admits("SET k v"));
        assertTrue(admits("EXEC"));

        nanos += TimeUnit.SECONDS.toNanos(5);
        assertTrue(admits("SET m:k v"));
        assertTrue(admits("SET m:k v"));
    }
}
