package io.murmur.backup.archive.store;

import io.murmur.bytes.ByteOrderMark;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The access key for an S3 store.
///
/// @param sessionToken the token of temporary credentials; null for permanent credentials
public record S3Credentials(
        String keyId, String secret, @Nullable String sessionToken) {

    private static final String KEY_ID_VARIABLE = "AWS_ACCESS_KEY_ID";
    private static final String SECRET_VARIABLE = "AWS_SECRET_ACCESS_KEY";
    private static final String TOKEN_VARIABLE = "AWS_SESSION_TOKEN";
    private static final Pattern PRINTABLE = Pattern.compile("[!-~]+");

    /// Reads the credentials from the first available source: `file`, the environment variables, or the file that
    /// `AWS_SHARED_CREDENTIALS_FILE` names. Never queries a metadata service.
    public static S3Credentials find(@Nullable Path file, Map<String, String> environment) throws IOException {
        String sharedFile = environment.get("AWS_SHARED_CREDENTIALS_FILE");
        if (file == null && (sharedFile == null || environment.containsKey(KEY_ID_VARIABLE))) {
            return fromValues(environment, "the environment");
        }
        Path source = file == null ? Path.of(sharedFile) : file;
        String profile = environment.getOrDefault("AWS_PROFILE", "default");
        return fromValues(readProfile(source, profile), "the profile " + profile + " of " + source);
    }

    /// Reads a file in the format of `~/.aws/credentials`. Lines before the first section header apply to every
    /// profile.
    private static Map<String, String> readProfile(Path file, String profile) throws IOException {
        Map<String, String> values = new TreeMap<>();
        boolean isInProfile = true;
        for (String line : Files.readAllLines(file, StandardCharsets.ISO_8859_1)) {
            // The first line can begin with the byte order mark of UTF-8.
            String[] nameAndValue =
                    ByteOrderMark.removeAllFromLatin1(line).strip().split("\\s*=\\s*", 2);
            if (nameAndValue[0].startsWith("[")) {
                isInProfile = nameAndValue[0].equals("[" + profile + "]");
            } else if (isInProfile && nameAndValue.length == 2) {
                // In upper case, `aws_access_key_id` and the other settings have the names of the environment
                // variables.
                values.put(nameAndValue[0].toUpperCase(Locale.ROOT), nameAndValue[1]);
            }
        }
        return values;
    }

    private static S3Credentials fromValues(Map<String, String> values, String source) throws IOException {
        String keyId = values.getOrDefault(KEY_ID_VARIABLE, "").strip();
        String secret = values.getOrDefault(SECRET_VARIABLE, "").strip();
        String token = values.getOrDefault(TOKEN_VARIABLE, "").strip();
        if (keyId.isEmpty() || secret.isEmpty()) {
            throw new IOException("there are no S3 credentials in " + source + "; set " + KEY_ID_VARIABLE + " and "
                    + SECRET_VARIABLE + ", or name a file that has both with --s3-credentials-file");
        }
        if (!PRINTABLE.matcher(keyId + token).matches()) {
            throw new IOException("the S3 credentials in " + source + " contain spaces or unprintable characters");
        }
        return new S3Credentials(keyId, secret, token.isEmpty() ? null : token);
    }

    /// Returns only the key id, so that the secret cannot reach a log or a message.
    @Override
    public String toString() {
        return keyId;
    }
}
