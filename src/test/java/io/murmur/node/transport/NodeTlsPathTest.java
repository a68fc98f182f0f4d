package io.murmur.node.transport;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.typesafe.config.ConfigFactory;
import io.murmur.load.target.Ports;
import io.murmur.node.MurmurNode;
import io.murmur.node.settings.NodeSettings;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.tls.TestCertificates;
import io.murmur.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/// Tests clusters of three nodes whose connections are encrypted, or are being switched to encryption.
final class NodeTlsPathTest {

    private static final String HOST = "127.0.0.1";
    private static final int NODES = 3;
    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final List<MurmurNode> nodes = new ArrayList<>();
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @TempDir
    private Path folder;

    private List<Integer> ports;
    private TestCertificates authority;
    private TlsFiles ofNodes;

    @BeforeEach
    void prepare() throws IOException {
        ports = Ports.free(NODES);
        authority = new TestCertificates(folder);
        ofNodes = authority.issue("node", HOST);
        log.start();
        refusals().addAppender(log);
    }

    @AfterEach
    void stop() throws IOException {
        refusals().detachAppender(log);
        for (MurmurNode node : nodes) {
            node.close();
        }
    }

    private static void await(String what, Callable<Boolean> condition) throws Exception {
        long end = System.nanoTime() + WAIT_NANOS;
        while (!condition.call()) {
            assertTrue(System.nanoTime() < end, what);
            LockSupport.parkNanos(LOOK_NANOS);
        }
    }

    private static Logger refusals() {
        return (Logger) LoggerFactory.getLogger("io.murmur.tls.node.RefusalLog");
    }

    private boolean isLogged(String part) {
        return List.copyOf(log.list).stream()
                .anyMatch(event -> event.getFormattedMessage().contains(part));
    }

    private MurmurNode start(int index, String mode, TlsFiles files) throws Exception {
        String configuration = """
            murmur {
              node { name = n%d, data = "%s" }
              ports { redis = 0, single = 0, http = 0, internal = %d }
              cluster.nodes = ["n0=127.0.0.1:%d", "n1=127.0.0.1:%d", "n2=127.0.0.1:%d"]
              tls { certificate = "%s", key = "%s", authorities = "%s", nodes = %s }
            }
            """.formatted(
                        index,
                        folder.resolve("n" + index),
                        ports.get(index),
                        ports.get(0),
                        ports.get(1),
                        ports.get(2),
                        files.certificate(),
                        files.key(),
                        files.authorities(),
                        mode);
        return MurmurNode.start(NodeSettings.read(ConfigFactory.parseString(configuration)), false);
    }

    private void startAll(String... modes) throws Exception {
        for (int i = 0; i < NODES; i++) {
            nodes.add(start(i, modes[i], ofNodes));
        }
        awaitReady();
    }

    private void restart(int index, String mode, TlsFiles files) throws Exception {
        nodes.get(index).close();
        nodes.set(index, start(index, mode, files));
    }

    private void awaitReady() throws Exception {
        await(
                "all nodes serve and hear each other",
                () -> nodes.stream()
                        .allMatch(node -> node.redisPort() != 0
                                && node.view().readiness().isReady()
                                && node.view().members().stream().allMatch(member -> member.reachable())));
    }

    /// Writes through one node and reads through all.
    private void assertServes(int index, String value) throws Exception {
        write(index, value);
        for (int i = 0; i < NODES; i++) {
            assertRead(i, value);
        }
    }

    /// Writes a value. Retries while nodes are temporarily unreachable, which can happen on a busy machine.
    private void write(int index, String value) throws Exception {
        await("a write is acknowledged", () -> ask(index, "SET", "key", value).equals("OK"));
    }

    private void assertRead(int index, String value) throws Exception {
        await("the write is read", () -> ask(index, "GET", "key").equals('"' + value + '"'));
    }

    private String ask(int index, String... words) throws IOException {
        try (RawClient client = new RawClient(nodes.get(index).redisPort())) {
            return client.ask(words);
        }
    }

    @Test
    void enablesTlsNodeByNode() throws Exception {
        startAll("off", "optional", "optional");
        assertServes(0, "plain");
        assertServes(1, "either way");
        restart(0, "required", ofNodes);
        awaitReady();
        assertServes(0, "encrypted");
        assertServes(2, "either way again");
    }

    @Test
    void rejectsPeersThatAreNotClusterNodes() throws Exception {
        startAll("required", "required", "required");
        assertServes(0, "first");
        Path elsewhere = Files.createDirectory(folder.resolve("elsewhere"));
        TlsFiles foreign = new TestCertificates(elsewhere).issue("foreign", HOST);

        restart(2, "off", ofNodes);
        assertKeptOut("without TLS", "A connection to murmur.ports.internal has failed");
        restart(2, "optional", authority.issue("alice"));
        assertKeptOut("of a client", "The certificate of CN=alice names no host");
        restart(2, "optional", new TlsFiles(foreign.certificate(), foreign.key(), ofNodes.authorities()));
        assertKeptOut("of another authority", "The certificate of CN=foreign does not chain to murmur.tls.authorities");

        restart(2, "required", ofNodes);
        awaitReady();
        assertServes(2, "last");
    }

    private void assertKeptOut(String value, String reason) throws Exception {
        await(reason, () -> isLogged(reason));
        write(0, value);
        assertRead(1, value);
        assertFalse(nodes.get(2).view().readiness().isReady());
        await(
                "the others do not hear it",
                () -> nodes.get(0).view().members().stream()
                        .anyMatch(member -> member.name().equals("n2") && !member.reachable()));
    }

    /// A rolling restart must stop at the first node with such a certificate. A second such node would take the
    /// cluster down.
    @Test
    void staysUnreadyWithACertificateThatOthersRefuse() throws Exception {
        startAll("required", "required", "required");
        nodes.get(0).close();
        nodes.get(1).close();
        restart(2, "required", authority.issue("misnamed", "10.1.2.3"));
        await(
                "it names the certificate",
                () -> nodes.get(2).view().readiness().detail().contains("other nodes refuse its certificate"));
        assertFalse(nodes.get(2).view().readiness().isReady());
    }
}
