package io.murmur.backup.aws.credentials;

import io.murmur.bytes.ByteOrderMark;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// Reads the token with which a pod proves its identity. Kubernetes replaces the file before the token expires, so
/// callers read it for each request.
final class TokenFile {

    private TokenFile() {}

    static String read(Path file) throws IOException {
        String token = ByteOrderMark.removeLeading(new String(Files.readAllBytes(file), StandardCharsets.UTF_8))
                .strip();
        if (token.isEmpty()) {
            throw new IOException("the token file " + file + " is empty");
        }
        return token;
    }
}
