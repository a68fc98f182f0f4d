package io.murmur.membership.peers;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.actor.PeerDirectory;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.machine.NodeId;
import io.murmur.transport.link.FrameLinks;
import io.murmur.transport.wire.Frame;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests which link is used when two processes of the same node announce their ports. The tests use real sockets.
final class PeerLinksTest {

    private static final String HOST = "127.0.0.1";
    private static final String NAME = "there";
    private static final Peer FIRST = new Peer(new NodeId(2), 1, 1);
    private static final Peer SECOND = new Peer(new NodeId(2), 1, 2);
    private static final Frame PROBE = Frame.ofOwned(new byte[] {1, 2, 3});
    private static final Frame FRAME = Frame.ofOwned(new byte[] {4, 5, 6});
    private static final long SECONDS_MAX = 20;

    private final PeerDirectory peers = new PeerDirectory();
    private final BlockingQueue<Frame> atFirst = new LinkedBlockingQueue<>();
    private final BlockingQueue<Frame> atSecond = new LinkedBlockingQueue<>();

    @AutoClose
    private final FrameLinks here;

    @AutoClose
    private final FrameLinks first;

    @AutoClose
    private final FrameLinks second;

    PeerLinksTest() throws IOException {
        here = listen(_ -> {});
        first = listen(atFirst::add);
        second = listen(atSecond::add);
    }

    private static FrameLinks listen(Consumer<Frame> intake) throws IOException {
        return FrameLinks.listen(HOST, 0, new FrameLinks.Rules(() -> 8, 1_000, null), () -> intake);
    }

    private void announce(Peer process, FrameLinks there) {
        new PeerLinks(here, peers)
                .ensureConnected(NAME, process, new FrameLinks.Place(HOST, there.port(), null), () -> {});
    }

    private void accept(Peer process) {
        peers.replace(Map.of(process.node(), new PeerDirectory.Entry(process, _ -> {})));
    }

    @BeforeEach
    void connectToTheFirstProcessBeforeItIsAccepted() throws Exception {
        announce(FIRST, first);
        await("the link", () -> here.send(NAME, PROBE));
        assertEquals(PROBE, atFirst.poll(SECONDS_MAX, TimeUnit.SECONDS));
        accept(FIRST);
    }

    @Test
    void keepsTheLinkWhenACopyAnnouncesItsPort() throws Exception {
        announce(SECOND, second);

        assertTrue(here.send(NAME, FRAME));
        assertEquals(FRAME, atFirst.poll(SECONDS_MAX, TimeUnit.SECONDS));
    }

    @Test
    void movesTheLinkToAnAcceptedProcess() throws Exception {
        accept(SECOND);

        await("a frame at the new process", () -> {
            announce(SECOND, second);
            return here.send(NAME, FRAME) && atSecond.contains(FRAME);
        });
    }
}
