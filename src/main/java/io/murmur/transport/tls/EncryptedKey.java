package io.murmur.transport.tls;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/// Decrypts private keys that are protected by a password.
final class EncryptedKey {

    // Algorithms are named by their object identifiers, in hexadecimal DER.
    private static final String PBES2 = "2a864886f70d01050d";
    private static final String PBKDF2 = "2a864886f70d01050c";
    /// The default hash function of PBKDF2.
    private static final String HMAC_SHA1 = "2a864886f70d0207";
    private static final Map<String, String> HASHES = Map.of(
            HMAC_SHA1,
            "SHA1",
            "2a864886f70d0208",
            "SHA224",
            "2a864886f70d0209",
            "SHA256",
            "2a864886f70d020a",
            "SHA384",
            "2a864886f70d020b",
            "SHA512");
    private static final Map<String, CipherKind> CIPHERS = Map.of(
            "2a864886f70d0307", CipherKind.TRIPLE_DES,
            "608648016503040102", CipherKind.AES_128,
            "608648016503040116", CipherKind.AES_192,
            "60864801650304012a", CipherKind.AES_256);

    /// The number of bytes of the initialization vector that traditional PEM files also use as the salt.
    private static final int SALT_BYTES = 8;

    /// The supported ciphers, all in CBC mode.
    private enum CipherKind {
        TRIPLE_DES("DESede", 24),
        AES_128("AES", 16),
        AES_192("AES", 24),
        AES_256("AES", 32);

        private final String algorithm;
        private final int keyBytes;

        CipherKind(String algorithm, int keyBytes) {
            this.algorithm = algorithm;
            this.keyBytes = keyBytes;
        }

        byte[] decrypt(byte[] key, byte[] iv, byte[] encrypted) throws GeneralSecurityException {
            Cipher cipher = Cipher.getInstance(algorithm + "/CBC/PKCS5Padding");
            cipher.init(Cipher.DECRYPT_MODE, new SecretKeySpec(key, algorithm), new IvParameterSpec(iv));
            return cipher.doFinal(encrypted);
        }
    }

    private EncryptedKey() {}

    /// Decrypts an `EncryptedPrivateKeyInfo` (RFC 5958).
    ///
    /// @throws GeneralSecurityException if the password is wrong or the encryption scheme is unknown
    static byte[] decrypt(byte[] encrypted, String password) throws GeneralSecurityException, IOException {
        List<DerElement> parts = DerElement.parseAll(encrypted).getFirst().children();
        List<DerElement> algorithm = parts.getFirst().children();
        return algorithm.getFirst().hex().equals(PBES2)
                ? decrypt(algorithm.getLast().children(), parts.getLast().content(), password)
                : decryptLegacy(encrypted, password);
    }

    /// Decrypts PBES2 (RFC 8018). It is implemented here because the Java runtime supports it only with AES, and
    /// OpenSSL also writes it with Triple DES.
    private static byte[] decrypt(List<DerElement> scheme, byte[] encrypted, String password)
            throws GeneralSecurityException, IOException {
        List<DerElement> derivation = scheme.getFirst().children();
        List<DerElement> encryption = scheme.getLast().children();
        CipherKind cipher = CIPHERS.get(encryption.getFirst().hex());
        if (!derivation.getFirst().hex().equals(PBKDF2) || cipher == null) {
            throw new UnknownEncryption();
        }
        // The parameters of PBKDF2 are the salt, the iteration count, an optional key length, and an optional hash
        // function.
        List<DerElement> parameters = derivation.getLast().children();
        DerElement lastParameter = parameters.getLast();
        String hash = HASHES.get(
                lastParameter.tag() == DerElement.SEQUENCE
                        ? lastParameter.children().getFirst().hex()
                        : HMAC_SHA1);
        if (hash == null) {
            throw new UnknownEncryption();
        }
        SecretKey key = SecretKeyFactory.getInstance("PBKDF2WithHmac" + hash)
                .generateSecret(new PBEKeySpec(
                        password.toCharArray(),
                        parameters.getFirst().content(),
                        parameters.get(1).intValue(),
                        cipher.keyBytes * Byte.SIZE));
        return cipher.decrypt(key.getEncoded(), encryption.getLast().content(), encrypted);
    }

    /// Decrypts the schemes that preceded PBES2, using the Java runtime.
    private static byte[] decryptLegacy(byte[] encrypted, String password)
            throws GeneralSecurityException, IOException {
        EncryptedPrivateKeyInfo info = new EncryptedPrivateKeyInfo(encrypted);
        SecretKey key =
                SecretKeyFactory.getInstance(info.getAlgName()).generateSecret(new PBEKeySpec(password.toCharArray()));
        Cipher cipher = Cipher.getInstance(info.getAlgName());
        cipher.init(Cipher.DECRYPT_MODE, key, info.getAlgParameters());
        return info.getKeySpec(cipher).getEncoded();
    }

    /// Decrypts the content of a traditional OpenSSL PEM block (RFC 1421).
    ///
    /// @param dekInfo the block's `DEK-Info` header, which has the cipher and the initialization vector
    /// @throws GeneralSecurityException if the password is wrong or the cipher is unknown
    static byte[] decryptTraditional(String dekInfo, byte[] encrypted, String password)
            throws GeneralSecurityException {
        String[] parts = dekInfo.strip().split(",", 2);
        CipherKind cipher = switch (parts[0].strip().toUpperCase(Locale.ROOT)) {
            case "DES-EDE3-CBC" -> CipherKind.TRIPLE_DES;
            case "AES-128-CBC" -> CipherKind.AES_128;
            case "AES-192-CBC" -> CipherKind.AES_192;
            case "AES-256-CBC" -> CipherKind.AES_256;
            default -> throw new UnknownEncryption();
        };
        try {
            byte[] iv = HexFormat.of().parseHex(parts[parts.length - 1].strip());
            return cipher.decrypt(deriveTraditionalKey(password, iv, cipher.keyBytes), iv, encrypted);
        } catch (IllegalArgumentException damaged) {
            throw new GeneralSecurityException("its header DEK-Info is damaged", damaged);
        }
    }

    /// Derives the key like OpenSSL's `EVP_BytesToKey`: each MD5 digest covers the previous digest, the password
    /// and the salt.
    private static byte[] deriveTraditionalKey(String password, byte[] iv, int length) throws GeneralSecurityException {
        MessageDigest hash = MessageDigest.getInstance("MD5");
        byte[] key = new byte[0];
        byte[] previousDigest = new byte[0];
        while (key.length < length) {
            hash.update(previousDigest);
            hash.update(password.getBytes(StandardCharsets.UTF_8));
            hash.update(iv, 0, SALT_BYTES);
            previousDigest = hash.digest();
            int filled = key.length;
            key = Arrays.copyOf(key, filled + previousDigest.length);
            System.arraycopy(previousDigest, 0, key, filled, previousDigest.length);
        }
        return Arrays.copyOf(key, length);
    }

    /// The key uses an encryption scheme that this class does not support.
    static final class UnknownEncryption extends GeneralSecurityException {

        private static final long serialVersionUID = 1;

        UnknownEncryption() {
            super("it is encrypted in an unusual way");
        }
    }
}
