package io.murmur.transport.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/// A minimal certificate authority. It issues X.509 certificates (RFC 5280) with keys on the curve P-256.
///
/// It keeps no list of issued certificates and cannot revoke them.
public final class CertificateAuthority {

    private static final Duration AUTHORITY_LIFETIME = Duration.ofDays(3650);
    /// The time by which certificates are backdated, so that machines with a slow clock accept them.
    private static final Duration BACKDATING = Duration.ofHours(1);
    private static final int ID_BYTES = 20;
    private static final int SERIAL_BYTES = 16;

    // DER tags.
    private static final int INTEGER = 0x02;
    private static final int OCTET_STRING = 0x04;
    private static final int KEY_ID = 0x80;
    private static final int DNS_NAME = 0x82;
    private static final int IP_ADDRESS = 0x87;
    private static final int EXTENSIONS = 0xA3;
    // Fixed parts of certificates, already encoded in DER.
    private static final byte[] VERSION_3 = Der.fromHex("a003020102");
    private static final byte[] ECDSA_WITH_SHA256 = Der.fromHex("300a06082a8648ce3d040302");
    private static final byte[] IS_AUTHORITY = Der.fromHex("300f0603551d130101ff040530030101ff");
    private static final byte[] USED_FOR_CERTIFICATES = Der.fromHex("300e0603551d0f0101ff040403020106");
    private static final byte[] USED_FOR_CONNECTIONS = Der.fromHex("300e0603551d0f0101ff040403020780");
    private static final byte[] ALTERNATIVE_NAMES = Der.fromHex("0603551d11");
    private static final byte[] SUBJECT_KEY_ID = Der.fromHex("0603551d0e");
    private static final byte[] AUTHORITY_KEY_ID = Der.fromHex("0603551d23");

    private final OwnKey authorityKey;

    /// Uses the key and the certificate of an existing authority.
    public CertificateAuthority(OwnKey authorityKey) {
        this.authorityKey = authorityKey;
    }

    /// Creates a new authority with a self-signed certificate.
    public static CertificateAuthority create(String name) {
        return create(name, AUTHORITY_LIFETIME);
    }

    /// Creates a new authority whose self-signed certificate is valid for `lifetime`.
    public static CertificateAuthority create(String name, Duration lifetime) {
        KeyPair keys = generateKeyPair();
        return new CertificateAuthority(
                selfSign(subject(name), keys.getPublic(), keyId(keys.getPublic()), keys.getPrivate(), lifetime));
    }

    /// Returns this authority with a new certificate that is valid from now on. The name and the key are unchanged,
    /// so every issued certificate verifies against both the old and the new authority certificate.
    public CertificateAuthority renewed() {
        X509Certificate previous = authorityKey.certificate();
        return new CertificateAuthority(selfSign(
                previous.getSubjectX500Principal().getEncoded(),
                previous.getPublicKey(),
                storedKeyId(previous),
                authorityKey.key(),
                AUTHORITY_LIFETIME));
    }

    private static OwnKey selfSign(
            byte[] subject, PublicKey publicKey, byte[] keyId, PrivateKey key, Duration lifetime) {
        byte[] extensions = Der.sequence(
                IS_AUTHORITY, USED_FOR_CERTIFICATES, extension(SUBJECT_KEY_ID, Der.of(OCTET_STRING, keyId)));
        byte[] content = content(subject, validity(lifetime), subject, publicKey, extensions);
        return new OwnKey(key, List.of(sign(content, key)));
    }

    /// Creates a key and issues a certificate for it.
    ///
    /// @param name the common name of the subject
    /// @param hosts the DNS names and IP addresses of a server; empty for a client
    /// @param lifetime how long the certificate is valid from now on. A negative value gives an expired certificate
    public OwnKey issue(String name, List<String> hosts, Duration lifetime) {
        KeyPair keys = generateKeyPair();
        byte[] names =
                Der.sequence(hosts.stream().map(CertificateAuthority::host).toArray(byte[][]::new));
        byte[] alternativeNames = hosts.isEmpty() ? new byte[0] : extension(ALTERNATIVE_NAMES, names);
        X509Certificate certificate = sign(subject(name), keys.getPublic(), alternativeNames, lifetime);
        return new OwnKey(keys.getPrivate(), List.of(certificate));
    }

    /// Returns whether this authority has signed the certificate.
    public boolean hasSigned(X509Certificate certificate) {
        try {
            certificate.verify(authorityKey.certificate().getPublicKey());
            return true;
        } catch (GeneralSecurityException wrongSignature) {
            return false;
        }
    }

    /// Issues a certificate with the same name, hosts and public key as `previous`. The private key does not have to
    /// be replaced.
    ///
    /// @param lifetime how long the new certificate is valid from now on
    public X509Certificate renew(X509Certificate previous, Duration lifetime) {
        // The object identifier of the subject alternative names.
        byte[] names = previous.getExtensionValue("2.5.29.17");
        return sign(
                previous.getSubjectX500Principal().getEncoded(),
                previous.getPublicKey(),
                names == null ? new byte[0] : Der.sequence(ALTERNATIVE_NAMES, names),
                lifetime);
    }

    private X509Certificate sign(byte[] subject, PublicKey key, byte[] alternativeNames, Duration lifetime) {
        byte[] authorityId = Der.sequence(Der.of(KEY_ID, storedKeyId(authorityKey.certificate())));
        byte[] extensions =
                Der.sequence(USED_FOR_CONNECTIONS, extension(AUTHORITY_KEY_ID, authorityId), alternativeNames);
        X509Certificate authority = authorityKey.certificate();
        byte[] issuer = authority.getSubjectX500Principal().getEncoded();
        // A certificate is not accepted after its authority has expired, so limit the validity to that time.
        Instant end = Instant.now().plus(lifetime);
        Instant authorityEnd = authority.getNotAfter().toInstant();
        byte[] validity = validity(end.isBefore(authorityEnd) ? end : authorityEnd);
        return sign(content(issuer, validity, subject, key, extensions), authorityKey.key());
    }

    /// Returns the key and the certificate of the authority.
    public OwnKey authorityKey() {
        return authorityKey;
    }

    private static KeyPair generateKeyPair() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("every Java runtime has P-256", missing);
        }
    }

    private static byte[] subject(String name) {
        return new X500Principal("CN=" + name).getEncoded();
    }

    private static byte[] validity(Duration lifetime) {
        return validity(Instant.now().plus(lifetime));
    }

    private static byte[] validity(Instant end) {
        return Der.sequence(Der.time(Instant.now().minus(BACKDATING)), Der.time(end));
    }

    private static byte[] extension(byte[] objectId, byte[] value) {
        return Der.sequence(objectId, Der.of(OCTET_STRING, value));
    }

    private static byte[] host(String host) {
        try {
            return Der.of(IP_ADDRESS, InetAddress.ofLiteral(host).getAddress());
        } catch (IllegalArgumentException name) {
            return Der.of(DNS_NAME, host.getBytes(StandardCharsets.US_ASCII));
        }
    }

    /// Returns the key identifier in an authority's certificate. The stored value is preferred, because other
    /// programs compute it differently.
    private static byte[] storedKeyId(X509Certificate authority) {
        // The object identifier of the subject key identifier. Its value is wrapped in two octet strings.
        byte[] extension = authority.getExtensionValue("2.5.29.14");
        try {
            return extension == null
                    ? keyId(authority.getPublicKey())
                    : DerElement.parseAll(
                                    DerElement.parseAll(extension).getFirst().content())
                            .getFirst()
                            .content();
        } catch (IOException impossible) {
            throw new UncheckedIOException("a certificate that was read has a damaged extension", impossible);
        }
    }

    /// Computes a key identifier, by which a certificate refers to the key that signed it.
    private static byte[] keyId(PublicKey key) {
        try {
            return Arrays.copyOf(MessageDigest.getInstance("SHA-256").digest(key.getEncoded()), ID_BYTES);
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("every Java runtime has SHA-256", missing);
        }
    }

    /// Encodes the part of a certificate that is signed (`TBSCertificate`), with a random serial number.
    private static byte[] content(byte[] issuer, byte[] validity, byte[] subject, PublicKey key, byte[] extensions) {
        byte[] serial = new byte[SERIAL_BYTES];
        new SecureRandom().nextBytes(serial);
        // Make the serial number positive, with no leading zero byte.
        serial[0] = (byte) ((serial[0] & 0x3F) | 0x40);
        return Der.sequence(
                VERSION_3,
                Der.of(INTEGER, serial),
                ECDSA_WITH_SHA256,
                issuer,
                validity,
                subject,
                key.getEncoded(),
                Der.of(EXTENSIONS, extensions));
    }

    private static X509Certificate sign(byte[] content, PrivateKey key) {
        try {
            Signature signature = Signature.getInstance("SHA256withECDSA");
            signature.initSign(key);
            signature.update(content);
            byte[] certificate = Der.sequence(content, ECDSA_WITH_SHA256, Der.bits(signature.sign()));
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(certificate));
        } catch (GeneralSecurityException failed) {
            throw new IllegalStateException("an authority signs with a key on P-256: " + failed.getMessage(), failed);
        }
    }
}
