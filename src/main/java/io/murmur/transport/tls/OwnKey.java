package io.murmur.transport.tls;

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

    private static final int PEM_LINE_LENGTH = 64;

    public OwnKey {
        chain = List.copyOf(chain);
    }

    /// Reads a certificate and its key from PEM files.
    ///
    /// @throws IOException if the files cannot be used, with a message for the operator
    public static OwnKey read(Path certificate, Path key) throws IOException {
        return KeyReader.readOwnKey(PemFile.read(key), null, KeyReader.certificates(PemFile.read(certificate)));
    }

    /// Parses a certificate and its key in PEM format.
    ///
    /// @param source the name of their origin, for error messages
    /// @throws IOException if they cannot be used, with a message for the operator
    public static OwnKey parse(String source, String certificate, String key) throws IOException {
        Path origin = Path.of(source);
        return KeyReader.readOwnKey(
                new PemFile(origin, key), null, KeyReader.certificates(new PemFile(origin, certificate)));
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
    public String certificatePem() {
        return toPem(certificate());
    }

    /// Returns a certificate in PEM format.
    public static String toPem(X509Certificate certificate) {
        try {
            return encodePem("CERTIFICATE", certificate.getEncoded());
        } catch (CertificateEncodingException unreadable) {
            throw new IllegalStateException("a certificate that was read can be written", unreadable);
        }
    }

    /// Returns the private key in PEM format.
    public String keyPem() {
        return encodePem("PRIVATE KEY", key.getEncoded());
    }

    private static String encodePem(String label, byte[] bytes) {
        return "-----BEGIN " + label + "-----\n"
                + Base64.getMimeEncoder(PEM_LINE_LENGTH, new byte[] {'\n'}).encodeToString(bytes)
                + "\n-----END " + label + "-----\n";
    }

    /// Returns only the certificate's subject, because the key is secret.
    @Override
    public String toString() {
        return certificate().getSubjectX500Principal().getName();
    }
}
