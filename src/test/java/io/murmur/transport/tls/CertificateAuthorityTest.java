package io.murmur.transport.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.security.cert.X509Certificate;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks the certificates of a new authority.
final class CertificateAuthorityTest {

    /// Times from 2050 on have another encoding.
    @ParameterizedTest
    @ValueSource(ints = {1, 36_500})
    void isValidForItsLifetime(int days) {
        X509Certificate certificate = CertificateAuthority.create("a", Duration.ofDays(days))
                .authorityKey()
                .certificate();
        Duration validity = Duration.between(
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant());
        assertEquals(days, validity.toDays());
    }
}
