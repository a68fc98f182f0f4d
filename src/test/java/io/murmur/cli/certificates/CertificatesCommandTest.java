package io.murmur.cli.certificates;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cli.command.ErrorMessages;
import io.murmur.tool.ExitCode;
import io.murmur.transport.tls.OpenSsl;
import io.murmur.transport.tls.OwnKey;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/// Tests how `murmur certificates` creates and renews certificates.
final class CertificatesCommandTest {

    @TempDir
    private Path folder = Path.of("");

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int run(String... arguments) {
        List<String> all =
                new ArrayList<>(List.of("--folder", folder.resolve("tls").toString()));
        all.addAll(List.of(arguments));
        return new CommandLine(new CertificatesCommand())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .setExecutionExceptionHandler(new ErrorMessages())
                .execute(all.toArray(String[]::new));
    }

    private X509Certificate certificate(String name) throws IOException {
        return OwnKey.read(folder.resolve("tls/" + name + ".pem"), folder.resolve("tls/" + name + "-key.pem"))
                .certificate();
    }

    @Test
    void signsNodesAndClients() throws Exception {
        assertEquals(
                ExitCode.OK, run("n0=10.0.0.1", "n1=db1.example.org,10.0.0.2", "--client", "alice"), err::toString);
        X509Certificate node = certificate("n1");
        node.verify(certificate("authority").getPublicKey());
        List<Object> names = new ArrayList<>();
        node.getSubjectAlternativeNames().forEach(name -> names.add(name.get(1)));
        assertEquals(List.of("db1.example.org", "10.0.0.2", "localhost", "127.0.0.1"), names);
        certificate("alice").verify(certificate("authority").getPublicKey());
        assertEquals("CN=alice", certificate("alice").getSubjectX500Principal().getName());
    }

    @Test
    void keyFilesAreReadableOnlyByOwner() throws IOException {
        run("n0=10.0.0.1");
        for (String name : List.of("n0", "authority")) {
            Path key = folder.resolve("tls/" + name + "-key.pem");
            assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(key)));
        }
    }

    @Test
    void doesNotChangeExistingFiles() throws Exception {
        run("n0=10.0.0.1");
        Map<Path, String> before = texts();
        assertEquals(ExitCode.OK, run("n0=10.0.0.7", "n1=10.0.0.2"), err::toString);
        Map<Path, String> after = texts();
        assertTrue(after.entrySet().containsAll(before.entrySet()));
        assertEquals(before.size() + 2, after.size());
        certificate("n1").verify(certificate("authority").getPublicKey());
    }

    @Test
    void reportsHostsMissingFromExistingCertificate() {
        run("n0=10.0.0.1");
        run("n0=10.0.0.1");
        assertTrue(out.toString().endsWith("n0.pem exists and was not changed\n"), out::toString);
        run("n0=10.0.0.1,10.0.0.7");
        assertTrue(
                out.toString()
                        .endsWith("n0.pem exists and was not changed, without 10.0.0.7. For a new one move it and "
                                + folder.resolve("tls/n0-key.pem") + " away first\n"),
                out::toString);
    }

    private Map<Path, String> texts() throws IOException {
        TreeMap<Path, String> texts = new TreeMap<>();
        try (var files = Files.list(folder.resolve("tls"))) {
            for (Path file : files.toList()) {
                texts.put(file, Files.readString(file));
            }
        }
        return texts;
    }

    @Test
    void renewsCertificatesThatItIssued() throws Exception {
        run("n0=10.0.0.1", "--client", "alice");
        X509Certificate before = certificate("n0");
        new OpenSsl(folder.resolve("tls")).authority("foreign");
        Map<Path, String> files = texts();
        assertEquals(ExitCode.OK, run("--renew"), err::toString);
        X509Certificate after = certificate("n0");
        assertNotEquals(before, after);
        assertArrayEquals(before.getExtensionValue("2.5.29.17"), after.getExtensionValue("2.5.29.17"));
        assertEquals(before.getPublicKey(), after.getPublicKey());
        after.verify(certificate("authority").getPublicKey());
        assertEquals("CN=alice", certificate("alice").getSubjectX500Principal().getName());
        Map<Path, String> changed = texts();
        changed.entrySet().removeAll(files.entrySet());
        assertEquals(
                List.of(folder.resolve("tls/alice.pem"), folder.resolve("tls/n0.pem")), List.copyOf(changed.keySet()));
    }

    /// OpenSSL must accept both the old and the new node certificates with both the old and the new certificate of
    /// the authority.
    @Test
    void renewsAnAuthorityWithoutAnInterruption() throws Exception {
        Path tls = Files.createDirectory(folder.resolve("tls"));
        OpenSsl openssl = new OpenSsl(tls);
        openssl.authority("authority");
        Files.move(tls.resolve("authority.key"), tls.resolve("authority-key.pem"));
        run("n0=10.0.0.1");
        assertEquals(
                certificate("authority").getNotAfter(),
                certificate("n0").getNotAfter(),
                "nobody accepts it for longer");
        Files.copy(tls.resolve("authority.pem"), folder.resolve("old-authority"));
        Files.copy(tls.resolve("n0.pem"), folder.resolve("old-n0"));
        assertEquals(ExitCode.OK, run("--renew"), err::toString);
        for (String authority : List.of("../old-authority", "authority.pem")) {
            openssl.run("verify -CAfile @" + authority + " @../old-n0 @n0.pem");
        }
        assertTrue(certificate("n0")
                .getNotAfter()
                .toInstant()
                .isAfter(Instant.now().plus(Duration.ofDays(800))));
    }

    @Test
    void renewRequiresPreviouslyGeneratedDirectory() {
        assertEquals(ExitCode.FAILURE, run("--renew"));
        assertTrue(
                err.toString().contains("set --folder to the directory in which this command created the certificates"),
                err::toString);
        assertEquals(ExitCode.USAGE, run("--renew", "n0=10.0.0.1"));
    }

    /// The private keys of the nodes exist only on the nodes' machines.
    @Test
    void renewsWithoutTheKeysOfNodes() throws Exception {
        run("n0=10.0.0.1");
        Files.delete(folder.resolve("tls/n0-key.pem"));
        Path away = Files.move(folder.resolve("tls/n0.pem"), folder.resolve("n0.pem"));
        assertEquals(ExitCode.FAILURE, run("--renew"));
        assertTrue(err.toString().contains("copy those of the nodes there, without their keys"), err::toString);
        Files.move(away, folder.resolve("tls/n0.pem"));
        String before = Files.readString(folder.resolve("tls/n0.pem"));
        assertEquals(ExitCode.OK, run("--renew"), err::toString);
        assertNotEquals(before, Files.readString(folder.resolve("tls/n0.pem")));
    }

    @Test
    void rejectsAuthorityCertificateWithoutKey() throws IOException {
        run("n0=10.0.0.1");
        Files.delete(folder.resolve("tls/authority-key.pem"));
        assertEquals(ExitCode.FAILURE, run("n1=10.0.0.2"));
        assertTrue(err.toString().contains("authority.pem is there without "), err::toString);
        assertFalse(Files.exists(folder.resolve("tls/n1.pem")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"n0", "n0=", "../n0=10.0.0.1", "authority=10.0.0.1", "n0=a b", "=10.0.0.1"})
    void rejectsInvalidNodeArguments(String node) {
        assertEquals(ExitCode.USAGE, run(node));
        assertFalse(Files.exists(folder.resolve("tls")));
    }

    @Test
    void requiresAtLeastOneName() {
        assertEquals(ExitCode.USAGE, run());
        assertTrue(err.toString().startsWith("Name at least one node"), err::toString);
    }
}
