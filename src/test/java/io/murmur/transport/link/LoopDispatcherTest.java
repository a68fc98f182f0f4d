package io.murmur.transport.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.actor.Inbox;
import io.netty.channel.DefaultEventLoop;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class LoopDispatcherTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final ActorTestKit kit = ActorTestKit.create();
    private final DefaultEventLoop loop = new DefaultEventLoop();
    private final LoopDispatcher dispatcher = new LoopDispatcher(kit.system(), new LinkThread(loop, SocketDriver.NIO));

    @AfterEach
    void shutDown() {
        stopLoop();
        kit.shutdownTestKit();
    }

    private void stopLoop() {
        var _ = loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
    }

    @Test
    void runsActorOnTheLoopUnlessThatIsOccupiedOrHasEnded() {
        TestProbe<Boolean> isOnLoop = kit.createTestProbe();
        var actor = kit.spawn(
                Behaviors.<String>receiveMessage(_ -> {
                    isOnLoop.ref().tell(loop.inEventLoop());
                    return Behaviors.same();
                }),
                dispatcher.register());
        actor.tell("first");
        actor.tell("second");
        assertEquals(List.of(true, true), isOnLoop.receiveSeveralMessages(2, TIMEOUT));

        Semaphore longCommand = new Semaphore(0);
        loop.execute(() -> {
            actor.tell("queued");
            dispatcher.setOccupied(true);
            actor.tell("later");
            longCommand.acquireUninterruptibly();
        });
        try {
            assertEquals(List.of(false, false), isOnLoop.receiveSeveralMessages(2, TIMEOUT));
        } finally {
            dispatcher.setOccupied(false);
            longCommand.release();
        }

        stopLoop();
        actor.tell("last");
        assertFalse(isOnLoop.receiveMessage(TIMEOUT));
    }

    @Test
    void wakesActorAfterTheWholePipeline() {
        TestProbe<Integer> sizes = kit.createTestProbe();
        Inbox<Integer> inbox = new Inbox<>(16, _ -> 0, dispatcher::wake);
        inbox.attach(() -> sizes.ref().tell(inbox.size()));
        inbox.release();

        loop.execute(() -> IntStream.range(0, 16).forEach(inbox::offer));

        assertEquals(List.of(0, 16), sizes.receiveSeveralMessages(2, TIMEOUT));
    }

    @Test
    void reportsFatalErrors() {
        TestProbe<Throwable> errors = kit.createTestProbe();
        loop.execute(() -> Thread.currentThread()
                .setUncaughtExceptionHandler((_, error) -> errors.ref().tell(error)));
        dispatcher.execute(() -> {
            throw new StackOverflowError();
        });
        assertInstanceOf(StackOverflowError.class, errors.receiveMessage(TIMEOUT));
    }
}
