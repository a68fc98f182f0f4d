package io.murmur.actor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class InboxTest {

    private final AtomicInteger calls = new AtomicInteger();
    private final List<Integer> received = new ArrayList<>();

    private Inbox<Integer> inbox(int capacity) {
        Inbox<Integer> inbox = new Inbox<>(capacity);
        inbox.attach(calls::incrementAndGet);
        inbox.drain(1, received::add);
        calls.set(0);
        return inbox;
    }

    @Test
    void wakesItsActorOnceForManyCommands() {
        Inbox<Integer> inbox = inbox(10);
        inbox.offer(1);
        inbox.offer(2);
        inbox.offer(3);
        assertEquals(1, calls.get());
        inbox.drain(10, received::add);
        assertEquals(List.of(1, 2, 3), received);
        inbox.offer(4);
        assertEquals(2, calls.get());
    }

    @Test
    void wakesItsActorWhenTheSenderHasFinishedOrFailed() {
        Inbox<Integer> inbox = inbox(10);
        assertThrows(
                IllegalStateException.class,
                () -> Inbox.wakeAfter(() -> {
                    inbox.offer(1);
                    inbox.offer(2);
                    assertEquals(0, calls.get());
                    throw new IllegalStateException();
                }));
        assertEquals(1, calls.get());
    }

    @Test
    void deliversUrgentCommandsFirst() {
        Inbox<Integer> inbox = inbox(10);
        inbox.offer(1);
        inbox.offerFirst(2);
        inbox.offer(3);
        inbox.offerFirst(4);
        assertEquals(1, calls.get());
        inbox.drain(3, received::add);
        assertEquals(List.of(2, 4, 1), received);
        assertEquals(2, calls.get());
    }

    @Test
    void countsTheBytesOfWaitingCommands() {
        Inbox<Integer> inbox = new Inbox<>(10, command -> command);
        inbox.offer(30);
        inbox.offerFirst(4);
        assertEquals(34, inbox.bytes());
        inbox.drainWhile(10, command -> false);
        assertEquals(30, inbox.bytes());
    }

    @Test
    void refusesCommandsBeyondItsCapacity() {
        Inbox<Integer> inbox = inbox(2);
        assertTrue(inbox.offer(1));
        assertTrue(inbox.offer(2));
        assertFalse(inbox.offer(3));
        assertEquals(2, inbox.size());
        inbox.drain(1, received::add);
        assertTrue(inbox.offer(4));
        inbox.drain(10, received::add);
        assertEquals(List.of(1, 2, 4), received);
    }

    @Test
    void wakesItsActorAgainForCommandsLeftByABatch() {
        Inbox<Integer> inbox = inbox(10);
        inbox.offer(1);
        inbox.offer(2);
        inbox.drain(1, received::add);
        assertEquals(2, calls.get());
        inbox.drain(1, received::add);
        assertEquals(List.of(1, 2), received);
        assertEquals(2, calls.get());
    }

    @Test
    void doesNotWakeItsActorWhileItIsHeld() {
        Inbox<Integer> inbox = inbox(10);
        inbox.offer(1);
        inbox.drainAndHold(10, received::add);
        inbox.offer(2);
        inbox.offer(3);
        assertEquals(1, calls.get());
        inbox.release();
        assertEquals(2, calls.get());
        inbox.drainAndHold(1, received::add);
        inbox.release();
        assertEquals(3, calls.get());
        inbox.drainAndHold(10, received::add);
        inbox.release();
        assertEquals(3, calls.get());
        inbox.offer(4);
        assertEquals(4, calls.get());
        assertEquals(List.of(1, 2, 3), received);
    }

    @Test
    void keepsCommandsThatTheActorDoesNotTake() {
        Inbox<Integer> inbox = inbox(10);
        inbox.offer(1);
        inbox.offer(2);
        inbox.offer(3);
        inbox.drainAndHold(10, command -> {
            received.add(command);
            return command < 2;
        });
        assertEquals(List.of(1, 2), received);
        inbox.release();
        inbox.drain(10, received::add);
        assertEquals(List.of(1, 2, 3), received);
    }

    @Test
    void wakesANewActorForWaitingCommands() {
        Inbox<Integer> inbox = new Inbox<>(10);
        inbox.offer(1);
        inbox.attach(calls::incrementAndGet);
        assertEquals(1, calls.get());
        inbox.drain(10, received::add);
        assertEquals(List.of(1), received);
    }

    /// An actor may find the inbox empty just when another thread adds a command and considers the actor awake. The
    /// wake-up call must not be lost then. Four threads add commands, and the actor works only when it is woken.
    @Test
    void losesNoCommandBetweenThreads() throws InterruptedException {
        assertNoCommandIsLost(inbox -> inbox.drain(64, received::add));
    }

    /// The same for an actor that holds its inbox while it works.
    @Test
    void losesNoCommandBetweenThreadsWhileHeld() throws InterruptedException {
        assertNoCommandIsLost(inbox -> {
            inbox.drainAndHold(64, received::add);
            inbox.release();
        });
    }

    private void assertNoCommandIsLost(Consumer<Inbox<Integer>> work) throws InterruptedException {
        int each = 20_000;
        int submitters = 4;
        Inbox<Integer> inbox = new Inbox<>(each * submitters);
        Semaphore wakeUps = new Semaphore(0);
        inbox.attach(wakeUps::release);
        List<Thread> threads = IntStream.range(0, submitters)
                .mapToObj(_ -> Thread.ofPlatform().start(() -> {
                    for (int i = 0; i < each; i++) {
                        inbox.offer(i);
                    }
                }))
                .toList();
        while (received.size() < each * submitters) {
            assertTrue(wakeUps.tryAcquire(30, TimeUnit.SECONDS), () -> "asleep with " + inbox.size() + " waiting");
            work.accept(inbox);
        }
        for (Thread thread : threads) {
            thread.join();
        }
        assertEquals(0, inbox.size());
    }
}
