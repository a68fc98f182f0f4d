package io.murmur.membership.peers;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertFalse;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.murmur.node.OperatedNodes;
import io.murmur.testing.Full;
import io.murmur.testing.Tier;
import io.murmur.transport.tls.TestCertificates;
import io.murmur.transport.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/// Tests clusters of three nodes whose connections are encrypted, or are being switched to encryption.
final class NodeTlsPathTest {

    private static final String HOST = "127.0.0.1";
    private static final int NODES = 3;

    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @TempDir
    private Path folder;

    @AutoClose
    private OperatedNodes nodes;

    private TestCertificates authority;
    private TlsFiles ofNodes;

    @BeforeEach
    void prepare() throws IOException {
        nodes = new OperatedNodes(folder, "murmur.cluster.partitions = " + Tier.choose(4, 256));
        authority = new TestCertificates(folder);
        ofNodes = authority.issue("node", HOST);
        log.start();
        refusals().addAppender(log);
    }

    @AfterEach
    void detachLog() {
        refusals().detachAppender(log);
    }

    private static Logger refusals() {
        return (Logger) LoggerFactory.getLogger("io.murmur.transport.tls.node.RefusalLog");
    }

    private boolean isLogged(String part) {
        return List.copyOf(log.list).stream()
                .anyMatch(event -> event.getFormattedMessage().contains(part));
    }

    private void start(int node, String mode, TlsFiles files) throws Exception {
        nodes.configure(node, NODES, """
            murmur.tls { certificate = "%s", key = "%s", authorities = "%s", nodes = %s }
            """.formatted(files.certificate(), files.key(), files.authorities(), mode));
        nodes.start(node);
    }

    private void startAll(String... modes) throws Exception {
        for (int i = 1; i <= NODES; i++) {
            start(i, modes[i - 1], ofNodes);
        }
        nodes.awaitInTouch(1, 2, 3);
    }

    private void restart(int node, String mode, TlsFiles files) throws Exception {
        nodes.stop(node);
        start(node, mode, files);
    }

    /// Writes through one node and reads through all.
    private void assertServes(int node, String value) throws Exception {
        write(node, value);
        for (int i = 1; i <= NODES; i++) {
            assertRead(i, value);
        }
    }

    /// Writes a value. Retries while nodes are temporarily unreachable, which can happen on a busy machine.
    private void write(int node, String value) throws Exception {
        await(
                "a write is acknowledged",
                () -> nodes.ask(node, "SET", "key", value).equals("OK"));
    }

    private void assertRead(int node, String value) throws Exception {
        await("the write is read", () -> nodes.ask(node, "GET", "key").equals('"' + value + '"'));
    }

    @Test
    void enablesTlsNodeByNode() throws Exception {
        startAll("off", "optional", "optional");
        assertServes(1, "plain");
        assertServes(2, "either way");
        restart(1, "required", ofNodes);
        nodes.awaitInTouch(1, 2, 3);
        assertServes(1, "encrypted");
        assertServes(3, "either way again");
    }

    @Test
    @Full
    void rejectsPeersThatAreNotClusterNodes() throws Exception {
        startAll("required", "required", "required");
        assertServes(1, "first");
        Path elsewhere = Files.createDirectory(folder.resolve("elsewhere"));
        TlsFiles foreign = new TestCertificates(elsewhere).issue("foreign", HOST);

        restart(3, "off", ofNodes);
        assertKeptOut("without TLS", "A connection to murmur.ports.internal has failed");
        restart(3, "optional", authority.issue("alice"));
        assertKeptOut("of a client", "The certificate of CN=alice names no host");
        restart(3, "optional", new TlsFiles(foreign.certificate(), foreign.key(), ofNodes.authorities()));
        assertKeptOut("of another authority", "The certificate of CN=foreign does not chain to murmur.tls.authorities");

        restart(3, "required", ofNodes);
        nodes.awaitInTouch(1, 2, 3);
        assertServes(3, "last");
    }

    private void assertKeptOut(String value, String reason) throws Exception {
        await(reason, () -> isLogged(reason));
        write(1, value);
        assertRead(2, value);
        assertFalse(nodes.node(3).view().readiness().isReady());
        await(
                "the others do not hear it",
                () -> nodes.node(1).view().members().stream()
                        .anyMatch(member -> member.name().equals("n3") && !member.reachable()));
    }

    /// A rolling restart must stop at the first node with such a certificate. A second such node would take the
    /// cluster down.
    @Test
    @Full
    void staysUnreadyWithACertificateThatOthersRefuse() throws Exception {
        startAll("required", "required", "required");
        nodes.stop(1);
        nodes.stop(2);
        restart(3, "required", authority.issue("misnamed", "10.1.2.3"));
        await(
                "it names the certificate",
                () -> nodes.node(3).view().readiness().detail().contains("other nodes refuse its certificate"));
        assertFalse(nodes.node(3).view().readiness().isReady());
    }
}
