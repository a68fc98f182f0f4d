package io.murmur.transport.link;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.transport.wire.Frame;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Frames between two nodes over real sockets, with each driver that this machine has.
@ParameterizedClass
@ValueSource(booleans = {false, true})
final class FrameLinksTest {

    private static final String HOST = "127.0.0.1";
    private static final int FRAME_BYTES_MAX = 1_000;
    private static final long SECONDS_MAX = 20;

    private final BlockingQueue<Frame> taken = new LinkedBlockingQueue<>();
    private FrameLinks here;
    private FrameLinks there;

    @Parameter
    private boolean allowsIoUring;

    private FrameLinks.Rules rules(int connectionsMax) {
        return new FrameLinks.Rules(() -> connectionsMax, FRAME_BYTES_MAX, null, SocketDriver.choose(allowsIoUring));
    }

    @BeforeEach
    void listen() throws IOException {
        here = FrameLinks.listen(HOST, 0, rules(8), () -> taken::add);
        there = FrameLinks.listen(HOST, 0, rules(8), () -> taken::add);
    }

    @AfterEach
    void close() {
        here.close();
        there.close();
    }

    private static Frame frame(int number) {
        return Frame.ofOwned(new byte[] {(byte) number, 1, 2});
    }

    private void connect() throws InterruptedException {
        here.ensureConnected("there", 1, new FrameLinks.Place(HOST, there.port(), null), () -> {});
        await("the link opens", () -> here.send("there", frame(0)));
        assertTaken(frame(0));
    }

    private void assertTaken(Frame frame) throws InterruptedException {
        assertEquals(frame, taken.poll(SECONDS_MAX, TimeUnit.SECONDS));
    }

    @Test
    void deliversFramesInOrder() throws Exception {
        connect();
        for (int i = 0; i < 100; i++) {
            assertTrue(here.send("there", frame(i)));
        }
        for (int i = 0; i < 100; i++) {
            assertTaken(frame(i));
        }
    }

    @Test
    void refusesFramesOfOtherThreadsWhileItsThreadIsOccupied() throws Exception {
        connect();
        here.setOccupied(true);
        assertFalse(here.send("there", frame(1)));
        assertTrue(here.thread()
                .executor()
                .submit(() -> here.send("there", frame(2)))
                .get());
        here.setOccupied(false);
        assertTrue(here.send("there", frame(3)));
        assertTaken(frame(2));
        assertTaken(frame(3));
    }

    @Test
    void refusesFramesWhileTheOtherNodeDoesNotRead() throws Exception {
        connect();
        here.pause("there", 3_600_000);
        assertFalse(here.send("there", frame(1)));
        here.pause("there", 0);
        assertTrue(here.send("there", frame(2)));
        assertTaken(frame(2));
    }

    @Test
    void refusesFramesWithoutAConnection() {
        assertFalse(here.send("there", frame(1)));
    }

    @Test
    void reconnectsToANodeThatRestartedOnAnotherPort() throws Exception {
        connect();
        there.close();
        await("the link closes", () -> !here.send("there", frame(1)));
        there = FrameLinks.listen(HOST, 0, rules(8), () -> taken::add);
        taken.clear();
        connect();
        assertTrue(here.send("there", frame(2)));
        assertTaken(frame(2));
    }

    /// The connection to the earlier process seems open until the loss of its machine is noticed.
    @Test
    void connectsToANewProcessWhileTheOldLinkSeemsOpen() throws Exception {
        connect();
        try (FrameLinks next = FrameLinks.listen(HOST, 0, rules(8), () -> frame -> taken.add(frame(7)))) {
            await("a frame arrives", () -> {
                here.ensureConnected("there", 2, new FrameLinks.Place(HOST, next.port(), null), () -> {});
                here.send("there", frame(1));
                return taken.contains(frame(7));
            });
        }
    }

    @Test
    void triesUnannouncedPort() throws Exception {
        await("a frame arrives", () -> {
            here.tryToSend("there", new FrameLinks.Place(HOST, there.port(), null), frame(3));
            return frame(3).equals(taken.poll());
        });
        assertFalse(here.send("there", frame(4)), "it may be somebody else");
    }

    /// The host name of a restarted pod may not resolve for a while, or may resolve to the pod's old address.
    @ParameterizedTest
    @ValueSource(strings = {"nowhere.invalid", "127.0.0.99"})
    void findsNodeAtItsAnnouncedAddress(String stale) throws Exception {
        here.ensureConnected("there", 1, new FrameLinks.Place(stale, there.port(), HOST), () -> {});
        await("the link opens", () -> here.send("there", frame(0)));
        assertTaken(frame(0));
    }

    /// Another node may have that address in the meantime, and would otherwise receive the frames forever.
    @Test
    void dropsAddressThatHostNameDoesNotResolveTo() throws Exception {
        FrameLinks.Rules rules = rules(8);
        try (FrameLinks doubting = FrameLinks.listen(HOST, 0, rules, () -> taken::add, 500)) {
            await("the link opens", () -> {
                doubting.ensureConnected("there", 1, new FrameLinks.Place("127.0.0.99", there.port(), HOST), () -> {});
                return doubting.send("there", frame(0));
            });
            await("the link closes", () -> !doubting.send("there", frame(0)));
            doubting.ensureConnected("there", 1, new FrameLinks.Place(HOST, there.port(), HOST), () -> {});
            await("the link opens", () -> doubting.send("there", frame(1)));
        }
    }

    @Test
    void noticesAtOnceThatAProcessHasEnded() throws Exception {
        Semaphore ended = new Semaphore(0);
        here.ensureConnected("there", 1, new FrameLinks.Place(HOST, there.port(), null), ended::release);
        await("the link opens", () -> here.send("there", frame(0)));
        there.close();
        assertTrue(ended.tryAcquire(SECONDS_MAX, TimeUnit.SECONDS));
    }

    /// A connection may close while the process keeps running.
    @Test
    void doesNotMistakeALostConnectionForAProcessEnd() throws Exception {
        Semaphore ended = new Semaphore(0);
        try (ServerSocket other = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            here.ensureConnected("there", 1, new FrameLinks.Place(HOST, other.getLocalPort(), null), ended::release);
            other.accept().close();
            other.accept().close();
            await("the link closes", () -> !here.send("there", frame(0)));
            assertEquals(0, ended.availablePermits());
        }
    }

    @Test
    void closesConnectionsBeyondTheirLimit() throws Exception {
        try (FrameLinks narrow = FrameLinks.listen(HOST, 0, rules(1), () -> taken::add);
                Socket first = new Socket(InetAddress.getLoopbackAddress(), narrow.port());
                Socket second = new Socket(InetAddress.getLoopbackAddress(), narrow.port())) {
            assertTrue(first.isConnected());
            assertEquals(-1, second.getInputStream().read());
        }
    }

    @Test
    void closesConnectionsThatAreBeingAccepted() throws Exception {
        for (int i = 0; i < 50; i++) {
            FrameLinks ending = FrameLinks.listen(HOST, 0, rules(8), () -> taken::add);
            try (Socket fresh = new Socket(InetAddress.getLoopbackAddress(), ending.port())) {
                ending.close();
                fresh.setSoTimeout((int) TimeUnit.SECONDS.toMillis(SECONDS_MAX));
                assertTrue(isClosed(fresh));
            }
        }
    }

    @Test
    void isFullWhileTheReceiverDoesNotRead() throws Exception {
        assertFalse(here.isFull("there"));
        try (ServerSocket unread = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            here.ensureConnected("there", 1, new FrameLinks.Place(HOST, unread.getLocalPort(), null), () -> {});
            await("the link opens", () -> here.send("there", frame(0)));
            assertFalse(here.isFull("there"));
            Frame large = Frame.ofOwned(new byte[1 << 20]);
            // While this runs on the thread of the links, the buffer cannot drain between the two assertions.
            Runnable fill = () -> {
                assertFalse(IntStream.range(0, 100).allMatch(_ -> here.send("there", large)));
                assertTrue(here.isFull("there"));
            };
            here.thread().executor().submit(fill).get();
        }
    }

    @Test
    void isFullWhileItsThreadIsBusy() throws Exception {
        Semaphore busy = new Semaphore(0);
        Semaphore free = new Semaphore(0);
        Consumer<Frame> intake = _ -> {
            busy.release();
            free.acquireUninterruptibly();
        };
        try (FrameLinks slow = FrameLinks.listen(HOST, 0, rules(8), () -> intake)) {
            slow.ensureConnected("there", 1, new FrameLinks.Place(HOST, there.port(), null), () -> {});
            await("the link opens", () -> slow.send("there", frame(0)));
            there.ensureConnected("slow", 1, new FrameLinks.Place(HOST, slow.port(), null), () -> {});
            await("the link opens", () -> there.send("slow", frame(0)));
            assertTrue(busy.tryAcquire(SECONDS_MAX, TimeUnit.SECONDS));
            Frame large = Frame.ofOwned(new byte[1 << 20]);
            boolean taken = true;
            for (int i = 0; taken && i < 100; i++) {
                taken = slow.send("there", large);
            }
            free.release();
            assertFalse(taken);
        }
    }

    @Test
    void closesAConnectionThatSendsNoFrames() throws Exception {
        connect();
        try (Socket stranger = new Socket(InetAddress.getLoopbackAddress(), there.port())) {
            stranger.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            stranger.setSoTimeout((int) TimeUnit.SECONDS.toMillis(SECONDS_MAX));
            assertTrue(isClosed(stranger));
        }
        assertTrue(here.send("there", frame(3)));
        assertTaken(frame(3));
    }

    /// Returns whether the connection was closed or reset.
    private static boolean isClosed(Socket stranger) {
        try {
            return stranger.getInputStream().read() < 0;
        } catch (SocketTimeoutException open) {
            return false;
        } catch (IOException reset) {
            return true;
        }
    }

    @Test
    void namesTheSettingOfAPortInUse() {
        IOException refused = assertThrows(
                IOException.class, () -> FrameLinks.listen(HOST, there.port(), rules(8), () -> taken::add));
        assertTrue(String.valueOf(refused.getMessage()).contains("murmur.ports.links"));
    }
}
