package io.murmur.client.internal.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.client.reply.Reply;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests how the calls of a pipeline are combined into batches, and what happens when a batch fails.
final class PipelineTest {

    private static final Reply ONE = Reply.integer(1);
    private static final Reply QUEUED = Reply.string("QUEUED");

    private final ScriptedTransport nodes = new ScriptedTransport("");
    private final Sequencer pipeline = new Sequencer(TimeUnit.MILLISECONDS.toNanos(ScriptedTransport.TIMEOUT_MILLIS));

    private void add(Object... words) {
        nodes.dispatcher.submit(nodes.callOf(Request.of(Command.of(words))).inPipeline(pipeline), 0);
    }

    private void push(String key, int count) {
        IntStream.range(0, count).forEach(value -> add("RPUSH", key, value));
    }

    /// Lets the pipeline send, and returns the latest attempt.
    private Attempt next() {
        nodes.pass(10);
        return nodes.sent.getLast();
    }

    private static int sizeOf(Attempt attempt) {
        return Math.max(1, attempt.commands().size() - 2);
    }

    private void answer(Attempt batch, Reply last) {
        nodes.answer(batch, QUEUED, last);
    }

    /// Answers the next batch after some time, and returns its size.
    private int serveNext(int millis, Reply each) {
        Attempt batch = next();
        nodes.pass(millis);
        answer(batch, Reply.list(Collections.nCopies(sizeOf(batch), each)));
        return sizeOf(batch);
    }

    private List<Outcome.Kind> kinds() {
        return nodes.outcomes.stream().map(Outcome::kind).toList();
    }

    @Test
    void batchesGrowWhileTheyAreQuickEvenIfTheLeaderIsFarAway() {
        push("list", 5_000);

        assertEquals(
                List.of(32, 128, 512, 2_048, 2_048, 232),
                IntStream.range(0, 6).mapToObj(_ -> serveNext(200, ONE)).toList());
        assertEquals(6, nodes.sent.size());
    }

    @Test
    void batchesOfQuickCommandsStayLargeOnABusyMachine() {
        push("list", 5_000);
        List.of(0, 0, 100, 100, 100).forEach(millis -> serveNext(millis, ONE));

        assertEquals(256, serveNext(0, ONE));
    }

    @Test
    void batchesShrinkAfterSlowCommandsAndLargeReplies() {
        push("list", 5_000);
        serveNext(0, ONE);

        assertEquals(128, serveNext(100, ONE));
        assertEquals(128, serveNext(100, ONE));
        assertEquals(32, serveNext(0, Reply.string(new byte[100_000])));
        assertEquals(10, serveNext(0, ONE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"paxos:list", "active:list"})
    void keysWithoutTransactionsTakeOneCommandAtATime(String key) {
        push(key, 3);

        assertEquals(1, next().commands().size());
        assertEquals(1, nodes.sent.size());
    }

    @Test
    void leaderlessBatchHasOnlyMergingWritesOfOneKeyAndIsNeverRepeated() {
        nodes.features = List.of("leaderless-commands");
        nodes.pass(2_500);
        push("active:list", 3);
        add("LLEN", "active:list");
        Attempt batch = next();
        assertEquals(3, sizeOf(batch));
        assertEquals(List.of("EXEC"), ModelTransport.textOf(batch).getLast());

        nodes.lose(batch, true);
        next();
        assertEquals(
                List.of(Outcome.Kind.UNKNOWN, Outcome.Kind.UNKNOWN, Outcome.Kind.UNKNOWN, Outcome.Kind.NOT_EXECUTED),
                kinds());
        assertEquals(1, nodes.sent.size());

        List.of("active:{1}a", "active:{1}b").forEach(key -> push(key, 2));
        next();
        assertEquals(
                List.of(3, 2, 2), nodes.sent.stream().map(PipelineTest::sizeOf).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"INCR read-all:k", "SREM active:k m", "ZADD active:k nx 1 m", "SET active:k v"})
    void leaderlessWritesThatABatchWouldChangeGoAlone(String command) {
        nodes.features = List.of("leaderless-commands");
        nodes.pass(2_500);
        IntStream.range(0, 3).forEach(_ -> add((Object[]) command.split(" ", -1)));

        assertEquals(1, next().commands().size());
        assertEquals(1, nodes.sent.size());
    }

    @Test
    void sendsNoBatchesUntilAllNodesCanRetryTransactions() {
        nodes.features = List.of();
        nodes.pass(2_500);
        push("list", 3);

        assertEquals(1, next().commands().size());
        assertEquals(1, nodes.sent.size());
    }

    @Test
    void keysShareABatchOnlyIfTheyMayShareATransaction() {
        List.of("a", "b", "spread:{1}a", "spread:{1}b", "spread:{2}a").forEach(key -> push(key, 2));
        next();

        assertEquals(
                List.of(4, 4, 2), nodes.sent.stream().map(PipelineTest::sizeOf).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"OOM full", "TOOLARGE reply", "DISKFULL full", "EXECABORT discarded"})
    void refusedBatchIsSplitUntilEachCommandHasItsOwnReply(String refusal) {
        push("list", 32);
        answer(next(), Reply.error(refusal));
        Attempt smaller = next();
        assertEquals(8, sizeOf(smaller));
        nodes.answer(smaller, Reply.error(refusal));

        List<List<String>> alone = ModelTransport.textOf(next());
        assertEquals(1, alone.size());
        assertEquals("0", alone.getFirst().getLast());
        assertEquals(List.of(), nodes.outcomes);
    }

    @Test
    void batchThatMayHaveRunIsOnlyRepeatedAsAWhole() {
        push("list", 2);
        add("LLEN", "list");
        Attempt first = next();
        nodes.lose(first, true);
        answer(next(), Reply.error("EXECABORT Transaction discarded because of previous errors: OVERLOADED user"));
        assertEquals(ModelTransport.textOf(first), ModelTransport.textOf(next()));
        answer(next(), Reply.error("EXECABORT Transaction discarded because of previous errors."));
        push("list", 1);
        next();

        assertEquals(
                List.of(
                        Outcome.Kind.UNKNOWN,
                        Outcome.Kind.UNKNOWN,
                        Outcome.Kind.NOT_EXECUTED,
                        Outcome.Kind.NOT_EXECUTED),
                kinds());
        assertNull(nodes.outcomes.get(2).retry());

        Identity second = Objects.requireNonNull(nodes.outcomes.get(1).retry());
        Attempt again = nodes.submit(
                nodes.callOf(Request.of(Command.of("RPUSH", "list", 1))).asRetryOf(second));
        answer(again, Reply.list(List.of(ONE, Reply.integer(2), ONE)));
        assertEquals(ModelTransport.textOf(first), ModelTransport.textOf(again));
        assertEquals(Reply.integer(2), nodes.outcomes.getLast().reply());
    }

    @Test
    void batchIsNotSplitAfterAnInternalErrorOfTheNode() {
        push("list", 2);
        answer(next(), Reply.error("ERR internal error, see the log of the node. The command may or may not have"));
        next();

        assertEquals(List.of(Outcome.Kind.UNKNOWN, Outcome.Kind.UNKNOWN), kinds());
        assertEquals(1, nodes.sent.size());
    }

    @Test
    void batchOfReadsNeedsNoOperationId() {
        add("GET", "key");
        add("GET", "key");
        nodes.lose(next(), true);

        assertEquals(List.of("EXEC"), ModelTransport.textOf(next()).getLast());
        assertEquals(2, nodes.sent.size());
    }

    @Test
    void closingEndsSentAndWaitingCalls() {
        push("list", 2);
        next();
        push("list", 1);
        add("RENAME", "other", "third");
        add("PING");
        nodes.dispatcher.close();

        assertEquals(2, Collections.frequency(kinds(), Outcome.Kind.UNKNOWN));
        assertEquals(3, Collections.frequency(kinds(), Outcome.Kind.NOT_EXECUTED));
    }
}
