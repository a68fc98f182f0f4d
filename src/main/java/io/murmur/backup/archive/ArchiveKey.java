package io.murmur.backup.archive;

import io.murmur.bytes.ByteOrderMark;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.stream.Stream;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// The encryption key of an archive. HKDF derives two keys from the user's secret: one encrypts the contents of files
/// with AES-GCM, and the other computes the names of chunks with HMAC.
final class ArchiveKey {

    private static final int SECRET_BYTES_MIN = 32;
    private static final int SECRET_BYTES_MAX = 4096;
    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;

    private final SecretKey contentKey;
    private final SecretKey nameKey;
    private final String checkValue;
    private final SecureRandom random = new SecureRandom();

    private ArchiveKey(byte[] secret) {
        this.contentKey = new SecretKeySpec(deriveKey(secret, "contents"), "AES");
        this.nameKey = new SecretKeySpec(deriveKey(secret, "names"), "HmacSHA256");
        this.checkValue = HexFormat.of().formatHex(deriveKey(secret, "check"));
    }

    /// Reads a key file. Trailing line breaks are ignored, because editors add and remove them.
    static ArchiveKey read(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException("the key file " + file + " is a directory");
        }
        byte[] fileBytes;
        try (InputStream in = Files.newInputStream(file)) {
            // The extra byte reveals a file that is too long.
            fileBytes = in.readNBytes(SECRET_BYTES_MAX + 1);
        }
        byte[] secret = normalize(fileBytes);
        int length = secret.length;
        while (length > 0 && (secret[length - 1] == '\n' || secret[length - 1] == '\r')) {
            length--;
        }
        if (length < SECRET_BYTES_MIN || fileBytes.length > SECRET_BYTES_MAX) {
            throw new IOException("the key file " + file + " must have " + SECRET_BYTES_MIN + " to " + SECRET_BYTES_MAX
                    + " random characters; create one with: openssl rand -base64 32");
        }
        return new ArchiveKey(Arrays.copyOf(secret, length));
    }

    /// Normalizes a key that consists of ASCII text, so that the encoding of the file, its line endings and
    /// surrounding spaces do not matter. Returns any other key unchanged.
    private static byte[] normalize(byte[] fileBytes) {
        // Try each encoding, and use the first one that yields printable ASCII.
        return Stream.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16BE, StandardCharsets.UTF_16LE)
                .map(charset -> ByteOrderMark.removeAll(new String(fileBytes, charset))
                        .replace("\r\n", "\n")
                        .strip())
                .filter(text -> text.matches("[\\p{Print}\n]+"))
                .findFirst()
                .map(text -> text.getBytes(StandardCharsets.US_ASCII))
                .orElse(fileBytes);
    }

    private static byte[] deriveKey(byte[] secret, String purpose) {
        byte[] label = ("murmur backup " + purpose).getBytes(StandardCharsets.UTF_8);
        try {
            return KDF.getInstance("HKDF-SHA256")
                    .deriveData(HKDFParameterSpec.ofExtract().addIKM(secret).thenExpand(label, KEY_BYTES));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every JDK has HKDF", impossible);
        }
    }

    /// Returns a value that identifies the key without revealing it. The archive stores this value to distinguish a
    /// wrong key from a damaged file.
    String checkValue() {
        return checkValue;
    }

    /// Returns the keyed hash that names a chunk. With an unkeyed hash, an attacker could use the name to confirm a
    /// guess of the content.
    byte[] hash(byte[] content) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(nameKey);
        return mac.doFinal(content);
    }

    /// Encrypts the content of a file. The file name is authenticated too, so swapped files fail to decrypt.
    byte[] encrypt(String fileName, byte[] plaintext) {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        // The result consists of the nonce, the ciphertext and the authentication tag. Start with the nonce.
        byte[] sealed = Arrays.copyOf(nonce, NONCE_BYTES + plaintext.length + TAG_BYTES);
        try {
            newCipher(Cipher.ENCRYPT_MODE, fileName, sealed)
                    .doFinal(plaintext, 0, plaintext.length, sealed, NONCE_BYTES);
            return sealed;
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every JDK has AES-GCM", impossible);
        }
    }

    /// Decrypts the content of a file. Returns null if the bytes were not encrypted with this key and this file
    /// name.
    byte @Nullable [] decrypt(String fileName, byte[] sealed) {
        if (sealed.length < NONCE_BYTES + TAG_BYTES) {
            return null;
        }
        try {
            return newCipher(Cipher.DECRYPT_MODE, fileName, sealed)
                    .doFinal(sealed, NONCE_BYTES, sealed.length - NONCE_BYTES);
        } catch (AEADBadTagException tampered) {
            return null;
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every JDK has AES-GCM", impossible);
        }
    }

    /// Returns a cipher that takes its nonce from the first bytes of `sealed`.
    private Cipher newCipher(int mode, String fileName, byte[] sealed) throws GeneralSecurityException {
        Cipher newCipher = Cipher.getInstance("AES/GCM/NoPadding");
        newCipher.init(mode, contentKey, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, sealed, 0, NONCE_BYTES));
        newCipher.updateAAD(fileName.getBytes(StandardCharsets.UTF_8));
        return newCipher;
    }
}
