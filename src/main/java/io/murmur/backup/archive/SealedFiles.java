package io.murmur.backup.archive;

import io.murmur.backup.archive.store.Store;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.CRC32C;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/// Writes and reads the chunks and manifests of an archive. To *seal* a file means to compress it, to encrypt it if
/// the archive has a key, and to add a header with a checksum. Thread-safe.
///
/// @param key the encryption key; null if the archive is not encrypted
record SealedFiles(Store store, @Nullable ArchiveKey key) {

    static final int FORMAT_VERSION = 1;
    static final String CHUNK_PREFIX = "chunks/";

    private static final byte[] MAGIC = "MURMURAR".getBytes(StandardCharsets.US_ASCII);
    /// The size of the header: the magic bytes, the format version, the length of the body, and its CRC32C.
    static final int HEADER_BYTES = MAGIC.length + 1 + 2 * Integer.BYTES;
    private static final int CONTENT_BYTES_MAX = 1 << 30;
    private static final int SHORT_HASH_DIGITS = 16;
    private static final int BUFFER_BYTES = 1 << 16;

    /// Returns the file name of a chunk, such as `chunks/3f/3fa9...`.
    static String chunkFile(String hash) {
        return CHUNK_PREFIX + hash.substring(0, 2) + "/" + hash;
    }

    /// Returns the hash that names a chunk with this content.
    String hashOf(byte[] content) {
        return hashOf(content, key);
    }

    /// Returns 16 hex digits that stand for a text in the name of a file.
    static String shortHashOf(String text, @Nullable ArchiveKey key) {
        return hashOf(text.getBytes(StandardCharsets.UTF_8), key).substring(0, SHORT_HASH_DIGITS);
    }

    private static String hashOf(byte[] content, @Nullable ArchiveKey key) {
        try {
            return HexFormat.of()
                    .formatHex(
                            key == null ? MessageDigest.getInstance("SHA-256").digest(content) : key.hash(content));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every JDK has SHA-256", impossible);
        }
    }

    byte[] readChunk(String hash) throws IOException {
        byte[] content = read(chunkFile(hash));
        if (!hashOf(content).equals(hash)) {
            throw damaged(chunkFile(hash), "has the content of another file");
        }
        return content;
    }

    /// Seals and writes a file, and returns its stored size.
    int write(String name, byte[] content) throws IOException {
        byte[] file = seal(name, content);
        store.write(name, file);
        return file.length;
    }

    byte[] seal(String name, byte[] content) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (Deflater deflater = new Deflater(Deflater.BEST_SPEED);
                OutputStream out = new DeflaterOutputStream(compressed, deflater, BUFFER_BYTES)) {
            out.write(content);
        }
        byte[] body = key == null ? compressed.toByteArray() : key.encrypt(name, compressed.toByteArray());
        return ByteBuffer.allocate(HEADER_BYTES + body.length)
                .put(MAGIC)
                .put((byte) FORMAT_VERSION)
                .putInt(body.length)
                .putInt(checksum(body))
                .put(body)
                .array();
    }

    /// Reads a file, and returns its original content.
    ///
    /// @throws DamagedFile if the file is missing or damaged
    byte[] read(String name) throws IOException {
        return unseal(name, store.read(name));
    }

    /// Like [#read], for the stored bytes of a file, or null if it is missing.
    byte[] unseal(String name, byte @Nullable [] file) throws IOException {
        if (file == null) {
            throw damaged(name, "is missing");
        }
        byte[] body = checkAndExtractBody(name, file);
        byte[] compressed = key == null ? body : key.decrypt(name, body);
        if (compressed == null) {
            throw damaged(name, "was changed, renamed, or encrypted with another key");
        }
        try (Inflater inflater = new Inflater();
                InputStream in =
                        new InflaterInputStream(new ByteArrayInputStream(compressed), inflater, BUFFER_BYTES)) {
            return in.readNBytes(CONTENT_BYTES_MAX);
        } catch (IOException malformed) {
            throw damaged(name, "cannot be decompressed");
        }
    }

    private byte[] checkAndExtractBody(String name, byte[] file) throws IOException {
        // Compare only the bytes that exist, so that a file that ends inside the magic counts as truncated.
        int comparedLength = Math.min(file.length, MAGIC.length);
        if (!Arrays.equals(file, 0, comparedLength, MAGIC, 0, comparedLength)) {
            throw damaged(name, "is not a file of a Murmur backup");
        } else if (file.length < HEADER_BYTES) {
            throw damaged(name, "is truncated");
        }
        ByteBuffer header = ByteBuffer.wrap(file).position(MAGIC.length);
        int format = Byte.toUnsignedInt(header.get());
        // An unknown format means damage, because a newer version of Murmur would have changed the descriptor first.
        if (format != FORMAT_VERSION) {
            throw damaged(name, "has the unknown format " + format);
        }
        byte[] body = Arrays.copyOfRange(file, HEADER_BYTES, file.length);
        int length = header.getInt();
        if (body.length < length) {
            throw damaged(name, "is truncated");
        } else if (body.length != length || header.getInt() != checksum(body)) {
            throw damaged(name, "has a wrong checksum");
        }
        return body;
    }

    DamagedFile damaged(String name, String problem) {
        return new DamagedFile(store, name, problem);
    }

    private static int checksum(byte[] body) {
        CRC32C crc = new CRC32C();
        crc.update(body);
        return (int) crc.getValue();
    }
}
