package io.murmur.transport.tls.node;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.transport.tls.Certificates;
import io.murmur.transport.tls.OwnKey;
import io.murmur.transport.tls.TestCertificates;
import io.murmur.transport.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests which certificates are accepted as node certificates.
final class NodeTrustTest {

    private static final NodeHosts HOSTS = new NodeHosts(List.of("DB1.example.org", "db2.example.org.", "10.0.0.3"));

    private final RefusalLog refusals = new RefusalLog();

    @TempDir
    private Path folder;

    private TestCertificates authority;

    @BeforeEach
    void createAuthority() throws IOException {
        authority = new TestCertificates(folder);
    }

    private static X509Certificate read(TlsFiles files) throws IOException {
        return OwnKey.read(Objects.requireNonNull(files.certificate()), Objects.requireNonNull(files.key()))
                .certificate();
    }

    private X509Certificate issue(String... hosts) throws IOException {
        return read(authority.issue("n1", hosts));
    }

    private String objection(@Nullable String called, String... hosts) throws IOException {
        return String.valueOf(HOSTS.rejectionReason(issue(hosts), called));
    }

    @Test
    void acceptsHostsOfTheCluster() throws Exception {
        assertNull(HOSTS.rejectionReason(issue("other", "db1.EXAMPLE.org"), null));
        assertNull(HOSTS.rejectionReason(issue("*.example.org"), null));
        assertNull(HOSTS.rejectionReason(issue("10.0.0.3"), null));
        assertNull(HOSTS.rejectionReason(issue("db2.example.org"), "DB2.example.org"));
    }

    @Test
    void refusesOtherHosts() throws Exception {
        assertTrue(objection(null).startsWith("names no host"));
        for (String name : List.of("example.org", "*.org", "*.db1.example.org", "10.0.0.4", "db1")) {
            assertTrue(objection(null, name).startsWith("is for " + name + ", and"), name);
        }
        // A wildcard matches one label of a host name, but not a part of an IP address.
        assertTrue(objection(null, "*.0.0.3").startsWith("is for"));
    }

    @Test
    void requiresCertificateToMatchDialedHost() throws Exception {
        assertTrue(objection("db2.example.org", "db1.example.org").contains("not for db2.example.org"));
        // The dialed host is another form of a configured name, so it is unknown which node is there.
        assertEquals("null", objection("db2", "db1.example.org"));
    }

    private X509ExtendedTrustManager trust(boolean isRequired) throws IOException {
        AtomicReference<X509ExtendedTrustManager> made = new AtomicReference<>();
        var _ = Certificates.read(authority.issue("self", "10.0.0.3")).context(signed -> {
            made.set(new NodeTrust(signed, HOSTS, refusals, isRequired));
            return made.get();
        });
        return Objects.requireNonNull(made.get());
    }

    private String refusal(X509Certificate certificate) throws IOException {
        X509ExtendedTrustManager trust = trust(true);
        X509Certificate[] chain = {certificate};
        return String.valueOf(assertThrows(CertificateException.class, () -> trust.checkClientTrusted(chain, "EC"))
                .getMessage());
    }

    @Test
    void explainsHowToFixRejectedCertificate() throws Exception {
        X509Certificate expired = read(authority.expired("old", "10.0.0.3"));
        assertTrue(refusal(expired).startsWith("The certificate of CN=old expired at "));
        TestCertificates other = new TestCertificates(Files.createDirectory(folder.resolve("other")));
        assertTrue(
                refusal(read(other.issue("foreign", "10.0.0.3"))).contains("does not chain to murmur.tls.authorities"));
        assertTrue(refusal(issue()).contains("names no host"));
        assertEquals(
                3,
                Objects.requireNonNull(refusals.counters().get("certificate")).getAsLong());
    }

    @Test
    void onlyReportsWhileTlsIsOptional() throws Exception {
        X509Certificate[] chain = {issue()};
        X509ExtendedTrustManager trust = trust(false);
        assertDoesNotThrow(() -> trust.checkServerTrusted(chain, "ECDHE_ECDSA"));
        assertEquals(
                1,
                Objects.requireNonNull(refusals.counters().get("certificate")).getAsLong());
    }
}
