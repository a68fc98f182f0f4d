package io.murmur.cli.backup;

import io.murmur.backup.archive.ArchiveOpener;
import io.murmur.backup.archive.ArchiveSettings;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options for reaching and decrypting a backup target. No option takes a secret as its value, because all users
/// of a machine can see the arguments of a process.
public final class ArchiveOptions {

    @Option(
            names = "--key-file",
            paramLabel = "FILE",
            description = "Encrypt and decrypt backups with the key in FILE. Create it with: openssl rand -base64 32")
    private @Nullable Path keyFile;

    @Option(
            names = "--s3-endpoint",
            paramLabel = "URL",
            description = "The S3 server. Default: AWS_ENDPOINT_URL_S3, AWS_ENDPOINT_URL, the profile, or Amazon S3.")
    private @Nullable String endpoint;

    @Option(
            names = "--s3-region",
            paramLabel = "NAME",
            description =
                    "The region of the bucket. Default: AWS_REGION, AWS_DEFAULT_REGION, the profile, or us-east-1.")
    private @Nullable String region;

    @Option(
            names = "--s3-path-style",
            description = "Put the bucket into the path of requests, not into the host name.")
    private boolean pathStyle;

    @Option(
            names = "--s3-authorities",
            paramLabel = "FILE",
            description = "The certificates (PEM) of the private authority that signed the S3 server's certificate."
                    + " Default: AWS_CA_BUNDLE, the profile, or the authorities of the JDK.")
    private @Nullable Path caFile;

    @Option(
            names = "--s3-credentials-file",
            paramLabel = "FILE",
            description = "A file in the format of ~/.aws/credentials. Default: the keys, web identity,"
                    + " profile or container credentials that the AWS_ variables name.")
    private @Nullable Path credentialsFile;

    @Option(
            names = "--s3-sse",
            paramLabel = "KIND",
            description = "Ask the S3 server to encrypt uploads: AES256, aws:kms or aws:kms:dsse.")
    private @Nullable String sseAlgorithm;

    @Option(
            names = "--s3-sse-kms-key",
            paramLabel = "ID",
            description = "The id, alias or ARN of the KMS key for uploads. Implies --s3-sse aws:kms.")
    private @Nullable String sseKmsKey;

    @Option(
            names = "--s3-sse-customer-key-file",
            paramLabel = "FILE",
            description = "Ask the S3 server to encrypt and decrypt with the key in FILE (SSE-C).")
    private @Nullable Path sseCustomerKeyFile;

    private final Map<String, String> environment;

    /// @param environment the environment variables
    public ArchiveOptions(Map<String, String> environment) {
        this.environment = Map.copyOf(environment);
    }

    public ArchiveOpener opener() {
        return new ArchiveOpener(
                new ArchiveSettings(
                        keyFile,
                        endpoint,
                        region,
                        pathStyle,
                        caFile,
                        credentialsFile,
                        sseAlgorithm,
                        sseKmsKey,
                        sseCustomerKeyFile),
                environment);
    }
}
