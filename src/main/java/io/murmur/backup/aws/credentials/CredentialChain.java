package io.murmur.backup.aws.credentials;

import io.murmur.backup.aws.AwsCredentials;
import io.murmur.backup.aws.AwsHttp;
import io.murmur.backup.aws.AwsSettings;
import io.murmur.backup.aws.Profile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Chooses the source of the credentials, in the order that `src/docs/operate/s3.md`, "Credentials" lists. That is the
/// order of the AWS command line, except that a credentials file which the user has named comes early.
///
/// The first source that is configured is used, even if it then fails. A later source could belong to another account.
/// Choosing sends no request and runs no program.
public final class CredentialChain {

    private static final String KEY_ID = "AWS_ACCESS_KEY_ID";
    private static final String SECRET = "AWS_SECRET_ACCESS_KEY";
    private static final String TOKEN_FILE = "AWS_WEB_IDENTITY_TOKEN_FILE";
    private static final String DEFAULT_SESSION_NAME = "murmur";
    private static final Duration FILE_REREAD_INTERVAL = Duration.ofMinutes(1);

    private final AwsSettings settings;
    private final String bucketRegion;
    private final AwsHttp http;

    public CredentialChain(AwsSettings settings, String bucketRegion, AwsHttp http) {
        this.settings = settings;
        this.bucketRegion = bucketRegion;
        this.http = http;
    }

    /// Returns the first source that is configured.
    ///
    /// @throws IOException if no source is configured, or the first one is incomplete or not supported
    public CredentialSource choose() throws IOException {
        Profile profile = settings.profile();
        if (settings.hasCredentialsOption()) {
            return profile.hasKeysInCredentialsFile() ? keysOf(profile) : require(profile, List.of());
        } else if (settings.variable(KEY_ID).isPresent()) {
            return keysOfEnvironment();
        } else if (settings.variable("AWS_SHARED_CREDENTIALS_FILE").isPresent() && profile.hasKeysInCredentialsFile()) {
            return keysOf(profile);
        }
        boolean isChainedRole =
                profile.has("role_arn") && (profile.has("source_profile") || profile.has("credential_source"));
        Optional<String> tokenFile = settings.variable(TOKEN_FILE);
        if (tokenFile.isPresent() && !isChainedRole) {
            return webIdentityOfEnvironment(settings.path(tokenFile.get()), profile);
        } else if (!profile.exists() && settings.variable("AWS_PROFILE").isPresent()) {
            throw noCredentials(profile);
        }
        CredentialSource ofProfile = find(profile, List.of());
        CredentialSource source = ofProfile == null ? ContainerAgent.find(settings, http) : ofProfile;
        if (source == null && InstanceMetadata.isEnabled(settings)) {
            return InstanceMetadata.source(settings, http);
        } else if (source == null) {
            throw new IOException("there are no S3 credentials in the environment or in " + describe(profile) + "; set "
                    + KEY_ID + " and " + SECRET + ", name a file that has both with --s3-credentials-file, or give the"
                    + " pod a web identity or container credentials. For the role of an EC2 instance, set "
                    + InstanceMetadata.DISABLED + "=false");
        }
        return source;
    }

    private CredentialSource keysOfEnvironment() {
        return new CredentialSource(
                KEY_ID + " and " + SECRET,
                () -> Issued.permanent(AwsCredentials.of(
                        settings.variable(KEY_ID).orElse(""),
                        settings.variable(SECRET).orElse(""),
                        settings.variable("AWS_SESSION_TOKEN").orElse(""))));
    }

    private CredentialSource webIdentityOfEnvironment(Path tokenFile, Profile profile) throws IOException {
        String arn = settings.variable("AWS_ROLE_ARN")
                .or(() -> profile.get("role_arn"))
                .orElseThrow(() -> new IOException(TOKEN_FILE + " is set, but AWS_ROLE_ARN is not"));
        Map<String, String> role = new TreeMap<>();
        role.put("RoleArn", arn);
        role.put("RoleSessionName", settings.variable("AWS_ROLE_SESSION_NAME").orElse(DEFAULT_SESSION_NAME));
        Sts sts = new Sts(settings, bucketRegion, http);
        return new CredentialSource(
                "the role " + arn + " with " + TOKEN_FILE, () -> sts.assumeRoleWithWebIdentity(role, tokenFile));
    }

    /// Returns the source that a profile describes, or null if it describes none.
    ///
    /// @param dependents the profiles that have led to this one through `source_profile`
    private @Nullable CredentialSource find(Profile profile, List<String> dependents) throws IOException {
        // A source profile supplies its keys even if it has a role. So a profile can be its own source.
        if (profile.hasKeys() && !(dependents.isEmpty() && profile.has("role_arn"))) {
            return keysOf(profile);
        } else if (profile.has("role_arn")) {
            return roleOf(profile, dependents);
        } else if (profile.has("web_identity_token_file")) {
            throw unusable(profile, "it has web_identity_token_file, but no role_arn");
        } else if (profile.has("credential_process")) {
            return processOf(profile);
        } else if (Stream.of("sso_session", "sso_start_url", "login_session").anyMatch(profile::has)) {
            throw unusable(profile, "SSO and aws login are not supported; " + adviceToExport(profile));
        }
        return null;
    }

    private CredentialSource require(Profile profile, List<String> dependents) throws IOException {
        CredentialSource source = find(profile, dependents);
        if (source == null) {
            throw noCredentials(profile);
        }
        return source;
    }

    private CredentialSource keysOf(Profile profile) {
        return new CredentialSource(
                describe(profile),
                () -> new Issued(settings.readProfile(profile.name()).keys(), FILE_REREAD_INTERVAL));
    }

    private CredentialSource processOf(Profile profile) {
        String line = profile.get("credential_process").orElseThrow();
        return new CredentialSource(
                "the credential_process of " + profile,
                () -> new CredentialProcess(
                                CredentialProcess.split(line),
                                settings.environment(),
                                http::now,
                                CredentialProcess.TIMEOUT)
                        .fetch());
    }

    private CredentialSource roleOf(Profile profile, List<String> dependents) throws IOException {
        if (dependents.contains(profile.name())) {
            throw unusable(profile, "its source_profile leads back to it");
        } else if (profile.has("mfa_serial")) {
            throw unusable(profile, "mfa_serial is not supported; " + adviceToExport(profile));
        } else if (Stream.of("source_profile", "credential_source", "web_identity_token_file")
                        .filter(profile::has)
                        .count()
                != 1) {
            throw unusable(
                    profile,
                    "role_arn needs exactly one of source_profile, credential_source and web_identity_token_file");
        }
        String arn = profile.get("role_arn").orElseThrow();
        String name = "the role " + arn + " of " + profile;
        Map<String, String> role = new TreeMap<>();
        role.put("RoleArn", arn);
        role.put("RoleSessionName", profile.get("role_session_name").orElse(DEFAULT_SESSION_NAME));
        profile.get("duration_seconds").ifPresent(seconds -> role.put("DurationSeconds", seconds));
        Sts sts = new Sts(settings, bucketRegion, http);
        if (profile.has("web_identity_token_file")) {
            Path tokenFile =
                    settings.path(profile.get("web_identity_token_file").orElseThrow());
            return new CredentialSource(name, () -> sts.assumeRoleWithWebIdentity(role, tokenFile));
        }
        profile.get("external_id").ifPresent(id -> role.put("ExternalId", id));
        CredentialSource source = sourceOfRole(profile, dependents);
        return new CredentialSource(name, () -> sts.assumeRole(role, source));
    }

    private CredentialSource sourceOfRole(Profile profile, List<String> dependents) throws IOException {
        Optional<String> sourceProfile = profile.get("source_profile");
        if (sourceProfile.isPresent()) {
            return require(
                    settings.readProfile(sourceProfile.get()),
                    Stream.concat(dependents.stream(), Stream.of(profile.name()))
                            .toList());
        }
        String kind = profile.get("credential_source").orElseThrow();
        if (kind.equalsIgnoreCase("Environment")) {
            return keysOfEnvironment();
        } else if (kind.equalsIgnoreCase("Ec2InstanceMetadata")) {
            return InstanceMetadata.source(settings, http);
        } else if (!kind.equalsIgnoreCase("EcsContainer")) {
            throw unusable(
                    profile,
                    "the credential_source " + kind + " is not supported, only Environment, EcsContainer and"
                            + " Ec2InstanceMetadata");
        }
        CredentialSource agent = ContainerAgent.find(settings, http);
        if (agent == null) {
            throw unusable(
                    profile,
                    "its credential_source is EcsContainer, but AWS_CONTAINER_CREDENTIALS_FULL_URI and"
                            + " AWS_CONTAINER_CREDENTIALS_RELATIVE_URI are not set");
        }
        return agent;
    }

    private static String adviceToExport(Profile profile) {
        return "use another profile with credential_process = aws configure export-credentials --profile "
                + profile.name();
    }

    private String describe(Profile profile) {
        return profile + " (" + settings.describeFiles() + ")";
    }

    private IOException unusable(Profile profile, String reason) {
        return new IOException("cannot get S3 credentials from " + describe(profile) + ": " + reason);
    }

    private IOException noCredentials(Profile profile) {
        String name = profile.name();
        return new IOException("there are no S3 credentials in " + describe(profile) + "; "
                + (profile.exists()
                        ? "it needs aws_access_key_id and aws_secret_access_key, role_arn, or credential_process"
                        : "it needs a section [" + name + "] in the credentials file, or [profile " + name
                                + "] in the config file"));
    }
}
