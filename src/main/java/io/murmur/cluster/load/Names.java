package io.murmur.cluster.load;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import java.nio.charset.StandardCharsets;

/// Encodes the names of nodes, namespaces and releases in the messages of this package.
final class Names {

    private Names() {}

    static void write(String name, BytesWriter out) {
        out.bytes(name.getBytes(StandardCharsets.UTF_8));
    }

    static String read(BytesReader in) {
        return new String(in.bytes(), StandardCharsets.UTF_8);
    }
}
