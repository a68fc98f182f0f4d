package io.murmur.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;

/// A private key and its certificate.
///
/// @param chain the key's certificate, followed by the intermediate certificates up to its authority
public record OwnKey(PrivateKey key, List<X509Certificate> chain) {

    private static final int LINE = 64;

    public OwnKey {
        chain = List.copyOf(chain);
    }

    /// Reads a certificate and its key from PEM files.
    ///
    /// @throws IOException if the files cannot be used, with a message for the operator
    public static OwnKey read(Path certificate, Path key) throws IOException {
        return KeyReader.ownKey(PemFile.read(key), null, KeyReader.certificates(PemFile.read(certificate)));
    }

    /// Reads only the first certificate of a file.
    ///
    /// @throws IOException if there is none, with a message for the operator
    public static X509Certificate readCertificate(Path file) throws IOException {
        return KeyReader.certificates(PemFile.read(file)).getFirst();
    }

    public X509Certificate certificate() {
        return chain.getFirst();
    }

    /// Returns the key's certificate in PEM format.
    public String certificateText() {
        return textOf(certificate());
    }

    /// Returns a certificate in PEM format.
    public static String textOf(X509Certificate certificate) {
        try {
            return text("CERTIFICATE", certificate.getEncoded());
        } catch (CertificateEncodingException unreadable) {
            throw new IllegalStateException("a certificate that was read can be written", unreadable);
        }
    }

    /// Returns the private key in PEM format.
    public String keyText() {
        return text("PRIVATE KEY", key.getEncoded());
    }

    private static String text(String label, byte[] bytes) {
        return "-----BEGIN " + label + "-----\n"
                + Base64.getMimeEncoder(LINE, new byte[] {'\n'}).encodeToString(bytes)
                + "\n-----END " + label + "-----\n";
    }

    /// Returns only the certificate's subject, because the key is secret.
    @Override
    public String toString() {
        return certificate().getSubjectX500Principal().getName();
    }
}
