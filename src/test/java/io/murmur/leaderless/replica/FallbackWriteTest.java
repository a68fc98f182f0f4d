package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.leaderless.execution.TestRunners;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.rows.RowLimits;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Request;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the writes of a fallback node to keys that it has handed off in an earlier outage.
class FallbackWriteTest {
    private static final Key KEY = Key.of("sloppy:k");
    private static final RowLimits ROWS = new RowLimits(2, 64, 1_000);

    private final RowLane replica = new RowLane(1, ROWS, Safeguards.ALL);
    private RowLane fallback = new RowLane(RowLane.FALLBACK, ROWS, Safeguards.ALL);
    private long operations;

    @ParameterizedTest
    @ValueSource(strings = {"APPEND sloppy:k more", "SET sloppy:k second NX", "GETSET sloppy:k second"})
    void refusesCommandThatWouldReplaceWhatItHasHandedOff(String command) {
        fallback.features = feature -> feature.level() < 19;
        fallback.run("SET sloppy:k first");
        handOff(KEY);

        assertEquals(new ReplicaReply.Refused(1, Refusal.NOT_AN_OWNER), fallback.handle(program(command)));
    }

    @Test
    void destroysWhatItHasHandedOffWithoutTheSafeguard() {
        fallback = new RowLane(RowLane.FALLBACK, ROWS, Safeguards.without(Safeguard.REFUSE_HANDED_OFF_KEY));
        fallback.features = feature -> feature.level() < 19;
        fallback.run("SET sloppy:k first");
        handOff(KEY);
        fallback.run("APPEND sloppy:k more");
        handOff(KEY);

        assertEquals(List.of("more"), valuesAtReplica());
    }

    private ReplicaRequest.Execute program(String command) {
        List<Request> commands = List.of(Request.of(command.split(" ", -1)));
        return new ReplicaRequest.Execute(
                RowLane.ROUTING,
                TestRunners.keysOf(commands),
                TestRunners.programOf(commands).encode(),
                new OperationId(99, ++operations),
                false);
    }

    private void handOff(Key key) {
        replica.mergeFrom(fallback, key);
        fallback.handle(
                new ReplicaRequest.Release(RowLane.ROUTING, key, ObjectDigest.contentOf(fallback.object(0, key))));
        assertEquals(StoredObject.ABSENT, fallback.object(0, key));
    }

    private List<String> valuesAtReplica() {
        return replica.object(0, KEY).siblings().stream()
                .map(sibling ->
                        new String(Objects.requireNonNull(sibling.value()).bytes(), StandardCharsets.UTF_8))
                .sorted()
                .toList();
    }
}
