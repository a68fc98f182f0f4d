package io.murmur.transport.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests reading certificate and key files in the forms that users save, and the error message for each mistake.
@Execution(ExecutionMode.CONCURRENT)
final class CertificatesTest {

    @TempDir
    private Path folder = Path.of("");

    private TlsFiles files = TlsFiles.NONE;
    private Path certificate = Path.of("");
    private Path key = Path.of("");

    @BeforeEach
    void issue() throws IOException {
        files = new TestCertificates(folder).issue("node", "localhost");
        certificate = Objects.requireNonNull(files.certificate());
        key = Objects.requireNonNull(files.key());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsFilesSavedByTextEditors(String encoding) throws IOException {
        for (Path file : new Path[] {certificate, key}) {
            String text =
                    "\uFEFFBag Attributes: none\n" + Files.readString(file).indent(4) + "that was it";
            Files.writeString(file, text.replace("\n", "\r\n"), Charset.forName(encoding));
        }
        assertEquals(86_400, state(Certificates.read(files)).secondsLeft(), 60);
    }

    @Test
    void readsCertificatesInAnyOrder() throws IOException {
        String authority = Files.readString(folder.resolve("authorities.pem"));
        Files.writeString(certificate, authority + Files.readString(certificate));
        assertEquals("CN=node", OwnKey.read(certificate, key).toString());
        assertEquals(2, OwnKey.read(certificate, key).chain().size());
        Certificates.read(files);
    }

    @Test
    void readsKeyAndCertificateFromSameFile() throws Exception {
        // Tools such as openssl req -x509 can write the key and the certificate into one file.
        Files.writeString(certificate, Files.readString(key) + Files.readString(certificate));
        Certificates.read(new TlsFiles(certificate, certificate, null));
    }

    @Test
    void errorNamesMissingFile() throws IOException {
        Files.delete(key);
        assertRefused(key + " does not exist");
        Files.createDirectory(key);
        assertRefused(key + " is a directory; name a file in it");
    }

    @Test
    void refusesFileWithoutCertificate() throws IOException {
        Files.writeString(certificate, "");
        assertRefused(certificate + " has no certificate in it");
        Files.copy(key, certificate, java.nio.file.StandardCopyOption.REPLACE_EXISTING);
        assertRefused(certificate + " has no certificate in it");
    }

    @Test
    void refusesDamagedCertificate() throws IOException {
        Files.writeString(certificate, Files.readString(certificate).replaceFirst("MII.{20}", "MII"));
        assertRefused(certificate + " ");
    }

    @Test
    void refusesKeyOfAnotherCertificate() throws Exception {
        new TestCertificates(Files.createDirectory(folder.resolve("other"))).issue("node", "localhost");
        Files.copy(folder.resolve("other/node-key.pem"), key, java.nio.file.StandardCopyOption.REPLACE_EXISTING);
        assertRefused(key + " does not match the certificate");
        KeyPairGenerator rsa = KeyPairGenerator.getInstance("RSA");
        rsa.initialize(2048);
        Files.writeString(
                key, pem("PRIVATE KEY", rsa.generateKeyPair().getPrivate().getEncoded()));
        assertRefused(key + " does not match the certificate");
    }

    @Test
    void refusesDamagedKeys() throws IOException {
        for (int length : new int[] {0, 1, 2, 100}) {
            Files.writeString(key, pem("EC PARAMETERS", new byte[8]) + pem("EC PRIVATE KEY", new byte[length]));
            assertRefused(key + " ");
        }
        Files.writeString(key, "");
        assertRefused(key + " has no private key in it");
    }

    private static CertificateState state(Certificates certificates) {
        return certificates.state(Instant.now(), Duration.ZERO);
    }

    @Test
    void refusesExpiredCertificate() throws IOException {
        files = new TestCertificates(folder).expired("node", "localhost");
        assertRefused(certificate + ": the certificate of CN=node expired at 20");
    }

    private static String pem(String label, byte[] bytes) {
        return "-----BEGIN " + label + "-----\n" + Base64.getMimeEncoder().encodeToString(bytes) + "\n-----END " + label
                + "-----\n";
    }

    private void assertRefused(String start) {
        String sentence = String.valueOf(
                assertThrows(IOException.class, () -> Certificates.read(files)).getMessage());
        assertTrue(sentence.startsWith(start), sentence);
    }

    @Test
    void reloadsChangedFiles() throws IOException {
        Certificates certificates = Certificates.read(files);
        SSLContext before = certificates.context();
        certificates.refresh(Instant.now());
        assertSame(before, certificates.context());
        new TestCertificates(folder).issue("node", "localhost");
        certificates.refresh(Instant.now());
        assertNotSame(before, certificates.context());
        assertFalse(state(certificates).isRefused());
    }

    @Test
    void keepsOldCertificatesWhileNewFilesAreInvalid() throws IOException {
        Certificates certificates = Certificates.read(files);
        SSLContext before = certificates.context();
        byte[] good = Files.readAllBytes(key);
        Files.writeString(key, "half a fi", StandardCharsets.US_ASCII);
        certificates.refresh(Instant.now());
        assertSame(before, certificates.context());
        assertTrue(state(certificates).isRefused());
        Files.write(key, good);
        certificates.refresh(Instant.now());
        assertSame(before, certificates.context());
        assertFalse(state(certificates).isRefused());
    }
}
