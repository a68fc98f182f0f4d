package io.murmur.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import com.typesafe.config.ConfigFactory;
import io.murmur.config.BadSettings;
import io.murmur.config.settings.NodeSettings;
import io.murmur.node.fixture.ThreadLog;
import io.murmur.transport.tls.Certificates;
import io.murmur.transport.tls.OwnCertificate;
import io.murmur.transport.tls.TestCertificates;
import io.murmur.transport.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/// Tests what a node logs about its certificates, and with which certificates it starts.
final class CertificateWatchTest {

    private static final Logger LOG = (Logger) LoggerFactory.getLogger(CertificateWatch.class);

    private final ThreadLog log = new ThreadLog();

    @TempDir
    private Path folder;

    private TestCertificates authority;

    @BeforeEach
    void listen() throws IOException {
        authority = new TestCertificates(folder);
        log.start();
        LOG.addAppender(log);
    }

    @AfterEach
    void stopListening() {
        LOG.detachAppender(log);
    }

    /// Checks the certificate files and returns the log output.
    private String look(CertificateWatch watch, Instant now) {
        log.list.clear();
        watch.checkFiles(now);
        return String.join("\n", log.list.stream().map(ILoggingEvent::toString).toList());
    }

    @Test
    void warnsOnceADayOfExpiringCertificate() throws IOException {
        Instant now = Instant.now();
        Certificates certificates =
                Certificates.readForNode(authority.issue("n1", "localhost"), OwnCertificate.Check.NONE);
        CertificateWatch watch = new CertificateWatch(certificates, Duration.ofDays(30), now);
        assertTrue(look(watch, now).matches("\\[WARN] TLS: .*n1.pem: the certificate of CN=n1 expires at .*"));
        assertEquals("", look(watch, now.plus(Duration.ofHours(23))));
        Instant expired = now.plus(Duration.ofHours(25));
        assertTrue(look(watch, expired).matches("\\[ERROR] TLS: .*n1.pem: the certificate of CN=n1 expired at .*"));
        assertEquals("", look(watch, expired.plus(Duration.ofHours(23))));
        assertTrue(look(watch, expired.plus(Duration.ofHours(24))).startsWith("[ERROR] TLS: "));
    }

    private NodeSettings settings(TlsFiles files) throws BadSettings {
        return NodeSettings.read(ConfigFactory.parseString(
                """
                murmur {
                  node { name = n1, data = "%s" }
                  cluster.nodes = ["n1=10.0.0.1:7355", "n2=10.0.0.2:7355", "n3=10.0.0.3:7355"]
                  tls { certificate = "%s", key = "%s", authorities = "%s", nodes = required }
                }
                """.formatted(folder.resolve("data"), files.certificate(), files.key(), files.authorities())));
    }

    private void assertRefused(TlsFiles files, String part) throws BadSettings {
        NodeSettings settings = settings(files);
        for (BadSettings bad : List.of(
                assertThrows(BadSettings.class, () -> CertificateWatch.validate(settings)),
                assertThrows(BadSettings.class, () -> CertificateWatch.validateForStart(settings, true)))) {
            assertTrue(bad.problems().getFirst().contains(part), bad.problems()::toString);
        }
    }

    @Test
    void refusesToStartNewNodeWithInvalidCertificate() throws Exception {
        assertRefused(authority.issue("wrong", "10.0.0.2"), "is for 10.0.0.2, not for 10.0.0.1");
        assertRefused(authority.expired("old", "10.0.0.1"), "expired at ");
        CertificateWatch.validateForStart(settings(authority.issue("n1", "10.0.0.1")), true);
    }

    /// The node loads a renewed certificate as soon as one is available.
    @Test
    void startsNodesThatHaveDataWithAnExpiredCertificate() throws Exception {
        CertificateWatch.validateForStart(settings(authority.expired("old", "10.0.0.1")), false);
        CertificateWatch.validateForStart(settings(authority.issue("wrong", "10.0.0.2")), false);
        TlsFiles missing = new TlsFiles(folder.resolve("none"), folder.resolve("none"), authority.authorities());
        assertThrows(BadSettings.class, () -> CertificateWatch.validateForStart(settings(missing), false));
    }

    @Test
    void startsEvenIfOwnAuthorityIsNotTrustedLocally() throws Exception {
        TlsFiles own = authority.issue("n1", "10.0.0.1");
        Path elsewhere = Files.createDirectory(folder.resolve("elsewhere"));
        Path others = new TestCertificates(elsewhere).authorities();
        NodeSettings settings = settings(new TlsFiles(own.certificate(), own.key(), others));
        CertificateWatch.validateForStart(settings, true);
        assertThrows(BadSettings.class, () -> CertificateWatch.validate(settings));
    }
}
