package io.murmur.transport.tls;

import io.murmur.bytes.ByteOrderMark;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The password of an encrypted private key, given either as text or as a file that contains only the password. The
/// password is never printed.
public record KeyPassword(@Nullable String text, @Nullable Path file) {

    /// No password, for keys that are not encrypted.
    public static final KeyPassword NONE = new KeyPassword(null, null);

    /// Returns the password, or null if there is none. Reads the file again on each call.
    ///
    /// @throws IOException if the file cannot be read, with a message for the operator
    @Nullable
    String read() throws IOException {
        if (file == null) {
            return text;
        }
        // Editors may add a byte order mark and a line end, which do not belong to the password.
        byte[] bytes = PemFile.read(file).text().getBytes(StandardCharsets.ISO_8859_1);
        String content = new String(bytes, StandardCharsets.UTF_8);
        return ByteOrderMark.removeLeading(content).replaceFirst("[\r\n]+$", "");
    }

    @Override
    public String toString() {
        return file == null ? "(hidden)" : "in " + file;
    }
}
