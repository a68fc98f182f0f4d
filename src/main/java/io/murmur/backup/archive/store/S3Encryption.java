package io.murmur.backup.archive.store;

import io.murmur.backup.aws.AwsSignature;
import io.murmur.bytes.ByteOrderMark;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The headers that ask an S3 store for server-side encryption.
///
/// Encryption changes the ETags of objects. That has no effect here, because [S3Store] never reads an ETag: the store
/// checks uploads with `Content-MD5`, and an archive checks downloads with its own hashes.
public final class S3Encryption {

    /// No headers. The default encryption of the bucket applies.
    public static final S3Encryption NONE = new S3Encryption(Map.of(), false);

    private static final String HEADER = "x-amz-server-side-encryption";
    private static final String S3_MANAGED = "AES256";
    private static final String KMS = "aws:kms";
    private static final List<String> ALGORITHMS = List.of(S3_MANAGED, KMS, "aws:kms:dsse");
    private static final int CUSTOMER_KEY_BYTES = 32;

    private final Map<String, String> headers;
    private final boolean hasCustomerKey;

    private S3Encryption(Map<String, String> headers, boolean hasCustomerKey) {
        this.headers = headers;
        this.hasCustomerKey = hasCustomerKey;
    }

    /// Takes the values of `--s3-sse`, `--s3-sse-kms-key` and `--s3-sse-customer-key-file`.
    ///
    /// @throws IllegalArgumentException if they are wrong or conflict. The message is meant for the user.
    public static S3Encryption of(@Nullable String algorithm, @Nullable String kmsKey, @Nullable Path customerKeyFile)
            throws IOException {
        if (algorithm == null && kmsKey == null) {
            return customerKeyFile == null ? NONE : withCustomerKey(readKey(customerKeyFile));
        }
        String chosen = Objects.requireNonNullElse(algorithm, KMS);
        if (customerKeyFile != null) {
            throw new IllegalArgumentException(
                    "--s3-sse-customer-key-file cannot be combined with --s3-sse or --s3-sse-kms-key");
        } else if (!ALGORITHMS.contains(chosen)) {
            throw new IllegalArgumentException("--s3-sse must be one of " + String.join(", ", ALGORITHMS));
        } else if (kmsKey == null) {
            return new S3Encryption(Map.of(HEADER, chosen), false);
        } else if (chosen.equals(S3_MANAGED) || !kmsKey.matches("[!-~]+")) {
            throw new IllegalArgumentException(
                    "--s3-sse-kms-key needs the id, alias or ARN of a key, and cannot be combined with --s3-sse"
                            + " AES256");
        }
        return new S3Encryption(Map.of(HEADER, chosen, HEADER + "-aws-kms-key-id", kmsKey), false);
    }

    private static byte[] readKey(Path file) throws IOException {
        byte[] content = Files.readAllBytes(file);
        if (content.length == CUSTOMER_KEY_BYTES) {
            return content;
        }
        String text = ByteOrderMark.removeLeading(new String(content, StandardCharsets.UTF_8))
                .strip();
        if (!text.matches("[A-Za-z0-9+/]{43}=")) {
            throw new IllegalArgumentException(
                    file + " must hold a key of 32 bytes, raw or in Base64; create it with: openssl rand -base64 32");
        }
        return Base64.getDecoder().decode(text);
    }

    private static S3Encryption withCustomerKey(byte[] key) {
        return new S3Encryption(
                Map.of(
                        HEADER + "-customer-algorithm", S3_MANAGED,
                        HEADER + "-customer-key", Base64.getEncoder().encodeToString(key),
                        HEADER + "-customer-key-md5", AwsSignature.md5Base64(key)),
                true);
    }

    /// Returns whether the headers contain the key itself (SSE-C).
    public boolean hasCustomerKey() {
        return hasCustomerKey;
    }

    Map<String, String> uploadHeaders() {
        return headers;
    }

    /// S3 rejects a download that has the headers of a key that S3 manages.
    Map<String, String> downloadHeaders() {
        return hasCustomerKey ? headers : Map.of();
    }
}
