package io.murmur.leaderless.replica;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.features.Feature;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.execution.ProgramResult;
import io.murmur.leaderless.execution.TestRunners;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.rows.ElementRows;
import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.rows.RowLimits;
import io.murmur.leaderless.rows.RowVersion;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.type.collection.RemoveElements;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.testing.Seeds;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Delivers heads and rows one by one, as repair and handoff may, and checks that no command shows a part of a write.
class PartialWriteTest {
    private static final Key PASSIVE = Key.of("passive:k");
    private static final Key ACTIVE = Key.of("k");
    private static final RowLimits SMALL = new RowLimits(2, 4, 0);
    private static final int GROUPS = 4;
    private static final int FIELDS = 3;

    private RowLane writer = new RowLane(1, SMALL, Safeguards.ALL);
    private RowLane reader = new RowLane(2, SMALL, Safeguards.ALL);
    private long sequence;

    /// Runs a command as a coordinator does when no other replica replies, and returns null if it is refused.
    private @Nullable Reply runAlone(RowLane lane, Key key, String... commands) {
        List<Request> requests = requestsOf(key, commands);
        var request = new ReplicaRequest.Execute(
                RowLane.ROUTING,
                List.of(key),
                TestRunners.programOf(requests).encode(),
                new OperationId(77, ++sequence),
                false,
                key.equals(PASSIVE) ? new PartitionClock() : null,
                false,
                true);
        ReplicaReply reply = lane.handle(request);
        for (int step = 0; step < 1_000 && reply instanceof ReplicaReply.Postponed; step++) {
            reply = lane.handle(request);
        }
        if (reply instanceof ReplicaReply.Executed executed) {
            return ProgramResult.decode(executed.result()).reply();
        }
        assertEquals(new ReplicaReply.Refused(1, Refusal.BEHIND), reply);
        return null;
    }

    private static List<Request> requestsOf(Key key, String... commands) {
        String name = key.equals(PASSIVE) ? "passive:k" : "k";
        return Stream.of(commands)
                .map(command -> Request.of(command.replace("KEY", name).split(" ", -1)))
                .toList();
    }

    /// Returns the values of some fields, with `-` for a missing one, or `refused`.
    private String read(RowLane lane, Key key, String fields) {
        return runAlone(lane, key, "HMGET KEY " + fields) instanceof Reply.Array(var values)
                ? values.stream()
                        .map(value -> value instanceof Reply.Bulk bulk ? new String(bulk.bytes(), UTF_8) : "-")
                        .collect(Collectors.joining(" "))
                : "refused";
    }

    private void share(Key key, String command) {
        runAlone(writer, key, command);
        reader.pull(writer, key);
    }

    private void deliver(Key key, String... fields) {
        reader.mergeFrom(writer, key);
        Stream.of(fields).forEach(field -> reader.mergeFrom(writer, ElementRows.keyOf(key, Value.of(field))));
    }

    /// The fields `a` and `b` are in the head, and the others have rows.
    private void shareLargeHash(Key key) {
        share(key, "HSET KEY a 1 b 1");
        share(key, "HSET KEY c 1 d 1");
    }

    @ParameterizedTest
    @CsvSource({
        "HSET KEY e 2 f 2, e, 1 1 1 1 2 2",
        "HSET KEY c 2 d 2, d, 1 1 2 2 - -",
        "HSET KEY a 2 c 2, a, 2 1 2 1 - -",
        "HDEL KEY c d,     c, 1 1 - - - -",
        "HDEL KEY a d,     a, - 1 1 - - -"
    })
    void passiveReadShowsEarlierStateUntilTheWriteIsWhole(String write, String arrived, String whole) {
        shareLargeHash(PASSIVE);
        runAlone(writer, PASSIVE, write);
        deliver(PASSIVE, arrived);
        assertEquals("1 1 1 1 - -", read(reader, PASSIVE, "a b c d e f"));
        assertEquals(Reply.number(4), runAlone(reader, PASSIVE, "HLEN KEY"));
        reader.pull(writer, PASSIVE);
        assertEquals(whole, read(reader, PASSIVE, "a b c d e f"));
    }

    @ParameterizedTest
    @CsvSource({"true, - -", "false, 2 -"})
    void hidesWriteThatMakesAKeyLarge(boolean isOn, String shown) {
        reader = new RowLane(2, SMALL, isOn ? Safeguards.ALL : Safeguards.without(Safeguard.HIDE_PARTIAL_WRITES));
        runAlone(writer, PASSIVE, "HSET KEY c 2 d 2 e 2");
        deliver(PASSIVE, "c");
        assertEquals(shown, read(reader, PASSIVE, "c d"));
    }

    @Test
    void smallCollectionKeepsItsValuesWhileALargerWriteIsHidden() {
        share(PASSIVE, "HSET KEY a 1 b 1");
        runAlone(writer, PASSIVE, "HSET KEY a 2 c 2 d 2");
        deliver(PASSIVE, "c");
        assertEquals("1 1 - -", read(reader, PASSIVE, "a b c d"));
        reader.pull(writer, PASSIVE);
        assertEquals("2 1 2 2", read(reader, PASSIVE, "a b c d"));
    }

    /// An earlier state could lack an acknowledged write, so the coordinator must ask another replica.
    @Test
    void quorumReadIsRefusedUntilTheWriteIsWhole() {
        shareLargeHash(ACTIVE);
        runAlone(writer, ACTIVE, "HSET KEY c 2 d 2");
        deliver(ACTIVE);
        assertEquals("1 1", read(reader, ACTIVE, "c d"), "a head alone shows nothing of the write");
        deliver(ACTIVE, "c");
        assertEquals("refused", read(reader, ACTIVE, "c d"));
        reader.pull(writer, ACTIVE);
        assertEquals("2 2", read(reader, ACTIVE, "c d"));
    }

    /// The rest may never arrive, and the key must not stay unavailable.
    @Test
    void showsWhatIsLeftOfAWriteWhoseNodeHasLostItsDisk() {
        shareLargeHash(ACTIVE);
        runAlone(writer, ACTIVE, "HSET KEY c 2 d 2");
        deliver(ACTIVE, "c");
        reader.learnOfNewDisks(node -> node.bits() != 3);
        assertEquals("refused", read(reader, ACTIVE, "c d"), "an unreachable replica may have the rest");
        reader.learnOfNewDisks(_ -> true);
        assertEquals("2 1", read(reader, ACTIVE, "c d"));
    }

    /// The hidden rows may include other writers' changes, which must not wait until the lost rows are void.
    @Test
    void passiveReadAsksOtherReplicasForAWriteWhoseNodeHasLostItsDisk() {
        shareLargeHash(PASSIVE);
        runAlone(writer, PASSIVE, "HSET KEY c 2 d 2");
        deliver(PASSIVE, "c");
        Value program = TestRunners.programOf(requestsOf(PASSIVE, "HLEN KEY")).encode();
        var firstTry = new ReplicaRequest.Execute(
                RowLane.ROUTING, List.of(PASSIVE), program, OperationId.NONE, true, new PartitionClock(), false, true);
        assertInstanceOf(ReplicaReply.Executed.class, reader.handle(firstTry));

        reader.learnOfNewDisks(_ -> true);

        assertInstanceOf(ReplicaReply.NeedsRows.class, reader.handle(firstTry));
        assertEquals("2 1", read(reader, PASSIVE, "c d"));
    }

    /// No row changes at that moment, but a client may have cached the earlier elements.
    @Test
    void reportsAChangeWhenHiddenElementsShow() {
        shareLargeHash(PASSIVE);
        runAlone(writer, PASSIVE, "HSET KEY c 2 d 2");
        deliver(PASSIVE, "c");
        assertEquals("1 1", read(reader, PASSIVE, "c d"));
        assertEquals(Set.of(), reader.changedKeys);

        reader.learnOfNewDisks(_ -> true);

        assertEquals("2 1", read(reader, PASSIVE, "c d"));
        assertEquals(Set.of(PASSIVE), reader.changedKeys);
    }

    @ParameterizedTest
    @CsvSource({"true, 1 1", "false, - 1"})
    void removalThatArrivesBeforeItsHeadDoesNotShow(boolean isOn, String shown) {
        reader = new RowLane(2, SMALL, isOn ? Safeguards.ALL : Safeguards.without(Safeguard.REMOVAL_NEEDS_HEAD));
        shareLargeHash(PASSIVE);
        runAlone(writer, PASSIVE, "HDEL KEY c d");
        reader.mergeFrom(writer, ElementRows.keyOf(PASSIVE, Value.of("c")));
        assertEquals(shown, read(reader, PASSIVE, "c d"));
    }

    @Test
    void wholeRemovalStaysHiddenWithAConcurrentOneThatHasArrivedInPart() {
        var other = new RowLane(3, SMALL, Safeguards.ALL);
        shareLargeHash(PASSIVE);
        other.pull(writer, PASSIVE);
        runAlone(writer, PASSIVE, "HDEL KEY c d");
        deliver(PASSIVE, "c");
        reader.merge(PASSIVE, other.write("HDEL passive:k c d"));
        assertEquals("1 1", read(reader, PASSIVE, "c d"));
        reader.pull(writer, PASSIVE);
        assertEquals("- -", read(reader, PASSIVE, "c d"));
    }

    /// The coordinator forwards a refused command to another replica.
    @Test
    void commandDoesNotWaitWhileManyHiddenElementsReturnToTheTree() {
        shareLargeHash(PASSIVE);
        String[] fields = IntStream.range(0, 1_100).mapToObj(i -> "f" + i).toArray(String[]::new);
        runAlone(writer, PASSIVE, "HSET KEY " + String.join(" 2 ", fields) + " 2");
        deliver(PASSIVE, fields);
        assertEquals("refused", read(reader, PASSIVE, "f0 f1099"));
        reader.maintain();
        assertEquals("2 2", read(reader, PASSIVE, "f0 f1099"));
    }

    @Test
    void otherWritesShowWhileOneIsHidden() {
        shareLargeHash(PASSIVE);
        runAlone(writer, PASSIVE, "HSET KEY c 2 d 2");
        deliver(PASSIVE, "c");
        assertEquals(Reply.number(2), runAlone(reader, PASSIVE, "HSET KEY e 3 f 3"));
        assertEquals("1 1 3 3", read(reader, PASSIVE, "c d e f"));
        writePlain(reader, PASSIVE, new RemoveElements(KeyType.HASH, List.of(Value.of("c"))));
        assertEquals("- 1 3 3", read(reader, PASSIVE, "c d e f"));
        reader.pull(writer, PASSIVE);
        assertEquals("- 2 3 3", read(reader, PASSIVE, "c d e f"));
    }

    private void writePlain(RowLane lane, Key key, Mutation write) {
        var id = new OperationId(77, ++sequence);
        assertInstanceOf(
                ReplicaReply.Executed.class,
                lane.handle(new ReplicaRequest.ExecuteWrite(RowLane.ROUTING, key, write, null, id, null, false)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"DEL KEY", "HDEL KEY c", "HSET KEY c 5"})
    void programDoesNotReplaceWhatItCouldNotRead(String write) {
        shareLargeHash(PASSIVE);
        runAlone(writer, PASSIVE, "HSET KEY c 2 d 2");
        deliver(PASSIVE, "c");
        assertNull(runAlone(reader, PASSIVE, "HGETALL KEY", write));
        reader.pull(writer, PASSIVE);
        assertEquals("2 2", read(reader, PASSIVE, "c d"));
    }

    @Test
    void plainDeleteRemovesAllOfAWriteThatHasArrivedInPart() {
        shareLargeHash(ACTIVE);
        runAlone(writer, ACTIVE, "HSET KEY c 2 d 2");
        deliver(ACTIVE, "c");
        writePlain(reader, ACTIVE, new Mutation.Delete());
        reader.pull(writer, ACTIVE);
        assertEquals("- - - -", read(reader, ACTIVE, "a b c d"));
    }

    @Test
    void hidesNothingWhileAnEarlierReleaseCouldReturn() {
        reader.features = feature -> feature != Feature.HIDDEN_WRITES;
        shareLargeHash(PASSIVE);
        runAlone(writer, PASSIVE, "HSET KEY c 2 d 2");
        deliver(PASSIVE, "c");
        assertEquals("2 1", read(reader, PASSIVE, "c d"));
    }

    /// The removals of a key's earlier life can outlast its head, and must not block a new replica.
    @Test
    void transferAcceptsARemovalThatTheHeadDoesNotCover() {
        shareLargeHash(ACTIVE);
        runAlone(writer, ACTIVE, "HDEL KEY c");
        Key row = ElementRows.keyOf(ACTIVE, Value.of("c"));
        var recreator = new RowLane(3, SMALL, Safeguards.ALL);
        runAlone(recreator, ACTIVE, "HSET KEY x 1 y 1 z 1");
        var newReplica = new RowLane(2, SMALL, Safeguards.ALL);
        var page = new RowDelta(recreator.object(0, ACTIVE), Map.of(row, writer.object(0, row)));
        assertInstanceOf(ReplicaReply.RowsHeld.class, newReplica.merge(ACTIVE, page));
        assertInstanceOf(ReplicaReply.Stored.class, newReplica.mergeFrom(writer, row));
    }

    /// Each write changes all fields of one group alike. Three replicas write, and exchange single objects at random.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void fieldsOfAGroupAreEqualInEveryRead(boolean isPassive) {
        Key key = isPassive ? PASSIVE : ACTIVE;
        int served = 0;
        Seeds seeds = Seeds.of(15, 2_000);
        for (long seed = seeds.first(); seed < seeds.first() + seeds.count(); seed++) {
            var random = new SplittableRandom(seed);
            var limits = new RowLimits(1 + random.nextInt(5), 4, 0);
            List<RowLane> lanes = LongStream.rangeClosed(1, 3)
                    .mapToObj(node -> new RowLane(node, limits, Safeguards.ALL))
                    .toList();
            // A count that a delete of the key has cut adds nothing until its sum arrives. So these keys stay.
            boolean counts = seed % 2 == 0;
            if (counts) {
                lanes.forEach(lane -> runAlone(lane, key, "HSET KEY kept 1"));
            }
            for (int step = 1; step <= 80; step++) {
                RowLane lane = lanes.get(random.nextInt(3));
                act(lane, lanes.get(random.nextInt(3)), key, step, counts, random);
                lanes.forEach(each -> each.advance(1));
                served +=
                        readGroups(lane, key, "seed " + seed + ", step " + step).equals("refused") ? 0 : 1;
            }
            for (int round = 0; round < 3; round++) {
                lanes.forEach(lane -> lanes.forEach(other -> pullIfPossible(lane, other, key)));
            }
            String end = readGroups(lanes.getFirst(), key, "seed " + seed);
            assertNotEquals("refused", end, "seed " + seed);
            assertEquals(end, readGroups(lanes.getLast(), key, "seed " + seed));
        }
        assertTrue(served > seeds.count() * 40, "only " + served + " reads were served");
    }

    private void act(RowLane lane, RowLane other, Key key, int step, boolean counts, SplittableRandom random) {
        int group = random.nextInt(GROUPS);
        switch (random.nextInt(12)) {
            case 0, 1 -> runAlone(lane, key, "HSET KEY " + fieldsOf(group, " " + step));
            case 2 -> runAlone(lane, key, "HDEL KEY " + fieldsOf(group, ""));
            case 3 ->
                runAlone(
                        lane,
                        key,
                        Stream.of(fieldsOf(group, "").split(" ", -1))
                                .map(field -> (counts ? "HINCRBY KEY " : "HSET KEY ") + field + " 100")
                                .toArray(String[]::new));
            case 4 -> pullIfPossible(lane, other, key);
            case 5, 6 -> lane.mergeFrom(other, key);
            default -> lane.mergeFrom(other, ElementRows.keyOf(key, Value.of("f" + group + random.nextInt(FIELDS))));
        }
    }

    private static void pullIfPossible(RowLane lane, RowLane other, Key key) {
        RowVersion known = lane.version(key);
        while (other.handle(new ReplicaRequest.ReadRows(RowLane.ROUTING, key, 0, VersionVector.EMPTY, known))
                        instanceof ReplicaReply.RowsHeld held
                && held.page() != null) {
            RowDelta page = held.page();
            lane.merge(key, page.withBase(VersionVector.EMPTY));
            if (!page.hasMore()) {
                return;
            }
            known = new RowVersion(known.head(), page.reached(), VersionVector.EMPTY);
        }
    }

    private static String fieldsOf(int group, String value) {
        return IntStream.range(0, FIELDS).mapToObj(i -> "f" + group + i + value).collect(Collectors.joining(" "));
    }

    private String readGroups(RowLane lane, Key key, String place) {
        String shown = read(
                lane,
                key,
                IntStream.range(0, GROUPS)
                        .mapToObj(group -> fieldsOf(group, ""))
                        .collect(Collectors.joining(" ")));
        List<String> values = List.of(shown.split(" ", -1));
        for (int i = 0; i < values.size(); i++) {
            assertEquals(values.get(i - i % FIELDS), values.get(i), place + ": " + shown);
        }
        return shown;
    }
}
