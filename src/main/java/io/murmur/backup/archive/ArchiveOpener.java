package io.murmur.backup.archive;

import io.murmur.backup.archive.store.DirectoryStore;
import io.murmur.backup.archive.store.S3Credentials;
import io.murmur.backup.archive.store.S3Location;
import io.murmur.backup.archive.store.S3Store;
import io.murmur.backup.archive.store.Store;
import io.murmur.tls.Certificates;
import io.murmur.tls.TlsFiles;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.PathArgument;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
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
        return open(target, false);
    }

    /// Opens a target, and creates an archive in it if it is empty. A missing directory is created, but a bucket
    /// must exist.
    public Archive openOrCreate(String target) throws IOException, CommandFailed {
        return open(target, true);
    }

    private Archive open(String target, boolean create) throws IOException, CommandFailed {
        Path keyFile = settings.keyFile();
        ArchiveKey key = keyFile == null ? null : ArchiveKey.read(keyFile);
        Path directory = directoryOf(target);
        Store store = directory == null ? openBucketStore(target) : directory(directory);
        try {
            return Archive.open(store, key, create);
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
        String region = optionOrEnvironment(settings.region(), "AWS_REGION", "AWS_DEFAULT_REGION")
                .orElse("us-east-1");
        if (!region.matches("[A-Za-z0-9_-]+")) {
            throw new CommandFailed(ExitCode.USAGE, "'" + region + "' is not the name of an S3 region");
        }
        String endpoint = optionOrEnvironment(settings.endpoint(), "AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL")
                .orElse("https://s3." + region + ".amazonaws.com");
        S3Location location;
        try {
            location = S3Location.parse(target, endpoint, settings.pathStyle());
        } catch (IllegalArgumentException malformed) {
            throw new CommandFailed(ExitCode.USAGE, String.valueOf(malformed.getMessage()));
        }
        Path caFile = settings.caFile();
        SSLContext tls = caFile == null
                ? null
                // The client only verifies the server, so it has no certificate or private key of its own.
                : Certificates.read(new TlsFiles(null, null, caFile)).context();
        S3Credentials credentials = S3Credentials.find(settings.credentialsFile(), environment);
        return new S3Store(location, region, credentials, tls, S3Store.Retries.DEFAULT);
    }

    /// Returns the value of the option if it is given, and otherwise the first of the environment variables that is
    /// set.
    private Optional<String> optionOrEnvironment(@Nullable String option, String... variables) {
        return Optional.ofNullable(option)
                .or(() -> Stream.of(variables)
                        .map(name -> environment.getOrDefault(name, ""))
                        .filter(value -> !value.isEmpty())
                        .findFirst());
    }
}
