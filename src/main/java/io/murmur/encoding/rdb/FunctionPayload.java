package io.murmur.encoding.rdb;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;

/// Encodes and decodes the payload of `FUNCTION DUMP`. It lists the source code of each library as a snapshot file
/// does, and ends with the footer of `DUMP`.
public final class FunctionPayload {

    /// The format version of Redis 7.0, which introduced functions. All later versions read it.
    private static final int VERSION = 10;

    private FunctionPayload() {}

    public static byte[] encode(List<Value> sources) {
        BytesWriter out = new BytesWriter(DumpWriter.FOOTER_BYTES);
        sources.forEach(source -> DumpWriter.writeText(source, out.u8(RdbOpcode.FUNCTIONS)));
        // The version and the checksum are little-endian.
        out.u8(VERSION).u8(0);
        return out.i64(Long.reverseBytes(Crc64.of(out.buffer(), out.size()))).toByteArray();
    }

    /// Returns the source code of the libraries in a payload.
    ///
    /// @param limits the limits on the total size of the source code, and on the number of libraries
    /// @throws MalformedBytes if the payload is invalid or too large. Its message is the error for the client
    public static List<Value> decode(byte[] payload, DumpLimits limits) {
        int length = payload.length - DumpWriter.FOOTER_BYTES;
        int checksumOffset = payload.length - Long.BYTES;
        if (length < 0
                || Long.reverseBytes(new BytesReader(payload, checksumOffset, Long.BYTES).i64())
                        != Crc64.of(payload, checksumOffset)) {
            throw new MalformedBytes("DUMP payload version or checksum are wrong");
        }
        RdbInput in = new RdbInput(payload, length, limits);
        List<Value> sources = new ArrayList<>();
        while (in.position() < length) {
            if (in.type() != RdbOpcode.FUNCTIONS) {
                throw new MalformedBytes("given type is not a function");
            } else if (sources.size() == limits.elementsMax()) {
                throw new MalformedBytes("the payload has more than " + limits.elementsMax() + " libraries");
            }
            sources.add(in.text());
        }
        return sources;
    }
}
