package io.murmur.backup.archive;

import io.murmur.backup.archive.store.Store;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Reads and writes the descriptor: a short text file that marks a target as an archive. The file states the format
/// version, and whether the archive is encrypted:
///
/// ```
/// Murmur backups, format 1
/// not encrypted
/// ```
final class Descriptor {

    static final String FILE_NAME = "murmur-backups";

    private static final Pattern CONTENT_PATTERN =
            Pattern.compile("Murmur backups, format (\\d{1,6})\n(.*)", Pattern.DOTALL);
    private static final String UNENCRYPTED_LINE = "not encrypted\n";
    private static final String ENCRYPTED_PREFIX = "encrypted, key check ";

    /// The format version of an archive in which a backup has fences (the highest fencing token that each key has
    /// seen). Earlier releases reject this version, which keeps them from restoring such a backup without its
    /// fences.
    private static final int FORMAT_WITH_FENCES = 2;

    /// The format version of an archive in which a backup has libraries of functions. Earlier releases would take its
    /// manifest for a damaged one.
    private static final int FORMAT_WITH_LIBRARIES = 3;

    /// The format version of an archive in which the siblings of a key expire at different times. Earlier releases
    /// would take its chunks for damaged ones.
    private static final int FORMAT_WITH_SIBLING_EXPIRIES = 4;

    /// The format of a target with the positions or entries of change feeds. Format 5 has them in [Chains]. Version
    /// 0.7.0 would overlook the later [FeedSegment]s, and take the later manifests for damaged ones.
    private static final int FORMAT_WITH_FEEDS = 6;

    private static final int FORMAT_MAX = FORMAT_WITH_FEEDS;

    private Descriptor() {}

    static void create(Store store, @Nullable ArchiveKey key) throws IOException {
        store.write(FILE_NAME, contentOf(key, SealedFiles.FORMAT_VERSION));
    }

    /// Raises the format version to what a backup needs. Must be called before its manifest is written.
    static void allow(Manifest manifest, Store store, @Nullable ArchiveKey key) throws IOException {
        if (!manifest.state().feeds().isEmpty()) {
            raise(FORMAT_WITH_FEEDS, store, key);
        } else if (!manifest.state().libraries().isEmpty()) {
            raise(FORMAT_WITH_LIBRARIES, store, key);
        } else if (manifest.fences() > 0) {
            raise(FORMAT_WITH_FENCES, store, key);
        }
    }

    /// Must be called before such a key is written, because the saved progress of a backup refers to it too.
    static void allowSiblingExpiries(Store store, @Nullable ArchiveKey key) throws IOException {
        raise(FORMAT_WITH_SIBLING_EXPIRIES, store, key);
    }

    /// Must be called before a [FeedSegment] is written.
    static void allowFeeds(Store store, @Nullable ArchiveKey key) throws IOException {
        raise(FORMAT_WITH_FEEDS, store, key);
    }

    private static void raise(int format, Store store, @Nullable ArchiveKey key) throws IOException {
        byte[] stored = store.read(FILE_NAME);
        if (IntStream.rangeClosed(format, FORMAT_MAX)
                .noneMatch(sufficient -> Arrays.equals(stored, contentOf(key, sufficient)))) {
            store.write(FILE_NAME, contentOf(key, format));
        }
    }

    private static byte[] contentOf(@Nullable ArchiveKey key, int format) {
        String text = "Murmur backups, format " + format + "\n" + encryptionLine(key);
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /// Returns whether the store contains an archive.
    ///
    /// @throws IOException if the archive cannot be used with this version of Murmur or with this key
    static boolean existsAndIsUsable(Store store, @Nullable ArchiveKey key) throws IOException {
        byte[] stored = store.read(FILE_NAME);
        if (stored == null) {
            return false;
        }
        Matcher text = CONTENT_PATTERN.matcher(new String(stored, StandardCharsets.UTF_8));
        if (!text.matches()) {
            throw new DamagedFile(store, FILE_NAME, "is not a file of a Murmur backup");
        }
        int format = Integer.parseInt(text.group(1));
        if (format < SealedFiles.FORMAT_VERSION || format > FORMAT_MAX) {
            throw new IOException(store.locate("") + " has backup format " + format
                    + ", but this version reads only formats up to " + FORMAT_MAX + "; use a newer version of Murmur");
        }
        String storedEncryptionLine = text.group(2);
        if (storedEncryptionLine.equals(encryptionLine(key))) {
            return true;
        } else if (storedEncryptionLine.equals(UNENCRYPTED_LINE)) {
            throw new IOException(store.locate("")
                    + " is not encrypted; leave out --key-file, or use a new target for encrypted backups");
        } else if (!storedEncryptionLine.matches(ENCRYPTED_PREFIX + "[0-9a-f]{64}\n")) {
            throw new DamagedFile(store, FILE_NAME, "is truncated or was changed");
        }
        // The archive is encrypted, and the key is missing or wrong.
        throw new IOException(store.locate("")
                + (key == null
                        ? " is encrypted; name its key with --key-file"
                        : " is encrypted with another key than that of --key-file"));
    }

    private static String encryptionLine(@Nullable ArchiveKey key) {
        return key == null ? UNENCRYPTED_LINE : ENCRYPTED_PREFIX + key.checkValue() + "\n";
    }
}
