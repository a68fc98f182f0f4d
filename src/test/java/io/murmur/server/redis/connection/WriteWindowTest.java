package io.murmur.server.redis.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.capacity.FixedCapacity;
import io.murmur.capacity.PullLag;
import io.murmur.capacity.Room;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class WriteWindowTest {

    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private final FixedCapacity capacity = new FixedCapacity();
    private final ArrayDeque<Runnable> timers = new ArrayDeque<>();
    private final List<String> turns = new ArrayList<>();
    private long nanos;
    private final PullLag lag = new PullLag();
    private final WriteWindow window = new WriteWindow(capacity, 0, lag, () -> nanos);

    private WriteWindow.Ticket waiting(String name, long bytes) {
        WriteWindow.Ticket ticket = window.newTicket(bytes);
        assertFalse(ticket.tryEnter());
        ticket.await(timers::add, isAdmitted -> turns.add(name + (isAdmitted ? " starts" : " fails")));
        return ticket;
    }

    @Test
    void writesWaitForEvictionAndStartInOrder() {
        capacity.setRoom(0, Room.EVICTION_BEHIND);
        waiting("first", 1);
        waiting("gone", 1).leave();
        timers.remove().run();
        assertEquals(List.of(), turns);

        capacity.setRoom(0, Room.FREE);
        waiting("second", 1);
        timers.remove().run();
        assertEquals(List.of("first starts", "second starts"), turns);
        assertTrue(timers.isEmpty());
    }

    @Test
    void bytesInFlightAreLimited() {
        WriteWindow.Ticket large = window.newTicket(2 * WriteWindow.BYTES_MIN);
        assertTrue(large.tryEnter());
        WriteWindow.Ticket first = waiting("first", WriteWindow.BYTES_MIN);
        waiting("second", 1);

        large.leave();
        large.leave();
        assertEquals(List.of("first starts"), turns);
        first.leave();
        assertEquals(List.of("first starts", "second starts"), turns);
    }

    @Test
    void stuckWriteDoesNotHoldUpOthers() {
        WriteWindow.Ticket stuck = window.newTicket(WriteWindow.BYTES_MIN);
        assertTrue(stuck.tryEnter());
        waiting("first", WriteWindow.BYTES_MIN);
        waiting("second", 1);
        nanos += WriteWindow.STALL_NANOS;
        timers.remove().run();
        stuck.leave();
        timers.remove().run();
        assertEquals(List.of("first starts"), turns);
    }

    @Test
    void eachWaitIsBounded() {
        capacity.setRoom(0, Room.EVICTION_BEHIND);
        waiting("first", 1);
        nanos += NANOS_PER_SECOND;
        waiting("second", 1);
        nanos = WriteWindow.WAIT_SECONDS_MAX * NANOS_PER_SECOND;
        timers.remove().run();
        assertEquals(List.of("first fails"), turns);

        capacity.setRoom(0, Room.HEADROOM);
        timers.remove().run();
        assertEquals(List.of("first fails", "second starts"), turns);
    }

    private void writeWithoutFetch() {
        WriteWindow.Ticket ticket = window.newTicket(WriteWindow.BYTES_MIN);
        assertTrue(ticket.tryEnter());
        lag.record(1, nanos);
        ticket.leave();
    }

    @Test
    void passiveWritesWaitUntilEarlierOnesAreFetched() {
        writeWithoutFetch();
        waiting("first", 1);
        nanos += UnfetchedWrites.COUNTED_NANOS / 2;
        timers.remove().run();
        assertEquals(List.of(), turns);

        lag.record(0, nanos);
        timers.remove().run();
        assertEquals(List.of("first starts"), turns);
    }

    @Test
    void passiveWritesWaitForAPullThatTakesSeconds() {
        writeWithoutFetch();
        waiting("first", 1);
        nanos += 4 * NANOS_PER_SECOND;
        timers.remove().run();

        assertEquals(List.of(), turns);
    }

    @Test
    void replicasThatFetchNothingDoNotStopPassiveWrites() {
        writeWithoutFetch();
        WriteWindow.Ticket first = waiting("first", WriteWindow.BYTES_MIN);
        nanos += UnfetchedWrites.COUNTED_NANOS;
        timers.remove().run();
        assertEquals(List.of("first starts"), turns);

        nanos += UnfetchedWrites.LAG_NANOS_MAX;
        first.leave();
        assertTrue(window.newTicket(1).tryEnter());
    }
}
