package io.murmur.cli.secrets;

import com.typesafe.config.ConfigUtil;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.KubernetesApi;
import io.murmur.transport.tls.CertificateAuthority;
import io.murmur.transport.tls.OwnKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/// Implements `murmur secrets`. A run that was interrupted can be repeated, and several may run at once.
@Command(
        name = "secrets",
        hidden = true,
        mixinStandardHelpOptions = true,
        description = "Creates the missing secrets of a release of the Helm chart. Never changes an existing one.")
public final class SecretsCommand implements Callable<Integer> {

    private static final Duration AUTHORITY_LIFETIME = Duration.ofDays(7300);
    private static final Duration CERTIFICATE_LIFETIME = Duration.ofDays(3650);
    private static final int PASSWORD_BYTES = 16;
    /// The annotation that marks a certificate as the chart's own, and lists the names that it was issued for.
    private static final String DNS_NAMES = "murmur/dns-names";
    /// The hosts for `kubectl port-forward`.
    private static final List<String> LOOPBACK_HOSTS = List.of("localhost", "127.0.0.1");

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(names = "--name", required = true, paramLabel = "NAME", description = "The name of the StatefulSet.")
    private String name = "";

    @Option(names = "--users", description = "Create NAME-users, with the password of the user default.")
    private boolean needsUsers;

    @Option(names = "--password-file", paramLabel = "FILE", description = "That password. Default: a random one.")
    private @Nullable Path passwordFile;

    @Option(names = "--metrics", description = "Create NAME-metrics, with the login for Prometheus.")
    private boolean needsMetrics;

    @Option(
            names = "--dns-names",
            paramLabel = "HOST",
            split = ",",
            description = "Create NAME-tls, with a certificate for these names, and its authority NAME-ca.")
    private List<String> dnsNames = List.of();

    @Option(names = "--tls-required", description = "Create no authority while nodes are ready.")
    private boolean isTlsRequired;

    @Option(
            names = "--service-account",
            paramLabel = "DIR",
            description = "The credentials for the Kubernetes API. Default: those of this pod.")
    private Path serviceAccount = KubernetesApi.STANDARD_ACCOUNT;

    private final Map<String, String> environment;

    /// @param environment the environment variables
    public SecretsCommand(Map<String, String> environment) {
        this.environment = Map.copyOf(environment);
    }

    @Override
    public Integer call() throws CommandFailed, InterruptedException {
        KubernetesApi api = KubernetesApi.of(environment, serviceAccount, "murmur secrets");
        ReleaseSecrets secrets =
                new ReleaseSecrets(api, name, spec.commandLine().getOut());
        try {
            if (needsUsers) {
                createUsers(secrets);
            }
            if (needsMetrics) {
                Map<String, String> login = Map.of("username", "metrics", "password", randomPassword());
                secrets.createIfMissing("metrics", login, Map.of());
            }
            if (!dnsNames.isEmpty()) {
                createCertificate(api, secrets);
            }
        } catch (IOException failed) {
            throw new CommandFailed(ExitCode.FAILURE, "the secrets cannot be created: " + failed.getMessage());
        }
        return ExitCode.OK;
    }

    private void createUsers(ReleaseSecrets secrets) throws IOException, InterruptedException {
        String password = passwordFile == null ? randomPassword() : Files.readString(passwordFile);
        String users = "murmur.access.users.default.password = " + ConfigUtil.quoteString(password) + "\n";
        JsonNode stored = secrets.createIfMissing("users", Map.of("password", password, "users.conf", users), Map.of());
        if (passwordFile != null && !password.equals(ReleaseSecrets.valueOf(stored, "password"))) {
            throw new IOException("auth.password differs from the key \"password\" of the secret "
                    + secrets.nameOf("users") + ", which the chart keeps. Remove auth.password from the values");
        }
    }

    private void createCertificate(KubernetesApi api, ReleaseSecrets secrets) throws IOException, InterruptedException {
        String names = String.join(",", dnsNames);
        JsonNode stored = secrets.read("tls");
        if (stored.isMissingNode()) {
            CertificateAuthority authority = authority(api, secrets);
            List<String> hosts =
                    Stream.concat(dnsNames.stream(), LOOPBACK_HOSTS.stream()).toList();
            OwnKey own = authority.issue(name, hosts, CERTIFICATE_LIFETIME);
            String trusted = authority.authorityKey().certificatePem();
            stored = secrets.createIfMissing(
                    "tls",
                    Map.of("tls.crt", own.certificatePem(), "tls.key", own.keyPem(), "ca.crt", trusted),
                    Map.of(DNS_NAMES, names));
        }
        String storedNames =
                stored.path("metadata").path("annotations").path(DNS_NAMES).asString("");
        if (!storedNames.isEmpty() && !storedNames.equals(names)) {
            throw new IOException("the certificate in " + secrets.nameOf("tls") + " was issued for other names. Delete"
                    + " that secret and try again, to get a new certificate from the authority "
                    + secrets.nameOf("ca"));
        }
    }

    /// Returns the stored authority. It is stored before it signs, so that it can issue the certificate again.
    private CertificateAuthority authority(KubernetesApi api, ReleaseSecrets secrets)
            throws IOException, InterruptedException {
        JsonNode stored = secrets.read("ca");
        if (stored.isMissingNode()) {
            if (isTlsRequired && hasReadyNodes(api)) {
                throw new IOException("the nodes need a new certificate, but its authority, the secret "
                        + secrets.nameOf("ca") + ", does not exist. Running nodes would not trust a new authority."
                        + " Restore the secrets, or set tls.existingSecret. If the cluster has run without TLS, set"
                        + " tls.required=false first");
            }
            OwnKey created = CertificateAuthority.create(name + " authority", AUTHORITY_LIFETIME)
                    .authorityKey();
            stored = secrets.createIfMissing(
                    "ca", Map.of("tls.crt", created.certificatePem(), "tls.key", created.keyPem()), Map.of());
        }
        return new CertificateAuthority(OwnKey.parse(
                secrets.nameOf("ca"),
                ReleaseSecrets.valueOf(stored, "tls.crt"),
                ReleaseSecrets.valueOf(stored, "tls.key")));
    }

    private boolean hasReadyNodes(KubernetesApi api) throws IOException, InterruptedException {
        JsonNode nodes = api.get("/apis/apps/v1/namespaces/" + api.namespace() + "/statefulsets/" + name);
        return nodes.path("status").path("readyReplicas").asInt(0) > 0;
    }

    private static String randomPassword() {
        byte[] bytes = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
