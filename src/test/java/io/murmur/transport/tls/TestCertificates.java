package io.murmur.transport.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// A certificate authority for tests. It writes the PEM files that it signs to a directory of the test.
public final class TestCertificates {

    private final Path folder;
    private final CertificateAuthority authority = CertificateAuthority.create("authority of a test");

    /// Writes the certificate of a new authority to `folder`.
    public TestCertificates(Path folder) throws IOException {
        this.folder = folder;
        Files.writeString(authorities(), authority.authorityKey().certificatePem());
    }

    public Path authorities() {
        return folder.resolve("authorities.pem");
    }

    /// Writes a new certificate and its key. They replace earlier files with this name.
    ///
    /// @param hosts the hosts that the certificate is for. Pass none for a client certificate.
    public TlsFiles issue(String name, String... hosts) throws IOException {
        return issue(name, Duration.ofDays(1), hosts);
    }

    /// Writes a certificate that has expired.
    public TlsFiles expired(String name, String... hosts) throws IOException {
        return issue(name, Duration.ofMinutes(-1), hosts);
    }

    private TlsFiles issue(String name, Duration lasts, String... hosts) throws IOException {
        OwnKey own = authority.issue(name, List.of(hosts), lasts);
        Path certificate = Files.writeString(folder.resolve(name + ".pem"), own.certificatePem());
        Path key = Files.writeString(folder.resolve(name + "-key.pem"), own.keyPem());
        return new TlsFiles(certificate, key, authorities());
    }
}
