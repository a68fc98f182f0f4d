package io.murmur.backup.archive;

import io.murmur.backup.archive.store.DirectoryStore;
import io.murmur.backup.archive.store.S3Encryption;
import io.murmur.backup.archive.store.S3Location;
import io.murmur.backup.archive.store.S3Store;
import io.murmur.backup.archive.store.Store;
import io.murmur.backup.aws.AwsHttp;
import io.murmur.backup.aws.AwsSettings;
import io.murmur.backup.aws.Endpoint;
import io.murmur.backup.aws.Hosts;
import io.murmur.backup.aws.Retries;
import io.murmur.backup.aws.credentials.CredentialChain;
import io.murmur.backup.aws.credentials.CredentialSource;
import io.murmur.backup.aws.credentials.RenewingCredentials;
import io.murmur.machine.Safeguards;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.PathArgument;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Opens the [Archive] in a backup target, which the user names as a directory or as `s3://BUCKET/PREFIX`.
public final class ArchiveOpener {

    /// Matches a URL or a remote path of the form `user@host:path`. Neither may be mistaken for a local directory.
    private static final Pattern REMOTE_LOCATION = Pattern.compile("[A-Za-z][A-Za-z0-9+]*:/.*|[^/@]+@[^/:]+:.*");

    private final ArchiveSettings settings;
    private final Map<String, String> environment;

    /// @param environment the environment variables
    public ArchiveOpener(ArchiveSettings settings, Map<String, String> environment) {
        this.settings = settings;
        this.environment = Map.copyOf(environment);
    }

    /// Returns the directory that a target names, or null if the target names a bucket.
    ///
    /// @throws CommandFailed if the target is neither a directory nor a bucket
    public static @Nullable Path directoryOf(String target) throws CommandFailed {
        if (target.startsWith(S3Location.SCHEME)) {
            return null;
        } else if (target.isBlank() || REMOTE_LOCATION.matcher(target).matches()) {
            throw new CommandFailed(
                    ExitCode.USAGE, "a backup target is a directory or s3://BUCKET/PREFIX, not '" + target + "'");
        }
        try {
            return PathArgument.parse(target);
        } catch (IllegalArgumentException unusable) {
            throw new CommandFailed(ExitCode.USAGE, String.valueOf(unusable.getMessage()));
        }
    }

    /// Opens a target that already contains an archive.
    ///
    /// @param target a directory or `s3://bucket/prefix`
    public Archive open(String target) throws IOException, CommandFailed {
        return open(target, Archive.Mode.EXISTING);
    }

    /// Opens a target, and creates an archive in it if it is empty. A missing directory is created, but a bucket
    /// must exist.
    public Archive openOrCreate(String target) throws IOException, CommandFailed {
        return open(target, Archive.Mode.CREATE);
    }

    public Archive open(String target, Archive.Mode mode) throws IOException, CommandFailed {
        Path keyFile = settings.keyFile();
        ArchiveKey key = keyFile == null ? null : ArchiveKey.read(keyFile);
        Path directory = directoryOf(target);
        Store store = directory == null ? openBucketStore(target) : directory(directory);
        try {
            return Archive.open(store, key, mode, Safeguards.ALL);
        } catch (IOException failure) {
            store.close();
            throw failure;
        }
    }

    private Store directory(Path directory) throws CommandFailed {
        if (settings.hasS3Settings()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "the --s3 options need a target of the form s3://BUCKET/PREFIX, not the directory " + directory);
        } else if (Files.isRegularFile(directory)) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    directory
                            + " is a file, but a backup target is a directory. --backup NAME selects one of its"
                            + " backups, and bin/murmur import loads an RDB file");
        }
        return new DirectoryStore(directory);
    }

    private Store openBucketStore(String target) throws IOException, CommandFailed {
        AwsSettings aws = new AwsSettings(environment, settings.credentialsFile());
        S3Store.Settings bucket = bucketSettings(target, aws);
        AwsHttp http = new AwsHttp(aws, settings.caFile(), InstantSource.system());
        try {
            CredentialSource source = new CredentialChain(aws, bucket.region(), http).choose();
            return new S3Store(bucket, new RenewingCredentials(source, bucket.retries(), System::nanoTime), http);
        } catch (IOException failure) {
            http.close();
            throw failure;
        }
    }

    /// Combines the options with the environment and the profile. An option takes precedence.
    private S3Store.Settings bucketSettings(String target, AwsSettings aws) throws IOException, CommandFailed {
        String region = Optional.ofNullable(settings.region()).or(aws::region).orElse(AwsSettings.DEFAULT_REGION);
        if (!AwsSettings.isRegion(region)) {
            throw new CommandFailed(ExitCode.USAGE, "'" + region + "' is not the name of an S3 region");
        }
        try {
            Endpoint endpoint = Endpoint.parse(
                    "S3", Objects.requireNonNullElseGet(settings.endpoint(), () -> aws.endpoint("s3", region)));
            S3Location location = S3Location.parse(target, endpoint, settings.pathStyle() || aws.usesPathStyle());
            S3Encryption encryption =
                    S3Encryption.of(settings.sseAlgorithm(), settings.sseKmsKey(), settings.sseCustomerKeyFile());
            if (encryption.hasCustomerKey() && endpoint.scheme().equals("http") && !Hosts.isLocal(endpoint.host())) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        "--s3-sse-customer-key-file needs an https:// endpoint, because requests contain the key");
            }
            return new S3Store.Settings(location, region, encryption, Retries.DEFAULT, S3Store.DEFAULT_TIMEOUT);
        } catch (IllegalArgumentException malformed) {
            throw new CommandFailed(ExitCode.USAGE, String.valueOf(malformed.getMessage()));
        }
    }
}
