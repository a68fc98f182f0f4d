package io.murmur.cluster.bootstrap.durable;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Encodes strings as a length followed by UTF-8 bytes.
public final class Texts {

    private Texts() {}

    /// Appends `text`.
    public static void write(BytesWriter out, String text) {
        out.bytes(text.getBytes(StandardCharsets.UTF_8));
    }

    /// Decodes a text.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes end too early
    public static String read(BytesReader in) {
        return new String(in.bytes(), StandardCharsets.UTF_8);
    }

    static void writeAll(BytesWriter out, List<String> texts) {
        out.varint(texts.size());
        texts.forEach(text -> write(out, text));
    }

    static List<String> readAll(BytesReader in, int countMax) {
        int count = in.count(countMax);
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            texts.add(read(in));
        }
        return texts;
    }
}
