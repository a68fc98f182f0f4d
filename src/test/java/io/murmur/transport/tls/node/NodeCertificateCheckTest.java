package io.murmur.transport.tls.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.transport.tls.CertificateState;
import io.murmur.transport.tls.Certificates;
import io.murmur.transport.tls.Flaw;
import io.murmur.transport.tls.OpenSsl;
import io.murmur.transport.tls.TlsFiles;
import io.murmur.transport.tls.TlsMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests renewed certificates that are unsuitable: which problems are detected, and which certificate stays in use.
@Execution(ExecutionMode.CONCURRENT)
final class NodeCertificateCheckTest {

    private static final String HOST = "db1.example.org";
    private static final String NAMES = "subjectAltName=DNS:" + HOST;
    private static final String AUTHORITY = "basicConstraints=CA:TRUE";
    private static final NodeHosts HOSTS = new NodeHosts(List.of(HOST, "db2.example.org"));
    private static final Duration EARLY = Duration.ofDays(30);

    @TempDir
    private Path folder;

    private OpenSsl openssl;
    private Duration later = Duration.ZERO;

    /// Creates a root authority, an intermediate authority, and one node certificate signed by each.
    @BeforeEach
    void issue() throws Exception {
        openssl = new OpenSsl(folder);
        openssl.authority("root");
        openssl.issue("between", "root", AUTHORITY);
        openssl.issue("node", "root", NAMES);
        openssl.issue("renewed", "between", NAMES);
        use("node");
        copy("root.pem", "authorities.pem");
    }

    private Instant now() {
        return Instant.now().plus(later);
    }

    private void copy(String from, String to) throws IOException {
        Files.copy(folder.resolve(from), folder.resolve(to), StandardCopyOption.REPLACE_EXISTING);
    }

    /// Installs a certificate for the node. The certificates in `others` follow it in the same file.
    private void use(String name, String... others) throws IOException {
        copy(name + ".key", "own.key");
        StringBuilder chain = new StringBuilder(Files.readString(folder.resolve(name + ".pem")));
        for (String other : others) {
            chain.append(Files.readString(folder.resolve(other + ".pem")));
        }
        Files.writeString(folder.resolve("own.pem"), chain);
    }

    private Certificates load(TlsMode nodes) throws IOException {
        return Certificates.readForNode(
                new TlsFiles(folder.resolve("own.pem"), folder.resolve("own.key"), folder.resolve("authorities.pem")),
                new NodeCertificateCheck(nodes, HOSTS, HOST, false));
    }

    /// Reloads the files, and asserts that they are rejected and that the previous certificate stays in use.
    private void assertRefused(Certificates certificates, Flaw.Reason reason, String part) {
        var before = certificates.context();
        certificates.refresh(now());
        CertificateState state = certificates.state(now(), EARLY);
        assertTrue(state.isRefused());
        assertSame(before, certificates.context());
        assertEquals(Set.of(reason), state.reasons());
        assertTrue(
                state.errors().getFirst().startsWith("new certificates are not used, the previous ones stay in use: "),
                state.errors()::toString);
        assertTrue(state.errors().getFirst().contains(part), state.errors()::toString);
    }

    private void assertTaken(Certificates certificates) {
        var before = certificates.context();
        certificates.refresh(now());
        assertEquals(List.of(), certificates.state(now(), EARLY).errors());
        assertNotSame(before, certificates.context());
    }

    @Test
    void rejectsCertificatesThatPeersWouldReject() throws Exception {
        Certificates certificates = load(TlsMode.REQUIRED);
        openssl.issue("wrong", "root", "subjectAltName=DNS:db3.example.org,DNS:db2.example.org");
        use("wrong");
        assertRefused(certificates, Flaw.Reason.HOST, "is for db3.example.org, db2.example.org, not for " + HOST);
        openssl.authority("foreign");
        openssl.issue("other", "foreign", NAMES);
        use("other");
        assertRefused(certificates, Flaw.Reason.AUTHORITY, "does not chain to " + folder.resolve("authorities.pem"));
        use("renewed");
        assertRefused(certificates, Flaw.Reason.AUTHORITY, "add the certificate of CN=between");
        use("renewed", "root", "between");
        assertTaken(certificates);
    }

    @Test
    void rejectsWrongKeyUsage() throws Exception {
        Certificates certificates = load(TlsMode.REQUIRED);
        for (String usage :
                List.of("extendedKeyUsage=serverAuth", "extendedKeyUsage=clientAuth", "keyUsage=keyCertSign")) {
            openssl.issue("server", "root", NAMES, usage);
            use("server");
            assertRefused(certificates, Flaw.Reason.PURPOSE, "is not for both servers and clients");
        }
        openssl.issue("both", "root", NAMES, "extendedKeyUsage=serverAuth,clientAuth", "keyUsage=digitalSignature");
        use("both");
        assertTaken(certificates);
    }

    @Test
    void waitsForTheKeyOfANewCertificate() throws Exception {
        Certificates certificates = load(TlsMode.REQUIRED);
        openssl.issue("next", "root", NAMES);
        copy("next.pem", "own.pem");
        assertRefused(certificates, Flaw.Reason.FILES, "own.key does not match the certificate");
        copy("next.key", "own.key");
        assertTaken(certificates);
        later = Duration.ofDays(-1);
        assertEquals(Set.of(Flaw.Reason.EARLY), certificates.state(now(), EARLY).reasons());
    }

    /// Replaces the authority as the manual's security page describes, and then again with one step left out.
    @Test
    void supportsAuthorityRotation() throws Exception {
        Certificates certificates = load(TlsMode.REQUIRED);
        openssl.authority("next");
        openssl.issue("of-next", "next", NAMES);
        Path authorities = folder.resolve("authorities.pem");
        String both = Files.readString(authorities) + Files.readString(folder.resolve("next.pem"));
        Files.writeString(authorities, both);
        assertTaken(certificates);
        use("of-next");
        assertTaken(certificates);
        copy("next.pem", "authorities.pem");
        assertTaken(certificates);

        copy("root.pem", "authorities.pem");
        assertRefused(certificates, Flaw.Reason.AUTHORITY, "does not chain to");
        // Both files change at once, as they do in a Kubernetes secret.
        use("node");
        assertTaken(certificates);
    }

    /// Clients decide which authorities they trust. A publicly issued certificate therefore does not need to chain
    /// to the authorities that sign client certificates.
    @Test
    void rejectsClientFacingCertificateOnlyIfWorseThanCurrent() throws Exception {
        openssl.authority("public");
        openssl.issue("public-between", "public", AUTHORITY);
        openssl.issue("first", "public-between", "subjectAltName=DNS:shop.example.org");
        openssl.issue("second", "public-between", "subjectAltName=DNS:shop.example.org");
        use("first", "public-between");
        Certificates certificates = load(TlsMode.OFF);
        assertEquals(List.of(), certificates.state(now(), EARLY).errors());
        assertEquals(
                List.of(Flaw.Effect.DOUBTFUL, Flaw.Effect.UNKNOWN),
                certificates.flaws(now()).stream().map(Flaw::effect).toList());
        use("second", "public-between");
        assertTaken(certificates);
        use("first");
        assertRefused(certificates, Flaw.Reason.AUTHORITY, "add the certificate of CN=public-between");
    }

    @Test
    void acceptsFlawedReplacementForExpiredCertificate() throws Exception {
        Certificates certificates = load(TlsMode.REQUIRED);
        openssl.issue("wrong", "root", "subjectAltName=DNS:db2.example.org");
        openssl.run(
                "x509 -req -days 90 -in @wrong.csr -CA @root.pem -CAkey @root.key -extfile @wrong.ext -out @wrong.pem");
        use("wrong");
        later = Duration.ofDays(61);
        assertEquals(
                Set.of(Flaw.Reason.EXPIRED), certificates.state(now(), EARLY).reasons());
        certificates.refresh(now());
        assertEquals(Set.of(Flaw.Reason.HOST), certificates.state(now(), EARLY).reasons());
    }

    @Test
    void warnsBeforeCertificatesExpire() throws Exception {
        Certificates certificates = load(TlsMode.REQUIRED);
        assertEquals(List.of(), certificates.state(now(), EARLY).warnings());
        assertEquals(1, warningsAfter(certificates, 31).size());
        List<String> both = warningsAfter(certificates, 59);
        assertTrue(both.getFirst().contains("own.pem: the certificate of CN=node expires at "), both::toString);
        assertTrue(both.getLast().contains("authorities.pem: the authority CN=root expires at "), both::toString);
    }

    private static List<String> warningsAfter(Certificates certificates, int days) {
        return certificates
                .state(Instant.now().plus(Duration.ofDays(days)), EARLY)
                .warnings();
    }

    @Test
    void flawsAreOnlyDoubtfulIfNoPeerWouldReject() throws Exception {
        use("renewed");
        for (NodeCertificateCheck check : List.of(
                new NodeCertificateCheck(TlsMode.OPTIONAL, HOSTS, "db2.example.org", false),
                new NodeCertificateCheck(TlsMode.REQUIRED, HOSTS, "db2.example.org", true))) {
            List<Flaw> flaws = Certificates.readForNode(
                            new TlsFiles(
                                    folder.resolve("own.pem"),
                                    folder.resolve("own.key"),
                                    folder.resolve("authorities.pem")),
                            check)
                    .flaws(now());
            assertEquals(2, flaws.size());
            assertTrue(flaws.stream().allMatch(flaw -> flaw.effect() == Flaw.Effect.DOUBTFUL));
        }
    }
}
