package io.murmur.tls;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The password of an encrypted private key, given either as text or as a file that contains only the password. The
/// password is never printed.
public record KeyPassword(@Nullable String text, @Nullable Path file) {

    /// No password, for keys that are not encrypted.
    public static final KeyPassword NONE = new KeyPassword(null, null);

    private static final String BYTE_ORDER_MARK = "\u00EF\u00BB\u00BF";

    /// Returns the password, or null if there is none. Reads the file again on each call.
    ///
    /// @throws IOException if the file cannot be read, with a message for the operator
    @Nullable
    String read() throws IOException {
        if (file == null) {
            return text;
        }
        // Editors may add a byte order mark and a line end, which do not belong to the password.
        String content = PemFile.read(file).text();
        String password = content.startsWith(BYTE_ORDER_MARK) ? content.substring(BYTE_ORDER_MARK.length()) : content;
        byte[] bytes = password.replaceFirst("[\r\n]+$", "").getBytes(StandardCharsets.ISO_8859_1);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @Override
    public String toString() {
        return file == null ? "(hidden)" : "in " + file;
    }
}
