package io.murmur.lab.proxy;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.heartbeat.LinkOffered;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.config.settings.NodePlace;
import io.murmur.leaderless.operation.message.Envelope;
import io.murmur.load.target.Ports;
import io.murmur.machine.NodeId;
import io.murmur.tool.PortProbe;
import io.murmur.transport.wire.FrameEncoder;
import io.murmur.transport.wire.FrameHeader;
import io.murmur.transport.wire.FrameLimits;
import io.murmur.transport.wire.FrameSerializer;
import io.murmur.transport.wire.FramedMessage;
import io.murmur.transport.wire.Timing;
import io.murmur.transport.wire.message.MessageKind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.random.RandomGenerator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.apache.pekko.protobufv3.internal.ByteString;
import org.apache.pekko.remote.ContainerFormats.SelectionEnvelope;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests the proxy between plain sockets that represent three nodes. `PlaygroundIT` tests it between real nodes.
@Timeout(60)
final class FaultProxyTest {

    private static final int CALLEE = 2;

    private final List<Integer> ports = Ports.free(6);
    private final List<Transit> seen = new CopyOnWriteArrayList<>();
    private final List<Socket> sockets = new ArrayList<>();

    @AutoClose
    private final ServerSocket callee = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());

    @AutoClose
    private final FaultProxy proxy = new FaultProxy(IntStream.range(0, 3)
            .mapToObj(node -> new FaultProxy.Route(
                    ports.get(node),
                    linkPort(node),
                    new NodePlace.BehindProxy(callee.getLocalPort(), callee.getLocalPort())))
            .toList());

    private record Connection(Socket caller, Socket callee) {}

    FaultProxyTest() throws IOException {
        proxy.listen(CALLEE);
        proxy.setObserver(seen::add);
    }

    @AfterEach
    void closeSockets() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    private int linkPort(int node) {
        return ports.get(3 + node);
    }

    private Connection connect() throws IOException {
        Connection connection =
                new Connection(new Socket(InetAddress.getLoopbackAddress(), linkPort(CALLEE)), callee.accept());
        sockets.addAll(List.of(connection.caller(), connection.callee()));
        return connection;
    }

    /// Returns a length-prefixed frame in which `node` announces `port`.
    private static byte[] frameOf(int node, int port) {
        FrameHeader header =
                new FrameHeader(ClusterId.NONE, new Envelope.Peer(new NodeId(100 + node), 1, 1), null, 1, 1);
        byte[] frame = new FrameEncoder(FrameLimits.DEFAULT)
                .encode(header, List.of(new FramedMessage(new LinkOffered(port), Timing.NONE)))
                .frames()
                .getFirst()
                .bytes();
        return ByteBuffer.allocate(Integer.BYTES + frame.length)
                .putInt(frame.length)
                .put(frame)
                .array();
    }

    private static void assertPasses(Connection connection, byte[] message) throws IOException {
        connection.caller().getOutputStream().write(message);
        assertArrayEquals(message, connection.callee().getInputStream().readNBytes(message.length));
    }

    /// `dev` and the lab start nodes while they probe ports and restart listeners.
    @Test
    void listensAgainImmediatelyAfterStopping() throws Exception {
        StartingProcesses processes = new StartingProcesses();
        processes.start();
        try {
            for (int restart = 0; restart < 100; restart++) {
                assertPasses(connect(), frameOf(0, linkPort(0)));
                proxy.stopListening(CALLEE);
                assertNull(PortProbe.bindError("127.0.0.1", linkPort(CALLEE)));
                proxy.listen(CALLEE);
            }
        } finally {
            processes.stop();
        }
    }

    @Test
    void cutAffectsOnlySenderWithMatchingNodeId() throws IOException {
        assertPasses(connect(), frameOf(0, linkPort(0)));
        proxy.setQuality(0, CALLEE, LinkQuality.PERFECT.cut(true));
        Connection cut = connect();
        cut.caller().getOutputStream().write(frameOf(0, 1));
        cut.caller().close();
        assertEquals(0, cut.callee().getInputStream().readAllBytes().length);
        assertPasses(connect(), frameOf(1, linkPort(1)));
        int bytes = frameOf(0, 1).length;
        List<MessageKind> kinds = List.of(MessageKind.LINK_OFFERED);
        assertEquals(List.of(new Transit(0, CALLEE, bytes, kinds, 0), new Transit(1, CALLEE, bytes, kinds, 0)), seen);
    }

    @Test
    void limitsBandwidthOfOneLinkOnly() throws IOException {
        int bytes = frameOf(0, 1).length;
        proxy.setRate(0, CALLEE, 1_000L * bytes);
        assertPasses(connect(), frameOf(0, linkPort(0)));
        assertPasses(connect(), frameOf(1, linkPort(1)));
        // The idle link needs 1 ms for the frame. This time is computed, and not measured.
        assertEquals(
                List.of(1_000_000L, 0L), seen.stream().map(Transit::queuedNanos).toList());
    }

    /// Otherwise Pekko Cluster would keep gossiping over a link that is cut.
    @Test
    void identifiesPekkoProcessByFrameForActorSelection() {
        byte[] frame = frameOf(1, 1);
        byte[] selection = SelectionEnvelope.newBuilder()
                .setSerializerId(FrameSerializer.IDENTIFIER)
                .setEnclosedMessage(ByteString.copyFrom(frame, Integer.BYTES, frame.length - Integer.BYTES))
                .build()
                .toByteArray();
        byte[] envelope = ByteBuffer.allocate(34 + selection.length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(16, 6)
                .putInt(28, 28)
                .put(34, selection)
                .array();
        Senders senders = proxy.senders();

        assertEquals(Senders.UNKNOWN, senders.identify(Framing.REMOTING.frameIn(envelope), 7L));
        assertEquals(1, senders.identify(Framing.LINK.frameIn(frameOf(1, linkPort(1))), null));
        assertEquals(1, senders.identify(null, 7L));
    }

    @Test
    void keepsOrderUnderJitterAndDeliversEverythingBeforeClosing() throws IOException {
        proxy.setQuality(0, CALLEE, new LinkQuality(2, 2, 0.01, false));
        Connection connection = connect();
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        sent.writeBytes(frameOf(0, linkPort(0)));
        IntStream.rangeClosed(1, 300).forEach(port -> sent.writeBytes(frameOf(0, port)));
        sent.writeTo(connection.caller().getOutputStream());
        connection.caller().close();
        assertArrayEquals(
                sent.toByteArray(), connection.callee().getInputStream().readAllBytes());
    }

    @Test
    void closesConnectionWithUnknownProtocol() throws IOException {
        Connection connection = connect();
        connection.caller().getOutputStream().write("GET ".getBytes(StandardCharsets.UTF_8));
        assertEquals(0, connection.callee().getInputStream().readAllBytes().length);
        assertPasses(connect(), frameOf(0, linkPort(0)));
    }

    @Test
    void parsesArbitraryBytesWithoutFailing() {
        RandomGenerator random = new SplittableRandom(1);
        byte[] valid = frameOf(0, 1);
        int recognised = 0;
        for (int i = 0; i < 20_000; i++) {
            byte[] link = Arrays.copyOf(valid, random.nextInt(Integer.BYTES, valid.length + 1));
            link[random.nextInt(link.length)] = (byte) random.nextInt();
            recognised += Framing.LINK.frameIn(link) == null ? 0 : 1;
            byte[] envelope = new byte[random.nextInt(32, 64)];
            ByteBuffer.wrap(envelope)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .putInt(16, FrameSerializer.IDENTIFIER)
                    .putInt(28, random.nextInt(-5, 70));
            assertNull(Framing.REMOTING.frameIn(envelope));
        }
        assertTrue(recognised > 0 && recognised < 20_000);
    }

    @Test
    void delaysReflectJitterAndLoss() {
        RandomGenerator random = new SplittableRandom(1);
        LinkQuality quality = new LinkQuality(20, 4, 0.1, false);
        double[] millis = DoubleStream.generate(() -> quality.delayNanos(100, random) / 1e6)
                .limit(10_000)
                .toArray();
        DoubleSummaryStatistics delivered =
                DoubleStream.of(millis).filter(one -> one < 100).summaryStatistics();
        DoubleSummaryStatistics lost =
                DoubleStream.of(millis).filter(one -> one >= 100).summaryStatistics();
        assertEquals(8, delivered.getMin(), 0.01);
        assertEquals(12, delivered.getMax(), 0.01);
        assertEquals(230, lost.getAverage(), 1);
        assertEquals(0.1, (double) lost.getCount() / millis.length, 0.01);
    }
}
