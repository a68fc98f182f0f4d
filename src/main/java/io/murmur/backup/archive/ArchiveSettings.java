package io.murmur.backup.archive;

import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The settings for reaching and decrypting a backup target.
///
/// @param keyFile the file with the encryption key; null if the backups are not encrypted
/// @param endpoint the URL of the S3 server; null to take it from the environment
/// @param region the region of the bucket; null to take it from the environment
/// @param pathStyle whether requests name the bucket in the path instead of the host name
/// @param caFile the CA certificates for the S3 server; null to take them from the environment
/// @param credentialsFile the file with the S3 credentials; null to take them from the environment
/// @param sseAlgorithm the kind of server-side encryption; null for the default of the bucket
/// @param sseKmsKey the KMS key for server-side encryption; null for the default key
/// @param sseCustomerKeyFile the file with the user's own key for server-side encryption; null if there is none
public record ArchiveSettings(
        @Nullable Path keyFile,
        @Nullable String endpoint,
        @Nullable String region,
        boolean pathStyle,
        @Nullable Path caFile,
        @Nullable Path credentialsFile,
        @Nullable String sseAlgorithm,
        @Nullable String sseKmsKey,
        @Nullable Path sseCustomerKeyFile) {

    /// Returns whether any setting is given that applies only to a bucket.
    boolean hasS3Settings() {
        return pathStyle
                || Stream.of(endpoint, region, caFile, credentialsFile, sseAlgorithm, sseKmsKey, sseCustomerKeyFile)
                        .anyMatch(Objects::nonNull);
    }
}
