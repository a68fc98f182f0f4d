package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.features.Feature;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.execution.ProgramResult;
import io.murmur.leaderless.execution.TestRunners;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.rows.RowLimits;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.resp.Request;
import io.murmur.testing.Full;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks that a command within the limits finishes however slow its replicas are, and that a larger one has no effect.
class LargeCommandTest {
    private static final int LARGE = 1_100;
    private static final long SLOW_MILLIS = 100_000;
    private static final String MEBIBYTE = "v".repeat(1 << 20);
    private static final ReplicaReply REFUSED = new ReplicaReply.Refused(1, Refusal.TOO_MANY_ELEMENTS);

    private final ThreeNodes nodes = new ThreeNodes("k", false, Safeguards.ALL);
    private final RowLane lane = new RowLane(1, RowLimits.DEFAULT, Safeguards.ALL);
    private long sequence;

    /// The timeout of these nodes is one second.
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        ""                   | SADD k NAMES                                            | 1100
        SADD k NAMES         | SREM k NAMES                                            | 1100
        ZADD k 1 other PAIRS | ZREMRANGEBYRANK k 1 -1                                  | 1100
        SADD k NAMES         | SUNIONSTORE k k                                         | 1100
        ""                   | EVAL for_i=1,1100_do_redis.call('SADD',KEYS[1],i)_end_return_7 1 k | 7
        """)
    void largeCommandOutlastsItsTimeout(String before, String command, String reply) {
        nodes.run(before.isEmpty() ? "" : "a " + expand(before));
        int ticket = nodes.submit("a " + expand(command));

        nodes.deliverUntil(LargeCommandTest::hasTime);
        nodes.stall(SLOW_MILLIS);
        nodes.deliverUntil(ReplicaRequest.MergeRows.class::isInstance);
        nodes.stall(SLOW_MILLIS);

        assertEquals(
                2,
                nodes.underWay().stream()
                        .filter(ReplicaRequest.MergeRows.class::isInstance)
                        .count());
        nodes.deliverUntil(_ -> false);
        assertEquals(reply, nodes.replyTo(ticket));
    }

    @Test
    void smallCommandKeepsItsTimeout() {
        int ticket = nodes.submit("a SADD k " + names(1_000));

        nodes.deliverUntil(ReplicaRequest.MergeRows.class::isInstance);
        nodes.stall(1_100);

        assertEquals("UNKNOWN", nodes.replyTo(ticket));
    }

    @Test
    void lostRowsOfALargeCommandArriveAfterAll() {
        int ticket = nodes.submit("a " + expand("SADD k NAMES"));
        nodes.deliverUntil(ReplicaRequest.MergeRows.class::isInstance);
        nodes.loseMessages();

        nodes.run("wait 2000");

        assertEquals("1100", nodes.replyTo(ticket));
        assertTrue(nodes.objectAt("b").hasRows());
    }

    @Test
    void removalOfFewLargeValuesAsksForTime() {
        assertInstanceOf(ReplicaReply.Executed.class, execute(false, "HSET k other 1 " + largeFields(2)));

        assertEquals(new ReplicaReply.NeedsTime(1), execute(true, "HDEL k f0 f1"));
    }

    /// The time limit of the runner is one second.
    @ParameterizedTest
    @CsvSource({"SUNIONSTORE k k, 9, false", "SUNIONSTORE k k, 11, true", "SADD k one, 2, true"})
    void onlyALargeWriteMayRunTenTimesAsLong(String command, int seconds, boolean isStopped) {
        lane.run("SADD k " + names(3 * LARGE));
        var nanos = new AtomicLong();
        lane.runner = TestRunners.create(Safeguards.ALL, () -> nanos.getAndSet(TimeUnit.SECONDS.toNanos(seconds)));

        String reply = textOf(command.startsWith("SADD") ? execute(false, command, command) : execute(false, command));

        assertEquals(isStopped, reply.contains("time-max"), reply);
    }

    @Test
    void commandThatAsksForTimeCountsAgainstTheTimeOfItsBatch() {
        var nanos = new AtomicLong();
        lane.runner = TestRunners.create(Safeguards.ALL, () -> nanos.getAndSet(TimeUnit.MILLISECONDS.toNanos(100)));

        assertEquals(new ReplicaReply.NeedsTime(1), execute(true, expand("SADD k NAMES")));
        assertEquals(new ReplicaReply.Postponed(1), execute(true, "SADD k one"));
    }

    @Test
    void replicaAsksForNoTimeDuringAnUpgrade() {
        lane.features = feature -> feature != Feature.EXTENDED_TIME;

        assertInstanceOf(ReplicaReply.Executed.class, execute(true, expand("SADD k NAMES")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "HSET k small 1"})
    void commandBeyondTheLimitsChangesNothing(String before) {
        if (!before.isEmpty()) {
            lane.run(before);
        }
        var objects = List.copyOf(lane.objects.values());

        assertEquals(REFUSED, write(50_001, "v"));
        assertEquals(REFUSED, write(25, MEBIBYTE));

        assertEquals(objects, List.copyOf(lane.objects.values()));
    }

    @Test
    @Full
    void valuesMayUseTheWholeLimitOfBytes() {
        assertInstanceOf(ReplicaReply.Executed.class, write(24, MEBIBYTE));
        assertInstanceOf(ReplicaReply.Executed.class, write(24, MEBIBYTE));
    }

    @Test
    @Full
    void transactionMayUseTheWholeLimitOfElementsWithALongKey() {
        String key = "k".repeat(120);
        String first = "SADD " + key + " "
                + IntStream.range(0, 25_000).mapToObj(i -> "%036d".formatted(i)).collect(Collectors.joining(" "));

        assertEquals(REFUSED, execute(false, first, "SADD other " + names(25_001)));
        assertFalse(lane.object(0, Key.of(key)).isKnown());

        assertEquals("25000 25000", textOf(execute(false, first, "SADD " + key + "2 " + names(25_000))));
    }

    private static boolean hasTime(Message message) {
        return (message instanceof ReplicaRequest.Execute program && !program.mayAskForTime())
                || (message instanceof ReplicaRequest.ExecuteWrite write && !write.mayAskForTime());
    }

    private ReplicaReply execute(boolean mayAskForTime, String... lines) {
        List<Request> commands =
                Stream.of(lines).map(line -> Request.of(line.split(" ", -1))).toList();
        return Objects.requireNonNull(lane.handle(new ReplicaRequest.Execute(
                RowLane.ROUTING,
                TestRunners.keysOf(commands),
                TestRunners.programOf(commands).encode(),
                new OperationId(9, ++sequence),
                false,
                null,
                mayAskForTime,
                false)));
    }

    private ReplicaReply write(int fields, String text) {
        Value value = Value.of(text);
        var put = new PutElements(
                KeyType.HASH,
                IntStream.range(0, fields)
                        .mapToObj(i -> new PutElements.Entry(Value.of("f" + i), value))
                        .toList());
        return Objects.requireNonNull(lane.handle(new ReplicaRequest.ExecuteWrite(
                RowLane.ROUTING, Key.of("k"), put, null, new OperationId(9, ++sequence), null, false)));
    }

    private static String textOf(ReplicaReply reply) {
        return PlainCommands.textOf(ProgramResult.decode(
                        assertInstanceOf(ReplicaReply.Executed.class, reply).result())
                .reply());
    }

    /// An underscore stands for white space inside an argument.
    private static String expand(String command) {
        return command.replace("NAMES", names(LARGE))
                .replace("PAIRS", pairs(LARGE))
                .replace('_', '\t');
    }

    private static String names(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).collect(Collectors.joining(" "));
    }

    private static String pairs(int count) {
        return IntStream.range(0, count).mapToObj(i -> i + " " + i).collect(Collectors.joining(" "));
    }

    private static String largeFields(int count) {
        return IntStream.range(0, count).mapToObj(i -> "f" + i + " " + MEBIBYTE).collect(Collectors.joining(" "));
    }
}
