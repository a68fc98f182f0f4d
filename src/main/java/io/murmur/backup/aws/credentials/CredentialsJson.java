package io.murmur.backup.aws.credentials;

import io.murmur.backup.aws.AwsCredentials;
import java.io.IOException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The JSON object that a container agent or a credential process returns.
final class CredentialsJson {

    private static final JsonMapper MAPPER = new JsonMapper();

    private final JsonNode object;

    private CredentialsJson(JsonNode object) {
        this.object = object;
    }

    /// Returns null if the bytes are not a JSON object. The parser's message is dropped, because it quotes the input.
    static @Nullable CredentialsJson parse(byte[] json) {
        try {
            JsonNode root = MAPPER.readTree(json);
            return root.isObject() ? new CredentialsJson(root) : null;
        } catch (JacksonException _) {
            return null;
        }
    }

    /// Returns the value of a field, or an empty string if it is missing or null.
    String text(String field) {
        return object.path(field).asString("");
    }

    /// @param tokenField the name of the field with the session token
    Issued toIssued(String tokenField, Instant now) throws IOException {
        return Issued.until(
                AwsCredentials.of(text("AccessKeyId"), text("SecretAccessKey"), text(tokenField)),
                text("Expiration"),
                now);
    }
}
