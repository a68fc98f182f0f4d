package io.murmur.protection;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.config.settings.Protection;
import io.murmur.config.settings.ProtectionSettings;
import io.murmur.storage.DurableFile;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.EnumSet;
import java.util.Set;

/// The file in the data directory that records which protections (passwords and TLS) the node has had. Without this
/// file, a node whose configuration has lost its passwords or certificates would silently serve everybody after a
/// restart.
///
/// Versions that do not know the file ignore it.
public final class ProtectionFile {

    /// The name of the file in the data directory.
    public static final String NAME = "protection";

    private static final int FORMAT = 1;

    private ProtectionFile() {}

    /// Returns the protections that earlier starts required and that were never explicitly switched off. Returns an
    /// empty set if this process may not read the file.
    ///
    /// @throws IOException with a message for the operator if the file is damaged
    static Set<Protection> read(DurableFile file) throws IOException {
        try {
            byte[] stored = file.read();
            return stored == null ? Set.of() : decode(stored);
        } catch (AccessDeniedException denied) {
            return Set.of();
        } catch (DurableFile.CorruptFile | MalformedBytes damaged) {
            throw new IOException(
                    "the file " + file.path() + " records whether this node had TLS or a password, but it"
                            + " cannot be read: "
                            + damaged.getMessage() + ". Check that the configuration still requires passwords and"
                            + " certificates, then delete the file",
                    damaged);
        }
    }

    private static Set<Protection> decode(byte[] stored) {
        BytesReader in = new BytesReader(stored);
        int format = in.u8();
        if (format != FORMAT) {
            throw new MalformedBytes("format " + format + " is not known to this version");
        }
        int bits = in.u8();
        Set<Protection> protections = EnumSet.noneOf(Protection.class);
        for (Protection protection : Protection.values()) {
            if ((bits & bitOf(protection)) != 0) {
                protections.add(protection);
            }
        }
        return protections;
    }

    /// Records the protections that the configuration requires, and removes those that it explicitly switches off.
    /// Must be called at each start.
    public static void update(DurableFile file, ProtectionSettings settings) throws IOException {
        Set<Protection> recorded = read(file);
        Set<Protection> updated = EnumSet.noneOf(Protection.class);
        updated.addAll(recorded);
        updated.removeAll(settings.waived());
        updated.addAll(settings.required());
        if (!updated.equals(recorded)) {
            // Each protection has its own bit, so the sum is the bitwise OR.
            int bits = updated.stream().mapToInt(ProtectionFile::bitOf).sum();
            file.write(new BytesWriter(2).u8(FORMAT).u8(bits).toByteArray());
        }
    }

    private static int bitOf(Protection protection) {
        return switch (protection) {
            case PASSWORD -> 1;
            case CLIENT_ENCRYPTION -> 2;
            case CLIENT_CERTIFICATES -> 4;
            case NODE_CERTIFICATES -> 8;
        };
    }
}
