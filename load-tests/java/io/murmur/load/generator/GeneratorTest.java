package io.murmur.load.generator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.load.codec.Codec;
import io.murmur.load.codec.Encrypted;
import io.murmur.load.codec.KeySpace;
import io.murmur.load.codec.RespCodec;
import io.murmur.load.fake.FakeNode;
import io.murmur.testing.Full;
import io.murmur.transport.tls.Certificates;
import io.murmur.transport.tls.TestCertificates;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
final class GeneratorTest {

    private static final KeySpace SPACE = new KeySpace(500, 100);

    private final Map<String, String> stored = new ConcurrentHashMap<>();
    private final AtomicLong commands = new AtomicLong();

    @Test
    void writesEachKeyOnceAndReadsAll() throws Exception {
        try (FakeNode node = new FakeNode(0, this::answer)) {
            Tally filled = run(node, 0, 0, 60_000, Round.Purpose.FILL).tally();
            assertEquals(500, filled.done());
            assertEquals(500, stored.size());
            assertEquals(500, commands.get());
            // At a fixed rate, requests count even if a busy machine answers them after the round.
            Generator.Outcome read = run(node, 100, 2_500, 200, Round.Purpose.MEASURE);
            assertTrue(read.tally().done() > 0);
            assertEquals(0, read.tally().missing());
            assertEquals(0, read.tally().refused());
            assertEquals(200_000_000, read.nanos());
        }
    }

    @Test
    void countsMissingValuesAndRefusals() throws Exception {
        try (FakeNode node = new FakeNode(0, this::answer)) {
            assertEquals(500, once(node.address(), 1, 100).missing());
        }
        try (FakeNode node = new FakeNode(0, _ -> "-OVERLOADED\r\n")) {
            Tally tally = once(node.address(), 1, 0);
            assertEquals(500, tally.refused());
            assertEquals(0, tally.done());
        }
    }

    /// A pause of the store delays all requests that become due during the pause, although only a few of them are
    /// in flight.
    @Test
    void openLoopMeasuresLatencyFromDueTime() throws Exception {
        long pauseMillis = 400;
        AtomicLong pausedAt = new AtomicLong();
        try (FakeNode node = new FakeNode(0, command -> {
            long now = System.nanoTime();
            pausedAt.compareAndSet(0, now + TimeUnit.MILLISECONDS.toNanos(200));
            long fromNanos = pausedAt.get();
            long untilNanos = fromNanos + TimeUnit.MILLISECONDS.toNanos(pauseMillis);
            while (System.nanoTime() > fromNanos && System.nanoTime() < untilNanos) {
                LockSupport.parkNanos(untilNanos - System.nanoTime());
            }
            return answer(command);
        })) {
            Tally open = run(node, 0, 500, 1_000, Round.Purpose.MEASURE).tally();
            assertTrue(open.done() >= 490 && open.done() <= 501, () -> "done " + open.done());
            // Of 500 requests, 200 became due in the pause. Half of them waited for more than half of the
            // pause.
            assertTrue(open.latencyMillis(85) > pauseMillis * 0.4, () -> "p85 " + open.latencyMillis(85));
            assertTrue(open.latencyMillis(100) > pauseMillis * 0.8, () -> "max " + open.latencyMillis(100));
            assertEquals(0, open.unanswered());
        }
    }

    @Test
    void matchesAnswersToPipelinedRequests() throws Exception {
        try (FakeNode node = new FakeNode(0, this::answer)) {
            assertEquals(500, once(node.address(), 16, 0).done());
            stored.keySet().removeIf(key -> key.endsWith("7"));
            Tally read = once(node.address(), 16, 100);
            assertEquals(450, read.done());
            assertEquals(50, read.missing());
            assertEquals(0, read.unanswered());
        }
    }

    /// The first replies may arrive together with the last messages of the TLS handshake.
    @Test
    @Full
    void encryptsRequestsAndAnswers(@TempDir Path folder) throws Exception {
        SSLContext context = Certificates.read(new TestCertificates(folder).issue("node", "127.0.0.1"))
                .context();
        ServerSocket server = context.getServerSocketFactory().createServerSocket();
        try (FakeNode node = new FakeNode(server, 0, this::answer)) {
            Supplier<Codec> encrypted = () -> new Encrypted(new RespCodec(SPACE, 0, 0), context);
            assertEquals(500, once(node.address(), encrypted, 100, 16, 0).done());
            assertEquals(500, once(node.address(), encrypted, 100, 16, 100).done());
        }
    }

    /// The server replies only after ten requests have arrived.
    @Test
    void sendsPipelinedRequestsWithoutWaiting() throws Exception {
        int depth = 10;
        try (ServerSocket server = new ServerSocket(0, 2, InetAddress.getLoopbackAddress())) {
            Thread.startVirtualThread(() -> answerTogether(server, depth));
            Thread.startVirtualThread(() -> answerTogether(server, depth));
            InetSocketAddress address = new InetSocketAddress(server.getInetAddress(), server.getLocalPort());
            assertEquals(500, once(address, depth, 100).missing());
        }
    }

    /// Serves one connection until it is closed, and replies to `requests` requests at a time.
    private static void answerTogether(ServerSocket server, int requests) {
        byte[] answers = "$-1\r\n".repeat(requests).getBytes(StandardCharsets.US_ASCII);
        int requestBytes = "*2\r\n$3\r\nGET\r\n$16\r\nkey:000000000042\r\n".length();
        try (Socket socket = server.accept()) {
            while (socket.getInputStream().readNBytes(requests * requestBytes).length > 0) {
                socket.getOutputStream().write(answers);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void brokenConnectionFailsRound() throws Exception {
        AtomicLong answers = new AtomicLong();
        try (FakeNode node = new FakeNode(0, command -> answers.incrementAndGet() > 50 ? "?\r\n" : answer(command))) {
            assertThrows(IOException.class, () -> run(node, 0, 0, 10_000, Round.Purpose.MEASURE));
        }
    }

    private String answer(List<String> command) {
        commands.incrementAndGet();
        if (command.getFirst().equals("SET")) {
            stored.put(command.get(1), command.get(2));
            return "+OK\r\n";
        }
        String value = stored.get(command.get(1));
        return value == null ? "$-1\r\n" : "$" + value.length() + "\r\n" + value + "\r\n";
    }

    private static Generator.Outcome run(
            FakeNode node, int readPercent, double perSecond, long millis, Round.Purpose aim)
            throws IOException, InterruptedException {
        return run(new Round(
                List.of(node.address()),
                _ -> new RespCodec(SPACE, 0, 0),
                SPACE,
                2,
                8,
                1,
                readPercent,
                perSecond,
                0,
                millis,
                aim));
    }

    private static Tally once(InetSocketAddress address, int depth, int readPercent)
            throws IOException, InterruptedException {
        return once(address, () -> new RespCodec(SPACE, 0, 0), 2, depth, readPercent);
    }

    /// Reads or writes each key once.
    private static Tally once(
            InetSocketAddress address, Supplier<Codec> codecs, int connections, int depth, int readPercent)
            throws IOException, InterruptedException {
        return run(new Round(
                        List.of(address),
                        _ -> codecs.get(),
                        SPACE,
                        1,
                        connections,
                        depth,
                        readPercent,
                        0,
                        0,
                        60_000,
                        Round.Purpose.FILL))
                .tally();
    }

    private static Generator.Outcome run(Round round) throws IOException, InterruptedException {
        return new Generator().run(round, RoundListener.NONE);
    }
}
