package io.murmur.client;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.client.reply.Reply;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Closes a client while its node holds back the replies for the key `active:slow`.
@Timeout(60)
final class ClosingTest {
    private static final String SLOW = "active:slow";

    private final CompletableFuture<Boolean> hasArrived = new CompletableFuture<>();
    private final CompletableFuture<String> slowReply = new CompletableFuture<>();
    private ScriptedNode node;
    private MurmurClient db;

    @BeforeEach
    void connect() throws IOException {
        node = new ScriptedNode(command -> {
            if (command.contains(SLOW)) {
                hasArrived.complete(true);
                return slowReply.join();
            }
            return command.getFirst().equals("EXEC") ? "*1\r\n+OK\r\n" : null;
        });
        db = node.connect("");
    }

    @AfterEach
    void stop() throws IOException {
        slowReply.complete(ScriptedNode.HANG_UP);
        db.close();
        node.close();
    }

    /// Closes the client on another thread, and returns as soon as it refuses new calls.
    private CompletableFuture<Void> beginClosing() {
        CompletableFuture<Void> closed = CompletableFuture.runAsync(db::close, Thread::startVirtualThread);
        await("the client refuses calls", () -> {
            try {
                db.call("PING");
                return false;
            } catch (NotExecutedException refusal) {
                assertTrue(refusal.getMessage().contains("the client is closed"), refusal::getMessage);
                return true;
            }
        });
        return closed;
    }

    @ParameterizedTest
    @ValueSource(strings = {"async", "pipeline", "session"})
    void callsUnderWayFinish(String form) {
        AsyncCommands commands = switch (form) {
            case "async" -> db.async();
            case "pipeline" -> db.pipeline();
            default -> db.session().async();
        };
        List<CompletableFuture<Long>> calls =
                IntStream.range(0, 20).mapToObj(_ -> commands.incr(SLOW)).toList();
        hasArrived.join();

        CompletableFuture<Void> closed = beginClosing();
        assertFalse(closed.isDone());
        slowReply.complete(":7\r\n");
        closed.join();

        calls.forEach(call -> assertEquals(7, call.join()));
        assertEquals(20, node.count("INCR"));
    }

    @Test
    void transactionUnderWayReadsAndCommits() {
        CompletableFuture<CompletableFuture<Void>> closing = new CompletableFuture<>();

        List<Reply> replies = db.transaction(tx -> {
            closing.complete(beginClosing());
            tx.set("key", tx.get("key"));
        });

        assertEquals(List.of(Reply.string("OK")), replies);
        closing.join().join();
    }

    /// The timeout of this test is shorter than that of the client, so closing must not wait for the latter.
    @Test
    void blockingCommandIsEnded() {
        CompletableFuture<?> popped = db.async().blpop(Duration.ZERO, SLOW);
        hasArrived.join();
        db.close();
        assertInstanceOf(OutcomeUnknownException.class, failureOf(popped));
    }

    @Test
    void callsFailWhenTheGraceHasPassed() {
        CompletableFuture<Long> count = db.async().incr(SLOW);
        hasArrived.join();
        db.closeWithin(Duration.ZERO);
        assertInstanceOf(OutcomeUnknownException.class, failureOf(count));
    }

    @Test
    void interruptedThreadDoesNotWait() {
        CompletableFuture<Long> count = db.async().incr(SLOW);
        hasArrived.join();
        Thread.currentThread().interrupt();
        db.close();
        assertTrue(Thread.interrupted());
        assertInstanceOf(OutcomeUnknownException.class, failureOf(count));
    }

    @Test
    void callbackMayCloseTheClient() {
        CompletableFuture<Void> closed = db.async().incr(SLOW).thenRun(db::close);
        slowReply.complete(":1\r\n");
        closed.join();
        assertInstanceOf(NotExecutedException.class, failureOf(db.async().incr("later")));
    }

    private static Throwable failureOf(CompletableFuture<?> future) {
        return future.handle((_, failure) -> failure).join().getCause();
    }
}
