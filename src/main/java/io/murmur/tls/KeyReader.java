package io.murmur.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/// Parses certificates and private keys in the common formats. Every error message names the file.
final class KeyReader {

    private static final String KEY = "PRIVATE KEY";
    private static final byte[] VERSION_0 = Der.constant("020100");
    /// The version number at the start of a PKCS#12 file. Private keys have version 0 or 1.
    private static final int PKCS12 = 3;

    private static final String KEY_PASSWORD = "murmur.tls.key-password";

    private KeyReader() {}

    /// Returns all certificates in a file. Fails if there is none.
    static List<X509Certificate> certificates(PemFile file) throws IOException {
        List<X509Certificate> certificates = new ArrayList<>();
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            byte[] der = file.der();
            if (der != null) {
                add(factory, der, certificates);
            }
            for (PemFile.Block block : file.blocks("CERTIFICATE")) {
                certificates.add(
                        (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(block.content())));
            }
            for (PemFile.Block block : file.blocks("PKCS7")) {
                add(factory, block.content(), certificates);
            }
        } catch (CertificateException damaged) {
            throw new IOException(file + " has a damaged certificate: " + damaged.getMessage(), damaged);
        }
        if (certificates.isEmpty()) {
            throw new IOException(file + " has no certificate in it: no text from -----BEGIN CERTIFICATE----- to"
                    + " -----END CERTIFICATE-----");
        }
        return certificates;
    }

    /// Adds one certificate, or all of a PKCS#7 bundle.
    private static void add(CertificateFactory factory, byte[] der, List<X509Certificate> certificates)
            throws CertificateException {
        for (Certificate certificate : factory.generateCertificates(new ByteArrayInputStream(der))) {
            certificates.add((X509Certificate) certificate);
        }
    }

    /// Reads a private key, and finds its certificate and chain in `certificates`, which may be in any order.
    ///
    /// @param password the password of the key, if it is encrypted
    static OwnKey ownKey(PemFile file, @Nullable String password, List<X509Certificate> certificates)
            throws IOException {
        byte[] encoded = decrypted(file, password);
        for (X509Certificate certificate : certificates) {
            PrivateKey key = keyOf(certificate.getPublicKey(), encoded);
            if (key != null) {
                return new OwnKey(key, chain(certificate, certificates));
            }
        }
        throw new IOException(
                file + " does not match the certificate: it is the key of another certificate, or damaged");
    }

    /// Returns the first key in a file, decrypted. Its format is PKCS#8 (RFC 5958), PKCS#1 (RFC 8017) or SEC 1 (RFC
    /// 5915).
    private static byte[] decrypted(PemFile file, @Nullable String password) throws IOException {
        byte[] der = file.der();
        if (der != null) {
            return isEncrypted(file, der) ? decrypted(file, null, der, password) : der;
        }
        List<PemFile.Block> keys = file.blocks(KEY);
        if (keys.isEmpty()) {
            throw new IOException(file + " has no private key in it: no text from -----BEGIN PRIVATE KEY----- to"
                    + " -----END PRIVATE KEY-----");
        }
        PemFile.Block key = keys.getFirst();
        String dekInfo = key.header("DEK-Info");
        byte[] content = key.content();
        return dekInfo != null || isEncrypted(file, content) ? decrypted(file, dekInfo, content, password) : content;
    }

    /// Returns whether `der` is an `EncryptedPrivateKeyInfo`. That format begins with the encryption scheme, and
    /// all others begin with a version number.
    private static boolean isEncrypted(PemFile file, byte[] der) throws IOException {
        DerElement first;
        boolean isStore;
        try {
            first = DerElement.read(der).getFirst().parts().getFirst();
            isStore = first.tag() == DerElement.INTEGER && first.number() == PKCS12;
        } catch (IOException | NoSuchElementException damaged) {
            throw new IOException(file + " has a damaged private key", damaged);
        }
        if (isStore) {
            throw new IOException(
                    file + " is a PKCS#12 store; extract the key with: openssl pkcs12 -nocerts -nodes -in " + file
                            + " -out NEW, and the certificates with -nokeys instead of -nocerts");
        }
        return first.tag() == DerElement.SEQUENCE;
    }

    private static byte[] decrypted(PemFile file, @Nullable String dekInfo, byte[] encrypted, @Nullable String password)
            throws IOException {
        if (password == null) {
            throw new IOException(file + " has an encrypted key: set " + KEY_PASSWORD + ", or " + KEY_PASSWORD
                    + "-file to a file with its password; or decrypt it with: openssl pkey -in " + file
                    + " -out NEW");
        }
        try {
            byte[] key = dekInfo == null
                    ? EncryptedKey.decrypt(encrypted, password)
                    : EncryptedKey.decryptTraditional(dekInfo, encrypted, password);
            // Decrypting with a wrong password may succeed and return garbage, so check that the result is DER.
            var _ = DerElement.read(key).getFirst().parts();
            return key;
        } catch (EncryptedKey.UnknownEncryption unknown) {
            throw new IOException(
                    file + " has a key that is encrypted in an unusual way; convert it with: openssl pkcs8 -topk8 -in "
                            + file + " -out NEW",
                    unknown);
        } catch (GeneralSecurityException | IOException | NoSuchElementException wrong) {
            throw new IOException(
                    file + " cannot be decrypted: " + KEY_PASSWORD + " is not its password, or the file is damaged",
                    wrong);
        }
    }

    /// Parses `encoded` as the private key that matches a public key. Returns null if it is not that key.
    private static @Nullable PrivateKey keyOf(PublicKey publicKey, byte[] encoded) {
        try {
            PrivateKey key = KeyFactory.getInstance(publicKey.getAlgorithm())
                    .generatePrivate(new PKCS8EncodedKeySpec(asPkcs8(publicKey, encoded)));
            return fits(key, publicKey) ? key : null;
        } catch (GeneralSecurityException | IOException another) {
            return null;
        }
    }

    /// Converts a key to PKCS#8 if needed. PKCS#8 wraps a key of an older format with its algorithm and curve,
    /// which are taken from the public key.
    private static byte[] asPkcs8(PublicKey publicKey, byte[] encoded) throws IOException {
        List<DerElement> parts = DerElement.read(encoded).getFirst().parts();
        // In PKCS#8, the second element is a sequence that names the algorithm.
        if (parts.size() > 1 && parts.get(1).tag() == DerElement.SEQUENCE) {
            return encoded;
        }
        byte[] algorithm = DerElement.read(publicKey.getEncoded())
                .getFirst()
                .parts()
                .getFirst()
                .whole();
        return Der.sequence(VERSION_0, algorithm, Der.of(DerElement.BYTES, encoded));
    }

    /// Returns whether two keys form a pair. Compares the modulus for RSA, and otherwise signs and verifies an
    /// empty message.
    private static boolean fits(PrivateKey key, PublicKey publicKey) throws GeneralSecurityException {
        if (key instanceof RSAKey own && publicKey instanceof RSAKey other) {
            return own.getModulus().equals(other.getModulus());
        }
        Signature signature =
                Signature.getInstance(key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : key.getAlgorithm());
        signature.initSign(key);
        byte[] proof = signature.sign();
        signature.initVerify(publicKey);
        return signature.verify(proof);
    }

    /// Returns the certificate `own`, followed by its issuer, the issuer of that one, and so on, as far as `all`
    /// has them.
    private static List<X509Certificate> chain(X509Certificate own, List<X509Certificate> all) {
        List<X509Certificate> chain = new ArrayList<>();
        List<X509Certificate> others = new ArrayList<>(all);
        X509Certificate next = own;
        while (next != null) {
            chain.add(next);
            others.remove(next);
            var issuer = next.getIssuerX500Principal();
            next = others.stream()
                    .filter(other -> other.getSubjectX500Principal().equals(issuer))
                    .findFirst()
                    .orElse(null);
        }
        return chain;
    }
}
