package io.murmur.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.hyperloglog.HyperLogLog;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogAdd;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogAddition;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogView;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.testing.Tier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Tests HyperLogLogs with real actors, data directories and frames. Elements added through different nodes must be
/// merged, and the number of additions that are stored as siblings must stay small.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class HyperLogLogPathTest {

    private static final int ROUNDS = Tier.choose(24, 60);

    private ThreeNodes trio;

    private final Clients clients = new Clients();
    private Key key;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        trio = new ThreeNodes(folder);
    }

    @AfterAll
    void stop() throws Exception {
        trio.close();
    }

    @BeforeEach
    void chooseKey(TestInfo test) {
        key = Key.of(test.getDisplayName());
    }

    private static HyperLogLog of(Stream<String> elements) {
        return HyperLogLog.ofElements(elements.map(element -> element.getBytes(StandardCharsets.UTF_8))
                .toList());
    }

    private Outcome put(int node, Mutation mutation) {
        return trio.ask(node, clients.put(node, key, mutation));
    }

    private long add(int node, String... elements) {
        Outcome outcome = put(node, new HyperLogLogAdd(of(Stream.of(elements))));
        return assertInstanceOf(Outcome.Written.class, outcome).number();
    }

    private StoredObject read(int node) {
        return assertInstanceOf(Outcome.Read.class, trio.ask(node, new ClientOperation.Get(key, 0)))
                .object();
    }

    private HyperLogLog seen(int node) {
        return Objects.requireNonNull(
                HyperLogLogView.of(read(node), ConflictRule.SIBLINGS, System.currentTimeMillis()));
    }

    @Test
    void countsElementsAddedThroughAllNodes() {
        for (int round = 0; round < ROUNDS; round++) {
            assertEquals(1, add(round % 3, "visitor" + round), "round " + round);
            assertEquals(0, add((round + 1) % 3, "visitor" + round), "round " + round);
        }
        HyperLogLog all = of(IntStream.range(0, ROUNDS).mapToObj(round -> "visitor" + round));
        for (int node = 0; node < 3; node++) {
            assertEquals(all, seen(node));
        }
        long standing = read(0).siblings().stream()
                .map(HyperLogLogAddition::sketchOf)
                .filter(Objects::nonNull)
                .count();
        assertEquals(List.of(), standing <= 8 ? List.of() : List.of(standing), "they are united again and again");
    }

    @Test
    void doesNotReviveDeletedElements() {
        for (int round = 0; round < ROUNDS; round++) {
            add(round % 3, "old" + round);
        }
        put(1, new Mutation.Delete());
        for (int round = 0; round < ROUNDS; round++) {
            add(round % 3, "new" + round % 2);
        }
        assertEquals(of(Stream.of("new0", "new1")), seen(2));
    }

    @Test
    void refusesKeysOfOtherTypes() {
        put(0, Mutation.set(Value.of("a string")));
        for (int node = 0; node < 3; node++) {
            assertEquals(new Outcome.Failed(Failure.WRONG_TYPE), put(node, new HyperLogLogAdd(HyperLogLog.EMPTY)));
        }
    }
}
