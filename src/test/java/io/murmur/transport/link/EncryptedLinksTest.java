package io.murmur.transport.link;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.transport.tls.Certificates;
import io.murmur.transport.tls.TestCertificates;
import io.murmur.transport.tls.node.NodeHosts;
import io.murmur.transport.tls.node.NodeTls;
import io.murmur.transport.wire.Frame;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests frames between nodes, some of which encrypt their links.
final class EncryptedLinksTest {

    private static final String HOST = "127.0.0.1";
    private static final Frame FRAME = Frame.ofOwned(new byte[] {1, 2, 3});
    private static final Frame LARGE = Frame.ofOwned(new byte[200_000]);
    private static final long SECONDS_MAX = 20;

    private final BlockingQueue<Frame> taken = new LinkedBlockingQueue<>();

    @TempDir
    private Path folder;

    private TestCertificates authority;

    @BeforeEach
    void createAuthority() throws IOException {
        authority = new TestCertificates(folder);
    }

    private NodeTls tls(boolean isRequired, String host) throws IOException {
        Certificates certificates = Certificates.read(authority.issue("required-" + isRequired, host));
        return new NodeTls(isRequired, new NodeHosts(List.of(HOST)), certificates);
    }

    private FrameLinks listen(@Nullable NodeTls tls) throws IOException {
        return FrameLinks.listen(HOST, 0, new FrameLinks.Rules(() -> 8, LARGE.length(), tls), () -> taken::add);
    }

    /// Connects until a frame is accepted, as heartbeats do.
    private static void connect(FrameLinks from, FrameLinks to, Runnable ended) {
        await("the link opens", () -> {
            from.ensureConnected("there", 1, new FrameLinks.Place(HOST, to.port(), null), ended);
            return from.send("there", FRAME);
        });
    }

    private void assertDelivers(@Nullable NodeTls from, @Nullable NodeTls to) throws Exception {
        try (FrameLinks here = listen(from);
                FrameLinks there = listen(to)) {
            connect(here, there, () -> {});
            assertTrue(here.send("there", LARGE));
            assertEquals(FRAME, taken.poll(SECONDS_MAX, TimeUnit.SECONDS));
            assertEquals(LARGE, taken.poll(SECONDS_MAX, TimeUnit.SECONDS));
        }
    }

    @Test
    void deliversBetweenNodesWithRequiredOrOptionalTls() throws Exception {
        NodeTls optional = tls(false, HOST);
        NodeTls required = tls(true, HOST);
        assertDelivers(required, required);
        assertDelivers(required, optional);
        assertDelivers(optional, required);
        assertDelivers(optional, null);
        assertDelivers(null, optional);
    }

    @Test
    void noticesThatAProcessHasEnded() throws Exception {
        Semaphore ended = new Semaphore(0);
        NodeTls required = tls(true, HOST);
        try (FrameLinks here = listen(required)) {
            try (FrameLinks there = listen(required)) {
                connect(here, there, ended::release);
            }
            assertTrue(ended.tryAcquire(SECONDS_MAX, TimeUnit.SECONDS));
        }
    }

    @Test
    void rejectsPlainLinksAndClientCertificatesWhenTlsIsRequired() throws Exception {
        NodeTls required = tls(true, HOST);
        try (FrameLinks there = listen(required);
                FrameLinks plain = listen(null);
                FrameLinks client = listen(tls(false, "client.example.org"))) {
            connect(plain, there, () -> {});
            // Delay the refusal until the client has sent a frame. Its link would otherwise be open only for a moment.
            AtomicBoolean hasSent = new AtomicBoolean();
            required.onUnknownHost(() -> await("the client sends a frame", hasSent::get));
            connect(client, there, () -> {});
            hasSent.set(true);
            await("both links close", () -> !plain.send("there", FRAME) && !client.send("there", FRAME));
        }
        assertTrue(taken.isEmpty());
    }

    @Test
    void usesNewCertificatesForNewConnections() throws Exception {
        Certificates renewed = Certificates.read(authority.issue("renewed", "client.example.org"));
        NodeTls there = new NodeTls(true, new NodeHosts(List.of(HOST)), renewed);
        try (FrameLinks here = listen(tls(true, HOST));
                FrameLinks other = listen(there)) {
            here.ensureConnected("there", 1, new FrameLinks.Place(HOST, other.port(), null), () -> {});
            assertFalse(here.send("there", FRAME));
            authority.issue("renewed", HOST);
            renewed.refresh(Instant.now());
            connect(here, other, () -> {});
            assertEquals(FRAME, taken.poll(SECONDS_MAX, TimeUnit.SECONDS));
        }
    }
}
