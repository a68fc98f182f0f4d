package io.murmur.transport.tls;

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

    private static final String KEY_LABEL = "PRIVATE KEY";
    private static final byte[] VERSION_0 = Der.fromHex("020100");
    /// The version number at the start of a PKCS#12 file. Private keys have version 0 or 1.
    private static final int PKCS12_VERSION = 3;

    private static final String KEY_PASSWORD_SETTING = "murmur.tls.key-password";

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
    static OwnKey readOwnKey(PemFile file, @Nullable String password, List<X509Certificate> certificates)
            throws IOException {
        byte[] encoded = decrypt(file, password);
        for (X509Certificate certificate : certificates) {
            PrivateKey key = parseMatchingKey(certificate.getPublicKey(), encoded);
            if (key != null) {
                return new OwnKey(key, chain(certificate, certificates));
            }
        }
        throw new IOException(
                file + " does not match the certificate: it is the key of another certificate, or damaged");
    }

    /// Returns the first key in a file, decrypted. Its format is PKCS#8 (RFC 5958), PKCS#1 (RFC 8017) or SEC 1 (RFC
    /// 5915).
    private static byte[] decrypt(PemFile file, @Nullable String password) throws IOException {
        byte[] der = file.der();
        if (der != null) {
            return isEncrypted(file, der) ? decrypt(file, null, der, password) : der;
        }
        List<PemFile.Block> keys = file.blocks(KEY_LABEL);
        if (keys.isEmpty()) {
            throw new IOException(file + " has no private key in it: no text from -----BEGIN PRIVATE KEY----- to"
                    + " -----END PRIVATE KEY-----");
        }
        PemFile.Block key = keys.getFirst();
        String dekInfo = key.header("DEK-Info");
        byte[] content = key.content();
        return dekInfo != null || isEncrypted(file, content) ? decrypt(file, dekInfo, content, password) : content;
    }

    /// Returns whether `der` is an `EncryptedPrivateKeyInfo`. That format begins with the encryption scheme, and
    /// all others begin with a version number.
    private static boolean isEncrypted(PemFile file, byte[] der) throws IOException {
        DerElement first;
        boolean isKeyStore;
        try {
            first = DerElement.parseAll(der).getFirst().children().getFirst();
            isKeyStore = first.tag() == DerElement.INTEGER && first.intValue() == PKCS12_VERSION;
        } catch (IOException | NoSuchElementException damaged) {
            throw new IOException(file + " has a damaged private key", damaged);
        }
        if (isKeyStore) {
            throw new IOException(
                    file + " is a PKCS#12 store; extract the key with: openssl pkcs12 -nocerts -nodes -in " + file
                            + " -out NEW, and the certificates with -nokeys instead of -nocerts");
        }
        return first.tag() == DerElement.SEQUENCE;
    }

    private static byte[] decrypt(PemFile file, @Nullable String dekInfo, byte[] encrypted, @Nullable String password)
            throws IOException {
        if (password == null) {
            throw new IOException(
                    file + " has an encrypted key: set " + KEY_PASSWORD_SETTING + ", or " + KEY_PASSWORD_SETTING
                            + "-file to a file with its password; or decrypt it with: openssl pkey -in " + file
                            + " -out NEW");
        }
        try {
            byte[] key = dekInfo == null
                    ? EncryptedKey.decrypt(encrypted, password)
                    : EncryptedKey.decryptTraditional(dekInfo, encrypted, password);
            // Decrypting with a wrong password may succeed and return garbage, so check that the result is DER.
            var _ = DerElement.parseAll(key).getFirst().children();
            return key;
        } catch (EncryptedKey.UnknownEncryption unknown) {
            throw new IOException(
                    file + " has a key that is encrypted in an unusual way; convert it with: openssl pkcs8 -topk8 -in "
                            + file + " -out NEW",
                    unknown);
        } catch (GeneralSecurityException | IOException | NoSuchElementException failure) {
            throw new IOException(
                    file + " cannot be decrypted: " + KEY_PASSWORD_SETTING
                            + " is not its password, or the file is damaged",
                    failure);
        }
    }

    /// Parses `encoded` as the private key that matches a public key. Returns null if it is not that key.
    private static @Nullable PrivateKey parseMatchingKey(PublicKey publicKey, byte[] encoded) {
        try {
            PrivateKey key = KeyFactory.getInstance(publicKey.getAlgorithm())
                    .generatePrivate(new PKCS8EncodedKeySpec(asPkcs8(publicKey, encoded)));
            return isKeyPair(key, publicKey) ? key : null;
        } catch (GeneralSecurityException | IOException mismatch) {
            return null;
        }
    }

    /// Converts a key to PKCS#8 if needed. PKCS#8 wraps a key of an older format with its algorithm and curve,
    /// which are taken from the public key.
    private static byte[] asPkcs8(PublicKey publicKey, byte[] encoded) throws IOException {
        List<DerElement> parts = DerElement.parseAll(encoded).getFirst().children();
        // In PKCS#8, the second element is a sequence that names the algorithm.
        if (parts.size() > 1 && parts.get(1).tag() == DerElement.SEQUENCE) {
            return encoded;
        }
        byte[] algorithm = DerElement.parseAll(publicKey.getEncoded())
                .getFirst()
                .children()
                .getFirst()
                .encoded();
        return Der.sequence(VERSION_0, algorithm, Der.of(DerElement.OCTET_STRING, encoded));
    }

    /// Returns whether two keys form a pair. Compares the modulus for RSA, and otherwise signs and verifies an
    /// empty message.
    private static boolean isKeyPair(PrivateKey key, PublicKey publicKey) throws GeneralSecurityException {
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
        List<X509Certificate> remaining = new ArrayList<>(all);
        X509Certificate next = own;
        while (next != null) {
            chain.add(next);
            remaining.remove(next);
            var issuer = next.getIssuerX500Principal();
            next = remaining.stream()
                    .filter(other -> other.getSubjectX500Principal().equals(issuer))
                    .findFirst()
                    .orElse(null);
        }
        return chain;
    }
}
