package io.murmur.cluster.bootstrap.durable;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.NodeId;
import java.util.zip.CRC32C;

/// The content of the file `formation` in a data directory (`src/main/java/io/murmur/cluster/FORMATS.md`, "Bootstrap
/// record"). A missing file is equivalent to [#blank].
///
/// @param name the node's name when the record was written
/// @param node the id of the data directory, which reveals a file that was copied to another directory
public record BootstrapRecord(String name, NodeId node, BootstrapPhase phase) {

    private static final byte[] MAGIC = {'M', 'U', 'R', 'M', 'U', 'R', 'F', 'O'};
    private static final int FORMAT = 1;

    /// Returns the record for a data directory that has no file yet.
    public static BootstrapRecord blank(String name, NodeId node) {
        return new BootstrapRecord(name, node, new BootstrapPhase.Blank());
    }

    public BootstrapRecord withPhase(BootstrapPhase newPhase) {
        return new BootstrapRecord(name, node, newPhase);
    }

    public byte[] encode() {
        BytesWriter out = new BytesWriter(1024).raw(MAGIC).u16(FORMAT);
        Texts.write(out, name);
        phase.writeTo(out.i64(node.bits()));
        return out.i32(checksum(out.buffer(), out.size())).toByteArray();
    }

    /// Reads the binary form.
    ///
    /// @throws MalformedBytes when the bytes are not a record, damaged, or of a format this version does not know
    public static BootstrapRecord decode(byte[] encoded) {
        // The last four bytes are the checksum of all bytes before them.
        int length = encoded.length - Integer.BYTES;
        if (length < MAGIC.length) {
            throw new MalformedBytes("a bootstrap record of " + encoded.length + " bytes is too short");
        }
        if (new BytesReader(encoded, length, Integer.BYTES).i32() != checksum(encoded, length)) {
            throw new MalformedBytes("the checksum of a bootstrap record does not match its bytes");
        }
        BytesReader in = new BytesReader(encoded, 0, length);
        for (byte expected : MAGIC) {
            if (in.u8() != expected) {
                throw new MalformedBytes("the bytes do not begin like a bootstrap record");
            }
        }
        int format = in.u16();
        if (format != FORMAT) {
            throw new MalformedBytes("bootstrap records of format " + format + " are not known to this version");
        }
        BootstrapRecord record = new BootstrapRecord(Texts.read(in), new NodeId(in.i64()), BootstrapPhase.readFrom(in));
        in.expectEnd();
        return record;
    }

    private static int checksum(byte[] bytes, int length) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, 0, length);
        return (int) checksum.getValue();
    }
}
