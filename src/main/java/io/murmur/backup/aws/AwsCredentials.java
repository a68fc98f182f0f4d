package io.murmur.backup.aws;

import java.io.IOException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// An access key.
///
/// @param sessionToken the token of temporary credentials; null for permanent credentials
public record AwsCredentials(
        String keyId, String secret, @Nullable String sessionToken) {

    private static final Pattern PRINTABLE = Pattern.compile("[!-~]+");

    /// Checks the values that a source has supplied. An empty string stands for a missing value.
    public static AwsCredentials of(String keyId, String secret, String sessionToken) throws IOException {
        String token = sessionToken.strip();
        if (keyId.isBlank()) {
            throw new IOException("the access key id is missing");
        } else if (secret.isBlank()) {
            throw new IOException("the secret access key is missing");
        } else if (!PRINTABLE.matcher(keyId.strip() + token).matches()) {
            throw new IOException("the access key id or the session token contains spaces or unprintable characters");
        }
        return new AwsCredentials(keyId.strip(), secret.strip(), token.isEmpty() ? null : token);
    }

    /// Returns only the key id, so that the secret cannot reach a log or a message.
    @Override
    public String toString() {
        return keyId;
    }
}
