package io.murmur.actor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.event.NoLogging;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import scala.concurrent.ExecutionContext;

/// The behaviour that Pekko expects of a scheduler.
final class DueSchedulerTest {

    private static final ExecutionContext HERE = ExecutionContext.fromExecutor(Runnable::run);
    private static final Duration SOON = Duration.ofMillis(20);
    private static final long SECONDS_MAX = 20;

    private final DueScheduler scheduler = new DueScheduler(
            ConfigFactory.empty(), NoLogging.getInstance(), Thread.ofPlatform().factory());

    @AfterEach
    void close() {
        scheduler.close();
    }

    @Test
    void runsTimersInTheOrderOfTheirDueTimes() throws Exception {
        BlockingQueue<String> fired = new LinkedBlockingQueue<>();
        Cancellable later = scheduler.scheduleOnce(Duration.ofDays(1), () -> fired.add("last"), HERE);
        scheduler.scheduleOnce(SOON, () -> fired.add("first"), HERE);
        scheduler.scheduleOnce(SOON.multipliedBy(3), () -> fired.add("second"), HERE);
        assertEquals("first", fired.poll(SECONDS_MAX, TimeUnit.SECONDS));
        assertEquals("second", fired.poll(SECONDS_MAX, TimeUnit.SECONDS));
        assertTrue(later.cancel(), "the later timer is still waiting");
    }

    @Test
    void repeatsUntilItIsCancelled() throws Exception {
        CountDownLatch thrice = new CountDownLatch(3);
        Cancellable repeated = scheduler.scheduleWithFixedDelay(Duration.ZERO, SOON, thrice::countDown, HERE);
        assertTrue(thrice.await(SECONDS_MAX, TimeUnit.SECONDS));
        assertTrue(repeated.cancel());
        assertTrue(repeated.isCancelled());
    }

    @Test
    void alignsLongTimersToTheSameMoment() {
        long second = 1_000_000_000;
        long due = 3 * second;
        for (long set : List.of(due - second, due - second - 100_000_000, due - second - 239_000_000)) {
            assertEquals(due, set + DueScheduler.roundedDelayNanos(second, set));
        }
        assertEquals(second - 1, DueScheduler.roundedDelayNanos(second - 1, 1));
    }

    /// The timer is set again 2 ms after it was due, each time.
    @Test
    void aRepeatedTimerKeepsItsInterval() {
        long second = 1_000_000_000;
        assertEquals(second - 2_000_000, DueScheduler.roundedDelayNanos(second, 2_000_000));
    }

    /// Otherwise each terminated actor system would leave a thread behind that keeps the process alive.
    @Test
    void endsWithItsActorSystem() throws Exception {
        ActorSystem system = ActorSystem.create(
                "ending",
                ConfigFactory.parseString("pekko.scheduler.implementation = " + DueScheduler.class.getName())
                        .withFallback(ConfigFactory.defaultReference()));
        system.scheduler().scheduleOnce(Duration.ofDays(1), () -> {}, system.dispatcher());
        List<Thread> threads = Thread.getAllStackTraces().keySet().stream()
                .filter(any -> any.getName().startsWith("ending-"))
                .toList();
        assertTrue(threads.stream().anyMatch(any -> any.getName().startsWith("ending-scheduler")));
        system.terminate();
        for (Thread thread : threads) {
            thread.join(TimeUnit.SECONDS.toMillis(SECONDS_MAX));
            assertFalse(thread.isAlive(), thread.getName());
        }
    }

    @Test
    void refusesTimersAfterClose() {
        scheduler.close();
        assertThrows(IllegalStateException.class, () -> scheduler.scheduleOnce(SOON, () -> {}, HERE));
    }
}
