package io.murmur.server.redis.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.resp.Decoded;
import io.murmur.resp.RequestDecoder;
import io.murmur.resp.RequestLimits;
import io.murmur.server.redis.RedisServerSettings;
import io.murmur.server.redis.RedisServerSettings.ValueLimit;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests that large arguments are read one after the other, as far as the heap has space for them.
class LargeArgumentsTest {

    private static final int LARGE = RequestDecoder.LARGE_BYTES + 1;
    private static final int PATIENCE_MILLIS = 5_000;
    private static final int STALL_MILLIS = 30_000;
    private static final ConnectionLimits LIMITS = new ConnectionLimits(
            new RequestLimits(64 << 20, 32 << 20, 32, 256), 16, 16, 1 << 20, 64 << 20, STALL_MILLIS, PATIENCE_MILLIS);

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final AtomicInteger advanced = new AtomicInteger();
    private boolean areTaken = true;
    private final LargeArguments large = new LargeArguments(2L * LARGE, () -> areTaken);

    @AfterEach
    void close() {
        var _ = channel.close();
    }

    /// Creates a connection that has announced an `ECHO` whose argument has the given number of bytes.
    private InputBuffer announcing(int bytes) {
        InputBuffer input =
                new InputBuffer(LIMITS, () -> false, large, new ConnectionLoop(channel), advanced::incrementAndGet);
        send(input, "*2\r\n$4\r\nECHO\r\n$" + bytes + "\r\n");
        assertInstanceOf(Decoded.Announced.class, input.next());
        return input;
    }

    private static void send(InputBuffer input, String text) {
        input.add(Unpooled.copiedBuffer(text, StandardCharsets.ISO_8859_1));
    }

    private static Decoded finish(InputBuffer input, int bytes) {
        send(input, "x".repeat(bytes) + "\r\n");
        return input.next();
    }

    @Test
    void waitsForMemoryUntilEarlierRequestCompletes() {
        InputBuffer first = announcing(LARGE);
        InputBuffer second = announcing(LARGE);
        InputBuffer third = announcing(LARGE);
        assertTrue(first.isEmpty() && second.isEmpty());
        send(third, "x");
        assertFalse(third.isEmpty() || third.hasNext(true));

        assertInstanceOf(Decoded.Complete.class, finish(first, LARGE));
        channel.runPendingTasks();
        assertFalse(third.hasNext(true), "the first is not yet answered");
        Objects.requireNonNull(first.takeReservation()).release();
        channel.runPendingTasks();
        assertEquals(1, advanced.get());
        assertTrue(third.hasNext(true));
        assertInstanceOf(Decoded.Incomplete.class, third.next());
        assertInstanceOf(Decoded.Complete.class, finish(third, LARGE - 1));
    }

    @Test
    void countsTheMemoryOfAPostponedRequest() {
        InputBuffer input = announcing(LARGE);
        input.postpone(
                assertInstanceOf(Decoded.Complete.class, finish(input, LARGE)).request());
        assertTrue(input.heldBytes() >= LARGE);
        assertInstanceOf(Decoded.Complete.class, input.next());
        assertEquals(0, input.heldBytes());
    }

    @Test
    void refusesRequestThatWaitsTooLong() {
        InputBuffer first = announcing(LARGE * 9);
        InputBuffer second = announcing(LARGE);
        channel.advanceTimeBy(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
        assertEquals(1, advanced.get());
        var refused = assertInstanceOf(Decoded.Skipped.class, finish(second, LARGE));
        assertEquals("OVERLOADED", refused.error().code());
        assertInstanceOf(Decoded.Complete.class, finish(first, LARGE * 9));
    }

    @Test
    void slowSenderLosesReservationOnlyWhenOthersWait() {
        InputBuffer slow = announcing(LARGE * 2);
        send(slow, "x".repeat(LARGE));
        assertInstanceOf(Decoded.Incomplete.class, slow.next());
        pass(STALL_MILLIS);
        InputBuffer other = announcing(LARGE);
        assertFalse(other.isEmpty(), "it waits");
        pass(1_000);
        assertInstanceOf(Decoded.Complete.class, finish(other, LARGE));
        var refused = assertInstanceOf(Decoded.Skipped.class, finish(slow, LARGE));
        assertEquals("OVERLOADED", refused.error().code());
    }

    private void pass(long millis) {
        channel.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
        channel.runPendingTasks();
    }

    @Test
    void closedConnectionsReleaseTheirReservations() {
        InputBuffer first = announcing(LARGE * 2);
        InputBuffer second = announcing(LARGE);
        InputBuffer third = announcing(LARGE * 2);
        second.discard();
        first.discard();
        channel.runPendingTasks();
        assertInstanceOf(Decoded.Complete.class, finish(third, LARGE * 2));
    }

    /// Two requests that each hold a large argument and announce another one must not wait for each other.
    @Test
    void requestWithReservationCanExtendIt() {
        InputBuffer[] both = {
            new InputBuffer(LIMITS, () -> false, large, new ConnectionLoop(channel), () -> {}), announcing(LARGE)
        };
        send(both[0], "*3\r\n$4\r\nMSET\r\n$" + LARGE + "\r\n");
        assertInstanceOf(Decoded.Announced.class, both[0].next());
        send(both[0], "x".repeat(LARGE) + "\r\n$" + LARGE + "\r\n");
        assertInstanceOf(Decoded.Announced.class, both[0].next());
        assertInstanceOf(Decoded.Complete.class, finish(both[0], LARGE));
    }

    /// Small requests that follow a large request do not keep its memory reserved.
    @Test
    void releasesReservationWhenLargeRequestCompletes() {
        InputBuffer busy = announcing(LARGE * 2);
        assertInstanceOf(Decoded.Complete.class, finish(busy, LARGE * 2));
        var place = Objects.requireNonNull(busy.takeReservation());
        send(busy, "*1\r\n$4\r\nPI");
        assertInstanceOf(Decoded.Incomplete.class, busy.next());
        InputBuffer other = announcing(LARGE);
        pass(STALL_MILLIS / 10);
        place.release();
        pass(0);
        assertInstanceOf(Decoded.Complete.class, finish(other, LARGE));
        send(busy, "NG\r\n");
        assertInstanceOf(Decoded.Complete.class, busy.next());
        assertNull(busy.takeReservation());
    }

    @Test
    void rejectsLargeValuesUntilAllMembersSupportThem() {
        areTaken = false;
        var refused = assertInstanceOf(Decoded.Skipped.class, finish(announcing(LARGE), LARGE));
        assertEquals(
                "an argument of 1048577 bytes is too large, at most 1048576 are allowed",
                refused.error().message());
    }

    @Test
    void limitDependsOnHeapSize() {
        long room = RedisServerSettings.loopback().requestBytesMax() * 2;
        // These are the sizes that the JVM reports for heaps of 128, 192, 768 and 1,536 MiB with the serial
        // collector.
        assertEquals(new ValueLimit(2 << 20, false), ValueLimit.defaultForHeap(129_761_280, room));
        assertEquals(new ValueLimit(4 << 20, false), ValueLimit.defaultForHeap(194_641_920, room));
        assertEquals(new ValueLimit(16 << 20, false), ValueLimit.defaultForHeap(778_502_144, room));
        assertEquals(new ValueLimit(16 << 20, false), ValueLimit.defaultForHeap(1_557_004_288, room));
        assertEquals(new ValueLimit(1 << 20, false), ValueLimit.defaultForHeap(1 << 20, room));
        assertEquals(new ValueLimit(3 << 20, false), ValueLimit.defaultForHeap(778_502_144, (4 << 20) - 4096));
    }
}
