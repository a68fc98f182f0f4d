package io.murmur.storage.backup;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// The list of the files in a copy of a data directory, with their checksums
/// (`src/main/java/io/murmur/storage/FORMATS.md`, "Manifest of a copy"). It is written last, and replaces a manifest
/// that marks the copy as incomplete.
///
/// @param chain the chain number of the last write in the database
/// @param files the files, sorted by name
public record Manifest(NodeId node, long incarnation, long chain, List<Entry> files) {

    public static final int FORMAT = 1;

    /// The format number that marks a copy as incomplete. A manifest with this number is written before the first
    /// file.
    public static final int INCOMPLETE_FORMAT = 0;

    private static final byte[] MAGIC = {'M', 'U', 'R', 'M', 'U', 'R', 'B', 'K'};
    private static final int FILES_MAX = 1 << 20;

    public Manifest {
        files = List.copyOf(files);
    }

    /// One file of the copy.
    ///
    /// @param name the path relative to the copy, with forward slashes
    /// @param checksum the CRC32C of the file's content
    public record Entry(String name, long bytes, int checksum) {}

    public byte[] encode() {
        BytesWriter out = new BytesWriter(64 + 64 * files.size())
                .raw(MAGIC)
                .u16(FORMAT)
                .i64(node.bits())
                .i64(incarnation)
                .i64(chain)
                .varint(files.size());
        for (Entry file : files) {
            out.bytes(file.name().getBytes(StandardCharsets.UTF_8))
                    .varint(file.bytes())
                    .i32(file.checksum());
        }
        return out.toByteArray();
    }

    /// Returns the encoded manifest that marks a copy as incomplete.
    public static byte[] encodeIncomplete() {
        return new BytesWriter(16).raw(MAGIC).u16(INCOMPLETE_FORMAT).toByteArray();
    }

    /// Returns the format version of an encoded manifest.
    ///
    /// @throws MalformedBytes if `bytes` are not a manifest
    public static int formatOf(byte[] bytes) {
        return readHeader(bytes).u16();
    }

    /// Checks the magic bytes, and returns a reader that is positioned at the format version.
    private static BytesReader readHeader(byte[] bytes) {
        BytesReader in = new BytesReader(bytes);
        for (byte expected : MAGIC) {
            if (in.u8() != expected) {
                throw new MalformedBytes("the manifest of the copy has an invalid header");
            }
        }
        return in;
    }

    /// Decodes a manifest of format [#FORMAT].
    ///
    /// @throws MalformedBytes when `bytes` are not such a manifest
    public static Manifest decode(byte[] bytes) {
        BytesReader in = readHeader(bytes).skip(Short.BYTES);
        NodeId node = new NodeId(in.i64());
        long incarnation = in.i64();
        long chain = in.i64();
        // Each entry takes at least one byte, so a larger count must be damage.
        int count = in.count(Math.min(FILES_MAX, in.remaining()));
        List<Entry> files = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            files.add(new Entry(new String(in.bytes(), StandardCharsets.UTF_8), in.varint(), in.i32()));
        }
        in.expectEnd();
        return new Manifest(node, incarnation, chain, files);
    }
}
