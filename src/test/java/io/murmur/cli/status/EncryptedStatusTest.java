package io.murmur.cli.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cli.command.ErrorMessages;
import io.murmur.cli.explain.ExplainCommand;
import io.murmur.cli.verify.VerifyCommand;
import io.murmur.server.http.FakeNodeView;
import io.murmur.server.http.HttpServerSettings;
import io.murmur.server.http.ServerFixture;
import io.murmur.tool.ExitCode;
import io.murmur.transport.tls.Certificates;
import io.murmur.transport.tls.ServerTls;
import io.murmur.transport.tls.TestCertificates;
import io.murmur.transport.tls.TlsMode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// Tests commands against nodes that accept only TLS connections.
final class EncryptedStatusTest {

    @TempDir
    private Path folder = Path.of("");

    private final ServerFixture servers = new ServerFixture();
    private final List<Integer> ports = new ArrayList<>();
    private final StringWriter output = new StringWriter();

    private void open(TlsMode clientCertificates) throws IOException {
        TestCertificates files = new TestCertificates(folder);
        Certificates own = Certificates.read(files.issue("node", "127.0.0.1"));
        ServerTls tls = new ServerTls(TlsMode.REQUIRED, clientCertificates, own);
        List<FakeNodeView> views = List.of(new FakeNodeView(0), new FakeNodeView(1), new FakeNodeView(2));
        for (FakeNodeView view : views) {
            ports.add(servers.open(view, HttpServerSettings.loopback(), tls).port());
        }
        for (FakeNodeView view : views) {
            for (int node = 0; node < views.size(); node++) {
                view.see(node, true, 5_000, "up", "127.0.0.1:" + ports.get(node));
            }
        }
    }

    @AfterEach
    void close() {
        servers.close();
    }

    private int run(Object command, String... arguments) {
        return new CommandLine(command)
                .setOut(new PrintWriter(output, true))
                .setErr(new PrintWriter(output, true))
                .setExecutionExceptionHandler(new ErrorMessages())
                .execute(arguments);
    }

    private String address() {
        return "--address=127.0.0.1:" + ports.getFirst();
    }

    @Test
    void trustsAuthorities() throws IOException {
        open(TlsMode.OPTIONAL);
        String authorities = "--authorities=" + folder.resolve("authorities.pem");
        assertEquals(0, run(new StatusCommand(Map.of()), "--timeout=1m", address(), authorities), output::toString);
        assertTrue(output.toString().startsWith("All 3 nodes are ready.\n"), output::toString);
    }

    @Test
    void readsAddressAndCertificatesFromConfiguration() throws IOException {
        open(TlsMode.REQUIRED);
        Path config = Files.writeString(folder.resolve("murmur.conf"), """
            murmur {
              node { name = a, data = data }
              cluster { nodes = ["a=127.0.0.1:7355"], replicas = 1 }
              ports.http = %d
              tls { certificate = node.pem, key = node-key.pem, authorities = authorities.pem }
              tls { clients = required, client-certificates = required }
            }
            """.formatted(ports.getFirst()));
        assertEquals(0, run(new StatusCommand(Map.of()), "--timeout=1m", "--config=" + config), output::toString);
        assertTrue(output.toString().startsWith("All 3 nodes are ready.\n"), output::toString);
    }

    @Test
    void explainsMissingTlsOptions() throws IOException {
        open(TlsMode.OFF);
        String advice = "it ends plain connections; if it speaks TLS, add --authorities FILE";
        assertEquals(1, run(new StatusCommand(Map.of()), "--timeout=1m", address()));
        assertTrue(output.toString().contains(advice), output::toString);
        assertEquals(ExitCode.FAILURE, run(new ExplainCommand(Map.of()), address(), "key"));
        assertTrue(
                output.toString().contains("127.0.0.1:" + ports.getFirst() + " does not answer: " + advice),
                output::toString);
        String missing = "--authorities=" + folder.resolve("none.pem");
        assertEquals(ExitCode.USAGE, run(new StatusCommand(Map.of()), address(), missing));
        assertTrue(output.toString().contains("none.pem does not exist"), output::toString);
    }

    @Test
    void explainsUnnecessaryTlsOptions() throws IOException {
        open(TlsMode.OFF);
        String authorities = "--authorities=" + folder.resolve("authorities.pem");
        String plain = "--address=127.0.0.1:" + servers.open(new FakeNodeView(0));
        for (Object command : List.of(new StatusCommand(Map.of()), new VerifyCommand(Map.of()))) {
            assertEquals(1, run(command, "--timeout=1m", plain, authorities));
            assertTrue(output.toString().contains("it does not speak TLS; leave out --authorities"), output::toString);
            output.getBuffer().setLength(0);
        }
    }

    @Test
    void saysThatACertificateIsNotAccepted() throws IOException {
        open(TlsMode.OFF);
        Path elsewhere = Files.createDirectories(folder.resolve("elsewhere"));
        new TestCertificates(elsewhere).issue("node", "127.0.0.1");
        String foreign = "--authorities=" + elsewhere.resolve("authorities.pem");
        assertEquals(1, run(new StatusCommand(Map.of()), "--timeout=1m", address(), foreign));
        assertTrue(output.toString().contains("its certificate is not accepted"), output::toString);
        output.getBuffer().setLength(0);
        String otherName = "--address=localhost:" + ports.getFirst();
        String authorities = "--authorities=" + folder.resolve("authorities.pem");
        assertEquals(1, run(new VerifyCommand(Map.of()), otherName, authorities));
        assertTrue(output.toString().contains("its certificate is not accepted"), output::toString);
    }
}
