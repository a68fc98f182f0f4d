package io.murmur.backup.aws;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/// A named set of settings from the credentials file and the config file.
///
/// @param exists whether one of the files has this profile
/// @param hasKeysInCredentialsFile whether the credentials file has an access key for this profile
public record Profile(String name, Map<String, String> settings, boolean exists, boolean hasKeysInCredentialsFile) {

    static final String KEY_ID = "aws_access_key_id";
    static final String SECRET = "aws_secret_access_key";
    static final String SESSION_TOKEN = "aws_session_token";

    /// Returns the value of a setting. An empty value counts as missing.
    public Optional<String> get(String setting) {
        return Optional.ofNullable(settings.get(setting)).filter(value -> !value.isEmpty());
    }

    public boolean has(String setting) {
        return get(setting).isPresent();
    }

    public boolean hasKeys() {
        return has(KEY_ID);
    }

    public AwsCredentials keys() throws IOException {
        return AwsCredentials.of(
                get(KEY_ID).orElse(""),
                get(SECRET).orElse(""),
                get(SESSION_TOKEN).orElse(""));
    }

    /// Omits the settings, because they contain secrets.
    @Override
    public String toString() {
        return "the profile " + name;
    }
}
